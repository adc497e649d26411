//! Messages and their files. A message's number is its place in its thread.

pub use crate::conversations::Author;

use crate::conversations::Conversation;
use crate::facts::traffic;
use crate::limits::{self, FILE_BYTES_MAX, PAGE, TEXT_MAX};
use crate::sql::{Statement, Value};
use crate::threads::Thread;
use crate::{Db, Error, Result, Tx, feed};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use serde::{Deserialize, Serialize};
use std::sync::LazyLock;

const UNKNOWN_TYPE: &str = "application/octet-stream";
/// Characters of each half of a media type.
const TYPE_NAME_MAX: usize = 127;

words! {
    /// The kind of a message.
    #[derive(ts_rs::TS)]
    #[ts(rename = "MessageKind")]
    pub enum Kind {
        /// A text, a file, or both.
        Text = "text",
        /// A text from before the conversation, such as with a bot.
        Earlier = "earlier",
        /// An event that the customer sees too.
        Notice = "notice",
        /// A text for staff alone.
        Note = "note",
        /// An event for staff alone.
        Event = "event",
    }
}

/// The sealed part of a message.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct Body {
    /// The text, or an event's detail.
    pub text: String,
    /// The author's name, or the name that an event is about.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub name: String,
    /// An event's type, such as `joined`.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(as = "Option<String>", optional)]
    pub event: String,
    /// The number of the message that an event is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub about: Option<i64>,
    /// The attached file.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub file: Option<File>,
}

/// The facts of a file.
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
}

impl File {
    fn of(name: &str, bytes: &[u8]) -> Result<Self> {
        limits::count("bytes in the file", bytes.len(), FILE_BYTES_MAX)?;
        if bytes.is_empty() {
            return Err(Error::invalid(wording!("empty_file", "the file is empty: give its data")));
        }
        let name = limits::name("file's name", &without_path(name))?;
        let name =
            Some(name.trim_start_matches('.')).filter(|name| !name.is_empty()).unwrap_or("file").to_owned();
        let media_type = match bytes {
            [0x89, b'P', b'N', b'G', ..] => "image/png",
            [0xff, 0xd8, 0xff, ..] => "image/jpeg",
            [b'G', b'I', b'F', b'8', ..] => "image/gif",
            _ if bytes.starts_with(b"RIFF") && bytes.get(8..12) == Some(b"WEBP") => "image/webp",
            _ => UNKNOWN_TYPE,
        };
        Ok(Self { name, media_type: media_type.to_owned(), declared_type: None, size: bytes.len() })
    }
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

record! {
    /// The clear part of a message.
    #[derive(ts_rs::TS)]
    pub struct Head {
        pub number: i64,
        pub conversation: String,
        pub sent_at: i64,
        pub author: Author,
        pub kind: Kind,
        pub sender_id: String,
    }
}

/// A stored message.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
pub struct Message {
    /// The clear part.
    #[serde(flatten)]
    pub head: Head,
    /// The sealed part.
    #[serde(flatten)]
    pub body: Body,
}

/// A message that is checked and not yet stored.
#[derive(Debug, Clone, Default)]
pub struct Draft {
    pub(crate) author: Author,
    pub(crate) kind: Kind,
    pub(crate) sender_id: String,
    pub(crate) body: Body,
    pub(crate) bytes: Vec<u8>,
}

impl Draft {
    /// A text, a named file, or both. The sender repeats its `id` on retries.
    pub fn new(id: &str, text: &str, file: Option<(&str, Vec<u8>)>) -> Result<Self> {
        limits::required("message's id", id)?;
        let text = text.replace("\r\n", "\n").trim_end().trim_start_matches('\n').to_owned();
        limits::length("message", &text, TEXT_MAX)?;
        let (file, bytes) = match file {
            Some((name, bytes)) => (Some(File::of(name, &bytes)?), bytes),
            None if text.is_empty() => {
                return Err(Error::invalid(wording!(
                    "empty_message",
                    "the message is empty: give a text or a file"
                )));
            }
            None => (None, Vec::new()),
        };
        Ok(Self {
            sender_id: id.to_owned(),
            body: Body { text, file, ..Body::default() },
            bytes,
            ..Self::default()
        })
    }

    /// The same with the media type that its sender gives the file. A malformed one is left out.
    #[must_use]
    pub fn declaring(mut self, media_type: &str) -> Self {
        if let Some(file) = self.body.file.as_mut().filter(|file| file.media_type == UNKNOWN_TYPE) {
            file.declared_type = plain_type(media_type);
        }
        self
    }

    /// The same with an author.
    #[must_use]
    pub fn by(mut self, author: Author, name: &str) -> Self {
        (self.author, self.body.name) = (author, name.to_owned());
        self
    }

    pub(crate) fn event(kind: Kind, event: &str, name: &str, text: &str) -> Self {
        let body =
            Body { event: event.to_owned(), name: name.to_owned(), text: text.to_owned(), ..Body::default() };
        Self { kind, body, ..Self::default() }
    }
}

static STORED: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    meter.u64_counter("centralita.messages").with_description("Messages stored, by author.").build()
});

fn count(author: Author, messages: u64) {
    STORED.add(messages, &[KeyValue::new("author", author.word())]);
}

