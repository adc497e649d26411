//! Pictures that customers see: a widget's logo, the pictures in flows, and the pictures of users.
//!
//! Anybody who knows a picture's random id may fetch it, so unlike an attachment it is not encrypted. Touchpoints and
//! flows refer to a picture only by having its id in their JSON. Unused pictures stay until their account needs the
//! room, because earlier messages may still show them.

use crate::staff::users::User;
use crate::{DAY_MS, Db, Error, Result, Store, Tx, Write, encryption};
use channels::image_header::ImageHeader;
use std::collections::BTreeSet;

/// The most pictures of an account, besides one for each user.
pub const PICTURES_MAX: usize = 500;
/// The size limit of a picture for a touchpoint or a flow.
pub const BYTES_MAX: usize = 1 << 20;
/// The size limit of a user's picture.
pub const USER_BYTES_MAX: usize = 256 << 10;
/// A small file can have so many pixels that a phone cannot show it.
const SIDE_PIXELS_MAX: usize = 4_096;
/// For this long after its upload, a picture may be in a form that is not saved yet.
const UNSAVED_MS_MAX: i64 = DAY_MS;
const ID_PREFIX: &str = "pic_";
const ID_DIGITS: usize = 32;
/// The condition for an account's pictures that are not those of its users.
const UPLOADED: &str = "staff = '' AND account = $1";
/// Queries for all documents of an account in which a picture's id may occur.
const DOCUMENTS: [&str; 3] = [
    "SELECT touchpoint AS id, settings AS content FROM entrance WHERE account = $1",
    "SELECT f.id, f.draft AS content FROM flow f JOIN domain d ON d.id = f.domain WHERE d.account = $1",
    "SELECT v.id, v.content FROM flow_version v JOIN flow f ON f.id = v.flow JOIN domain d ON d.id = f.domain
    WHERE d.account = $1",
];
const DOCUMENTS_PER_PAGE: usize = 20;

record! {
    /// A picture's file.
    pub struct Picture {
        pub media_type: String,
        pub content: Vec<u8>,
    }
}

record! {
    /// What is known of a picture without reading its file.
    pub struct Description {
        pub account: String,
        /// The user whom it shows; empty for any other picture.
        pub user: String,
        pub size_bytes: i64,
    }
}

/// The path at which a picture is served.
#[must_use]
pub fn path(id: &str) -> String {
    format!("/pictures/{id}")
}

fn is_id(text: &str) -> bool {
    let digits = text.strip_prefix(ID_PREFIX).unwrap_or_default();
    digits.len() == ID_DIGITS && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
}

/// Describes a picture of any account.
pub async fn describe(db: &Db, id: &str) -> Result<Description> {
    let sql = "SELECT account, staff, size_bytes FROM picture WHERE id = $1";
    let found = if is_id(id) { db.one(sql, args![id]).await? } else { None };
    found.ok_or(Error::Unknown("file"))
}

/// A picture of any account.
pub async fn get(db: &Db, id: &str) -> Result<Picture> {
    let sql = "SELECT media_type, content FROM picture WHERE id = $1";
    db.one(sql, args![id]).await?.ok_or(Error::Unknown("file"))
}

/// The ids of the pictures that an account's touchpoints and flows can use.
pub async fn ids(db: &Db, account: &str) -> Result<Vec<String>> {
    db.all(&format!("SELECT id FROM picture WHERE {UPLOADED} ORDER BY id"), args![account]).await
}

/// The same, each with the hash of its file.
pub async fn hashes(db: &Db, account: &str) -> Result<Vec<(String, String)>> {
    db.all(&format!("SELECT id, hash FROM picture WHERE {UPLOADED} ORDER BY id"), args![account]).await
}

/// The id of a user's picture, from the cache; empty without one.
pub async fn of_user(db: &Db, user: &str) -> Result<String> {
    let sql = "SELECT picture FROM staff WHERE id = $1";
    Ok(db.cached().even_if_empty().one(sql, args![user]).await?.unwrap_or_default())
}

/// The same for the user who works as an agent.
pub async fn of_agent(db: &Db, agent: &str) -> Result<String> {
    let sql = "SELECT picture FROM staff WHERE agent = $1 AND agent <> ''";
    Ok(db.cached().even_if_empty().one(sql, args![agent]).await?.unwrap_or_default())
}

/// Checks a picture that is stored elsewhere, and returns its media type.
pub fn check_file(content: &[u8], bytes_max: usize) -> Result<&'static str> {
    Ok(CheckedFile::new(content, bytes_max)?.media_type)
}

/// A file that is within the limits.
struct CheckedFile<'a> {
    content: &'a [u8],
    media_type: &'static str,
    hash: String,
}

