//! Files on their way in: their rules, their names and types, and their upload ahead of a message.

use crate::base::limits::{self, FILE_BYTES_MAX};
use crate::blobs::{Blob, Writer};
use crate::{Error, Result, Store};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use channels::FileKind;
use serde::{Deserialize, Serialize};

const UNKNOWN_TYPE: &str = "application/octet-stream";
/// The most characters of each half of a media type.
const TYPE_NAME_MAX: usize = 127;
/// The first bytes of a file, which show its type.
const HEAD_BYTES: usize = 12;

/// The metadata of a file.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "MessageFile")]
pub struct File {
    /// Its name, without a path.
    pub name: String,
    /// Its type by its first bytes: a raster image, or `application/octet-stream`.
    pub media_type: String,
    /// The type that an app gave, where the bytes show none. It is for that app alone: nothing is served as it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub declared_type: Option<String>,
    /// Its bytes.
    pub size: usize,
    /// The reason why a customer's file is not there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub missing: Option<Missing>,
}

words! {
    /// The reason why a file is not there.
    #[derive(ts_rs::TS)]
    pub enum Missing {
        /// It is still at its provider.
        Fetching = "fetching",
        TooLarge = "too_large",
        WrongType = "wrong_type",
        Empty = "empty",
        /// Its provider did not give it.
        Lost = "lost",
    }
}

impl File {
    /// A file that is not there.
    pub(crate) fn missing(name: String, reason: Missing) -> Self {
        Self { name, media_type: UNKNOWN_TYPE.to_owned(), missing: Some(reason), ..Self::default() }
    }
}

/// The files that a touchpoint takes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "FileRules")]
pub struct Rules {
    /// The largest size.
    pub bytes_max: usize,
    /// The endings of names, in lower case and without their dot; empty: all.
    pub types: Vec<String>,
}

impl Default for Rules {
    fn default() -> Self {
        Self { bytes_max: FILE_BYTES_MAX, types: Vec::new() }
    }
}

impl Rules {
    /// Refuses a size above the limit.
    pub fn check_size(&self, bytes: usize) -> Result {
        limits::count("bytes in the file", bytes, self.bytes_max)
    }

    /// Refuses a name with another ending.
    pub fn check_type(&self, name: &str) -> Result {
        let lower = name.to_lowercase();
        if self.types.is_empty() || self.types.iter().any(|ending| lower.ends_with(&format!(".{ending}"))) {
            return Ok(());
        }
        let types = self.types.join(", ");
        Err(Error::invalid(wording!(
            "file_type",
            "this kind of file is not taken here: send one of {types}",
            types
        )))
    }
}

/// Refuses a file that a provider does not send. Without kinds it sends all.
pub(crate) fn check_kind(kinds: &[FileKind], file: &File) -> Result {
    match kinds.iter().find(|kind| kind.has(&file.name)) {
        Some(kind) => limits::count("bytes in the file", file.size, kind.bytes_max),
        None => {
            let types =
                kinds.iter().flat_map(|kind| kind.endings).map(|ending| (*ending).to_owned()).collect();
            Rules { types, ..Rules::default() }.check_type(&file.name)
        }
    }
}

/// Endings as people type them, such as `*.PDF, .jpg png`.
pub(crate) fn endings(typed: &[String]) -> Result<Vec<String>> {
    let mut endings = Vec::new();
    for word in
        typed.iter().flat_map(|line| line.split([',', ';', ' ', '\t'])).filter(|word| !word.is_empty())
    {
        let ending = limits::name("name", word)?.trim_start_matches(['*', '.']).to_lowercase();
        if ending.is_empty() || !ending.chars().all(|c| c.is_alphanumeric() || c == '.') {
            return Err(Error::invalid(wording!(
                "no_ending",
                "'{word}' is no ending of a file's name: it looks like pdf or jpg",
                word
            )));
        }
        if !endings.contains(&ending) {
            endings.push(ending);
        }
    }
    limits::count("file types", endings.len(), 2 * limits::FIELDS_MAX).map(|()| endings)
}

/// Adds the other extensions of the same file types.
pub(crate) fn with_synonyms(endings: &[String]) -> Vec<String> {
    let mut all = endings.to_vec();
    for pair in [["jpg", "jpeg"], ["tif", "tiff"], ["htm", "html"]] {
        let is_given = |ending: &&str| endings.iter().any(|given| given == ending);
        if pair.iter().any(is_given) {
            all.extend(pair.into_iter().filter(|ending| !is_given(ending)).map(str::to_owned));
        }
    }
    all
}

/// A file that is stored, and waits for its message.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Upload {
    pub(crate) file: File,
    pub(crate) blob: Blob,
}