/// A rate misses the first increase of a series that did not exist.
pub(crate) fn start_counting() {
    for author in [Author::System, Author::Customer, Author::Agent, Author::Bot] {
        count(author, 0);
    }
}

/// The place that a message's body is sealed for.
#[must_use]
pub fn place(thread: &str, number: i64) -> String {
    format!("{thread}/{number}")
}

fn file_place(thread: &str, number: i64) -> String {
    format!("{thread}/{number}/file")
}

/// The number of a draft that is stored already.
pub(crate) async fn repeated(tx: &mut Tx, thread: &Thread, draft: &Draft) -> Result<Option<i64>> {
    // The first attempt may have died between its commit and its signal.
    thread.wake(tx);
    let sql =
        "SELECT number FROM message WHERE thread = $1 AND author = $2 AND sender_id = $3 AND sender_id <> ''";
    tx.one(sql, args![thread.id, draft.author, draft.sender_id]).await
}

/// Stores a message in a locked thread, and returns its number.
pub(crate) async fn append(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    draft: Draft,
) -> Result<i64> {
    let sql = "UPDATE thread SET last_number = last_number + 1 WHERE id = $1 RETURNING last_number";
    let number: i64 = tx.one(sql, args![thread.id]).await?.ok_or(Error::Unknown("thread"))?;
    let span = match conversation.routing.as_str() {
        "" => tracing::Span::none(),
        id => tracing::debug_span!(
            target: "conversation", "message.store", conversation = %id, message_id = number, author = draft.author.word()
        ),
    };
    let author = draft.author;
    tx.after_commit(move || {
        count(author, 1);
        drop(span);
    });
    let key = thread.key(tx)?;
    let body = key.seal_json(&place(&thread.id, number), &draft.body);
    let sent_at = tx.now();
    let row =
        args![thread.id, number, conversation.id, sent_at, draft.author, draft.kind, draft.sender_id, body];
    let sql = "INSERT INTO message (thread, number, conversation, sent_at, author, kind, sender_id, body)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8)";
    tx.run(sql, row).await?;
    let has_file = draft.body.file.is_some();
    if matches!(draft.kind, Kind::Text | Kind::Earlier) {
        let is_earlier = draft.kind == Kind::Earlier;
        traffic::add(tx, conversation, traffic::Message { number, sent_at, author, is_earlier, has_file })
            .await?;
    }
    if has_file {
        let bytes = Value::Blob(key.seal(&file_place(&thread.id, number), &draft.bytes));
        // The database makes copies of its own.
        drop(draft.bytes);
        tx.run(
            "INSERT INTO file (thread, number, bytes) VALUES ($1, $2, $3)",
            vec![Value::Text(thread.id.clone()), Value::Int(number), bytes],
        )
        .await?;
    }
    if conversation.is_of_app()
        && draft.author != Author::Customer
        && matches!(draft.kind, Kind::Text | Kind::Notice)
    {
        feed::add(tx, conversation, number);
    }
    thread.wake(tx);
    Ok(number)
}

/// The part of a thread that a reader gets.
#[derive(Debug, Clone, Copy)]
pub enum View<'a> {
    /// All conversations, without notes and internal events.
    Customer,
    /// Everything of the conversation with this id.
    Staff(&'a str),
}

/// A page of messages after a number, in order.
pub async fn after(db: &Db, thread: &Thread, view: View<'_>, number: i64) -> Result<Vec<Message>> {
    select(db, thread, view, "AND number > ?", number).await
}

/// One message.
pub async fn get(db: &Db, thread: &Thread, view: View<'_>, number: i64) -> Result<Message> {
    select(db, thread, view, "AND number = ?", number).await?.pop().ok_or(Error::Unknown("message"))
}

async fn select(
    db: &Db,
    thread: &Thread,
    view: View<'_>,
    condition: &str,
    number: i64,
) -> Result<Vec<Message>> {
    let mut select = Statement::default();
    select.push(
        &format!("SELECT {}, body FROM message WHERE thread = ? {condition}", Head::columns("message")),
        args![thread.id, number],
    );
    match view {
        View::Customer => select.push("AND kind IN ('text', 'earlier', 'notice')", args![]),
        View::Staff(conversation) => select.push("AND conversation = ?", args![conversation]),
    }
    let rows: Vec<(Head, Vec<u8>)> =
        db.all(&format!("{} ORDER BY number LIMIT {PAGE}", select.sql), select.parameters).await?;
    let key = thread.key(db)?;
    rows.into_iter()
        .map(|(head, body)| Ok(Message { body: key.open_json(&place(&thread.id, head.number), body)?, head }))
        .collect()
}

/// A message's file.
pub async fn file(db: &Db, thread: &Thread, view: View<'_>, number: i64) -> Result<(File, Vec<u8>)> {
    let file = get(db, thread, view, number).await?.body.file;
    let sealed =
        db.one("SELECT bytes FROM file WHERE thread = $1 AND number = $2", args![thread.id, number]).await?;
    let (file, sealed) = file.zip(sealed).ok_or(Error::Unknown("file"))?;
    Ok((file, thread.key(db)?.open(&file_place(&thread.id, number), sealed)?))
}