impl<'a> CheckedFile<'a> {
    fn new(content: &'a [u8], bytes_max: usize) -> Result<Self> {
        let ImageHeader { media_type, width, height } = ImageHeader::read(content)?;
        if content.len() > bytes_max {
            let (size, max) = (content.len().div_ceil(1_024), bytes_max / 1_024);
            return Err(Error::invalid(wording!(
                "picture_bytes",
                "the picture has {size} KiB, and the limit is {max} KiB: choose a smaller one",
                size,
                max
            )));
        }
        let max = SIDE_PIXELS_MAX;
        if width.max(height) > max {
            return Err(Error::invalid(wording!(
                "picture_pixels",
                "the picture has {width} × {height} pixels: scale it down to at most {max} on each side",
                width,
                height,
                max
            )));
        }
        Ok(Self { content, media_type, hash: encryption::hash(content) })
    }

    async fn insert(&self, tx: &Tx, account: &str, user: &str) -> Result<String> {
        let id = format!("{ID_PREFIX}{:0ID_DIGITS$x}", u128::from_be_bytes(encryption::random()));
        let row = values![
            id,
            account,
            staff = user,
            hash = self.hash,
            media_type = self.media_type,
            size_bytes = self.content.len() as i64,
            uploaded_at = tx.now(),
            content = self.content.to_vec()
        ];
        Write::insert("picture", row).run(tx).await?;
        Ok(id)
    }
}

/// Replaces the picture of a locked user, and returns its id. Empty content removes the picture.
pub async fn set_for_user(tx: &Tx, user: &User, content: &[u8]) -> Result<String> {
    tx.run("DELETE FROM picture WHERE staff = $1 AND staff <> ''", args![user.id]).await?;
    let id = if content.is_empty() {
        String::new()
    } else {
        CheckedFile::new(content, USER_BYTES_MAX)?.insert(tx, &user.account, &user.id).await?
    };
    tx.run("UPDATE staff SET picture = $2 WHERE id = $1", args![user.id, id]).await?;
    Ok(id)
}

/// Stores a picture for touchpoints and flows, and returns its id. A file that the account already has keeps its id.
pub async fn upload(store: &Store, account: &str, content: &[u8]) -> Result<String> {
    let file = CheckedFile::new(content, BYTES_MAX)?;
    if let Some(id) = store_if_room(store, account, &file).await? {
        return Ok(id);
    }
    delete_unused(store, account).await?;
    store_if_room(store, account, &file).await?.ok_or_else(|| {
        Error::invalid(wording!(
            "pictures_full",
            "all {PICTURES_MAX} pictures of the account are in use or less than a day old: delete a flow with pictures, or try again tomorrow",
            PICTURES_MAX
        ))
    })
}

async fn store_if_room(store: &Store, account: &str, file: &CheckedFile<'_>) -> Result<Option<String>> {
    let tx = store.begin().await?;
    tx.exclusively(&format!("pictures of {account}")).await?;
    let sql = format!("UPDATE picture SET uploaded_at = $3 WHERE {UPLOADED} AND hash = $2 RETURNING id");
    let mut id: Option<String> = tx.one(&sql, args![account, file.hash, tx.now()]).await?;
    if id.is_none() && ids(&tx, account).await?.len() < PICTURES_MAX {
        id = Some(file.insert(&tx, account, "").await?);
    }
    tx.commit().await?;
    Ok(id)
}

/// The documents are read before the transaction, because on SQLite all writers would wait for that.
async fn delete_unused(store: &Store, account: &str) -> Result {
    let unused = unused_ids(store, account).await?;
    let tx = store.begin().await?;
    let sql = "DELETE FROM picture WHERE id = $1 AND uploaded_at < $2";
    for id in unused {
        tx.run(sql, args![id, tx.now() - UNSAVED_MS_MAX]).await?;
    }
    tx.commit().await
}

async fn unused_ids(db: &Db, account: &str) -> Result<BTreeSet<String>> {
    let mut unused = BTreeSet::from_iter(ids(db, account).await?);
    for documents in DOCUMENTS {
        let sql = format!(
            "SELECT id, content FROM ({documents}) AS documents WHERE id > $2 AND content LIKE '%{ID_PREFIX}%'
            ORDER BY id LIMIT {DOCUMENTS_PER_PAGE}"
        );
        let mut after = String::new();
        loop {
            let page: Vec<(String, String)> = db.all(&sql, args![account, after]).await?;
            let Some((last, _)) = page.last() else { break };
            after.clone_from(last);
            for id in page.iter().flat_map(|(_, content)| ids_in(content)) {
                unused.remove(id);
            }
        }
    }
    Ok(unused)
}

fn ids_in(document: &str) -> impl Iterator<Item = &str> {
    let starts = document.match_indices(ID_PREFIX).map(|(start, _)| start);
    starts.filter_map(move |start| document.get(start..start + ID_PREFIX.len() + ID_DIGITS))
}