impl Upload {
    /// Stores a file that is in memory. Call it outside any transaction.
    pub async fn of(store: &Store, rules: &Rules, name: &str, bytes: &[u8]) -> Result<Self> {
        let mut receiver = Receiver::new(store, rules.clone(), name)?;
        receiver.write(bytes).await?;
        receiver.finish().await
    }

    /// Stores a part of a message itself, which a touchpoint's rules for files do not bind. It succeeds while the bucket fails.
    pub(crate) async fn of_part(store: &Store, name: &str, bytes: &[u8]) -> Result<Self> {
        let media_type = media_type(&bytes[..bytes.len().min(HEAD_BYTES)]).to_owned();
        let file = File { name: safe_name(name)?, media_type, size: bytes.len(), ..File::default() };
        Ok(Self { file, blob: crate::blobs::write_whole(store, bytes).await? })
    }

    /// Its name, type and size.
    #[must_use]
    pub fn file(&self) -> &File {
        &self.file
    }

    /// Sets the media type that its sender declares. A malformed one is ignored.
    #[must_use]
    pub fn declaring(mut self, media_type: &str) -> Self {
        if self.file.media_type == UNKNOWN_TYPE {
            self.file.declared_type = plain_type(media_type);
        }
        self
    }

    /// The text by which its sender attaches it to a message at a touchpoint.
    #[must_use]
    pub fn token(&self, store: &Store, touchpoint: &str) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(store.tickets.derive("uploads").encrypt_json(touchpoint, self))
    }

    /// The upload of a token.
    pub fn from_token(store: &Store, touchpoint: &str, token: &str) -> Result<Self> {
        let encrypted = BASE64_URL_SAFE_NO_PAD.decode(token).unwrap_or_default();
        let upload = store.tickets.derive("uploads").decrypt_json(touchpoint, encrypted);
        upload.map_err(|_| Error::invalid("this is no upload for this touchpoint: upload the file again"))
    }
}

/// Takes a file's bytes as they come, outside any transaction.
pub struct Receiver {
    writer: Writer,
    rules: Rules,
    name: String,
    head: Vec<u8>,
    size: usize,
}

impl Receiver {
    /// Checks the file's name.
    pub fn new(store: &Store, rules: Rules, name: &str) -> Result<Self> {
        let name = safe_name(name)?;
        rules.check_type(&name)?;
        Ok(Self { writer: Writer::new(store), rules, name, head: Vec::new(), size: 0 })
    }

    /// The memory that it takes: a chunk, and its encrypted copy.
    #[must_use]
    pub fn memory_bytes(&self) -> usize {
        2 * self.writer.chunk_bytes()
    }

    /// Adds bytes.
    pub async fn write(&mut self, bytes: &[u8]) -> Result {
        self.size += bytes.len();
        self.rules.check_size(self.size)?;
        self.head.extend(bytes.iter().take(HEAD_BYTES - self.head.len()));
        self.writer.write(bytes).await
    }

    /// Returns when the file is durable.
    pub async fn finish(self) -> Result<Upload> {
        if self.size == 0 {
            return Err(Error::invalid(wording!("empty_file", "the file is empty: give its data")));
        }
        let media_type = media_type(&self.head).to_owned();
        let file = File { name: self.name, media_type, size: self.size, ..File::default() };
        Ok(Upload { file, blob: self.writer.finish().await? })
    }
}

fn media_type(head: &[u8]) -> &'static str {
    match head {
        [0x89, b'P', b'N', b'G', ..] => "image/png",
        [0xff, 0xd8, 0xff, ..] => "image/jpeg",
        [b'G', b'I', b'F', b'8', ..] => "image/gif",
        [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P'] => "image/webp",
        _ => UNKNOWN_TYPE,
    }
}

/// A name without a path, invisible marks and leading dots.
pub(crate) fn safe_name(typed: &str) -> Result<String> {
    let name = limits::name("file's name", &without_path(typed))?;
    Ok(Some(name.trim_start_matches('.')).filter(|name| !name.is_empty()).unwrap_or("file").to_owned())
}

/// The last part of a path. In any other name, such as `Invoice 12/2026.pdf`, a slash becomes a dash.
fn without_path(name: &str) -> String {
    let is_path = name.contains('\\') || name.contains(":/") || name.starts_with(['/', '.', '~']);
    if is_path {
        name.rsplit(['/', '\\']).next().unwrap_or_default().to_owned()
    } else {
        name.replace('/', "-")
    }
}

/// `type/subtype` in lower case and without parameters, if the text has that form.
fn plain_type(text: &str) -> Option<String> {
    let is_name = |name: &str| {
        (1..=TYPE_NAME_MAX).contains(&name.len())
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"!#$&-^_.+".contains(&byte))
    };
    let plain = text.split(';').next()?.trim();
    let (kind, subtype) = plain.split_once('/')?;
    (is_name(kind) && is_name(subtype)).then(|| plain.to_ascii_lowercase())
}
