//! Messages. A message's number is its place in its thread.

pub use crate::content::body::{Body, place};
pub use crate::content::head::{Head, Kind};
pub use crate::content::uploads::File;
pub use crate::conversations::conversation::Author;
pub use channels::incoming::Mark;

use crate::base::limits::{self, FILES_MAX, PAGE, TEXT_MAX};
use crate::content::attachments::{self, Content, Part};
use crate::content::uploads::Upload;
use crate::conversations::conversation::{Conversation, Stage};
use crate::conversations::threads::Thread;
use crate::delivery::delivery_status::{self, Delivery, State};
use crate::delivery::dispatch::{self, OutgoingMessage};
use crate::reporting::facts::traffic;
use crate::sql::{Record, Statement};
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::thread_cache::state::StoredMessage;
use crate::{ConversationId, Db, Error, Result, Tx, Write};
use channels::Capabilities;
use channels::templates::FilledTemplate;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use serde::Serialize;
use std::sync::LazyLock;

/// A stored message.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
pub struct Message {
    /// The unencrypted part.
    #[serde(flatten)]
    pub head: Head,
    /// The encrypted part.
    #[serde(flatten)]
    pub body: Body,
    /// Its state, where a provider carries it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub delivery: Option<Delivery>,
}

impl Message {
    /// Whether a bot or the system wrote it.
    pub(crate) fn is_automatic(&self) -> bool {
        self.head.author == Author::Bot || self.body.marks.contains(&Mark::Automatic)
    }
}

/// A message that is checked and not yet stored.
#[derive(Debug, Clone, Default)]
pub struct Draft {
    pub(crate) author: Author,
    pub(crate) kind: Kind,
    pub(crate) sender_id: String,
    pub(crate) body: Body,
    pub(crate) parts: Vec<Part>,
    /// The number of the message that an e-mail replies to.
    pub(crate) replies_to: Option<i64>,
}

impl Draft {
    /// A text, files, or both. The sender repeats its `id` on retries.
    pub fn new(id: &str, text: &str, uploads: Vec<Upload>) -> Result<Self> {
        limits::required("message's id", id)?;
        let text = text.replace("\r\n", "\n").trim_end().trim_start_matches('\n').to_owned();
        limits::length("message", &text, TEXT_MAX)?;
        limits::count("files", uploads.len(), FILES_MAX)?;
        if text.is_empty() && uploads.is_empty() {
            return Err(Error::invalid(wording!(
                "empty_message",
                "the message is empty: give a text or a file"
            )));
        }
        let files = uploads.iter().map(|upload| upload.file.clone()).collect();
        let body = Body { text, files, ..Body::default() };
        let parts =
            (0..).zip(uploads).map(|(position, upload)| Part { position, blob: upload.blob }).collect();
        Ok(Self { sender_id: id.to_owned(), body, parts, ..Self::default() })
    }

    /// Sets the author.
    #[must_use]
    pub fn by(mut self, author: Author, name: &str) -> Self {
        (self.author, self.body.name) = (author, name.to_owned());
        self
    }

    /// Sets the id of the user or the API key that writes it.
    #[must_use]
    pub fn with_author_id(mut self, id: &str) -> Self {
        id.clone_into(&mut self.body.author_id);
        self
    }

    /// Marks a note as a model's summary.
    #[must_use]
    pub fn into_summary(mut self) -> Self {
        self.body.is_summary = true;
        self
    }

    /// Marks the draft as a provider's template.
    #[must_use]
    pub fn of_template(mut self, template: FilledTemplate) -> Self {
        self.body.template = Some(template);
        self
    }

    /// Splits the draft into the messages that a provider accepts: the parts of its text, then each file. A template,
    /// a text with buttons, or a message with cards stays whole.
    pub(crate) fn into_parts(self, capabilities: &Capabilities) -> Vec<Self> {
        let Body { template, buttons, rich_cards, .. } = &self.body;
        if !capabilities.sends_files_apart
            || template.is_some()
            || !buttons.is_empty()
            || !rich_cards.is_empty()
        {
            return vec![self];
        }
        let Self { author, kind, sender_id, body: Body { name, author_id, text, files, .. }, parts, .. } =
            self;
        let texts = channels::split(&text, capabilities.part_max).into_iter();
        let texts = texts.map(|text| (Body { text: text.to_owned(), ..Body::default() }, None));
        let files = files.into_iter().zip(parts).map(|(file, Part { blob, .. })| {
            (Body { files: vec![file], ..Body::default() }, Some(Part { position: 0, blob }))
        });
        // The first keeps the id, by which a repeat of the whole is known.
        let ids = std::iter::once(sender_id).chain(std::iter::repeat(String::new()));
        let draft = |((body, part), sender_id): ((Body, Option<Part>), String)| Self {
            author,
            kind,
            sender_id,
            body: Body { name: name.clone(), author_id: author_id.clone(), ..body },
            parts: Vec::from_iter(part),
            replies_to: None,
        };
        texts.chain(files).zip(ids).map(draft).collect()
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

/// Creates each series at zero, because a rate misses the first increase of a new series.
pub(crate) fn start_counting() {
    for author in [Author::System, Author::Customer, Author::Agent, Author::Bot] {
        count(author, 0);
    }
}

/// The number of a draft that is stored already.
pub(crate) async fn repeated(tx: &mut Tx, thread: &Thread, draft: &Draft) -> Result<Option<i64>> {
    // The first attempt may have died between its commit and its signal.
    thread.wake(tx);
    let Draft { author, sender_id, .. } = draft;
    let state = thread_cache::lock(tx, Key::Id(&thread.id)).await?.ok_or(Error::Unknown("thread"))?;
    if sender_id.is_empty() {
        return Ok(None);
    }
    let mut heads = state.recent.iter().map(|message| &message.head);
    if let Some(head) = heads.find(|head| head.author == *author && head.sender_id == *sender_id) {
        return Ok(Some(head.number));
    }
    if state.messages_after(0).is_some() {
        return Ok(None);
    }
    if tx.is_planned() {
        let row = values![thread = thread.id, author, sender_id].computed("sender_id", "<> ''");
        return tx.is_absent("message", row).await.map(|_| None);
    }
    let sql =
        "SELECT number FROM message WHERE thread = $1 AND author = $2 AND sender_id = $3 AND sender_id <> ''";
    tx.committed().one(sql, args![thread.id, author, sender_id]).await
}

/// Stores only the row of a message in a locked thread, and returns its number. Nothing is sent or counted.
pub(crate) async fn insert(
    tx: &Tx,
    thread: &Thread,
    conversation: &Conversation,
    draft: &Draft,
    sent_at: i64,
) -> Result<i64> {
    insert_with(tx, (thread, &thread.key(tx)?), conversation, draft, sent_at).await
}

async fn insert_with(
    tx: &Tx,
    (thread, key): (&Thread, &crate::encryption::Key),
    conversation: &Conversation,
    draft: &Draft,
    sent_at: i64,
) -> Result<i64> {
    let (number, insert) = thread_cache::change(tx, &thread.id, |state| {
        let number = state.thread.next_number(tx);
        let Draft { author, kind, .. } = *draft;
        let sender_id = draft.sender_id.replace('\0', "\u{fffd}");
        let head = Head { number, conversation: conversation.id.clone(), sent_at, author, kind, sender_id };
        let body = key.encrypt_json(&place(&thread.id, number), &draft.body);
        let row = values![thread = thread.id, body].and(head.values());
        state.append(head, body);
        state.note_late_message(&conversation.id);
        (number, Write::insert("message", row).within("thread").uncached())
    })
    .await?;
    insert.run(tx).await.map(|()| number)
}

/// Stores a message in a locked thread, sends it if it is for the customer, and returns its number.
#[store::boxed_future]
pub(crate) async fn append(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    draft: Draft,
) -> Result<i64> {
    let key = thread.key(tx)?;
    let sent_at = tx.now();
    let number = insert_with(tx, (thread, &key), conversation, &draft, sent_at).await?;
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
    let has_file = !draft.body.files.is_empty();
    if matches!(draft.kind, Kind::Text | Kind::Earlier) {
        // No agent owes a reply to a message that a flow takes.
        let is_earlier = draft.kind == Kind::Earlier || conversation.stage == Stage::Flow;
        let is_reply = author != Author::Customer && draft.kind == Kind::Text;
        let has_provider = is_reply && dispatch::has_provider(tx, conversation).await?;
        let counted = traffic::Message { number, sent_at, author, is_earlier, has_file, has_provider };
        traffic::add(tx, conversation, counted).await?;
    }
    attachments::add(tx, &thread.id, &key, number, &draft.parts).await?;
    if author != Author::Customer && matches!(draft.kind, Kind::Text | Kind::Notice) {
        let id = draft.body.envelope.map_or_else(|| place(&thread.id, number), |envelope| envelope.id);
        dispatch::pass(
            tx,
            thread,
            conversation,
            OutgoingMessage { number, is_notice: draft.kind == Kind::Notice, id },
        )
        .await?;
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
    Staff(&'a ConversationId),
    /// The same, but the lines of a call's transcript have no text.
    WithoutTranscript(&'a ConversationId),
    /// Everything, for jobs.
    All,
}

/// A page of messages after a number, in order.
pub async fn after(db: &Db, thread: &Thread, view: View<'_>, number: i64) -> Result<Vec<Message>> {
    let state = thread_cache::at_hand_for(db, thread).await?;
    match state.as_ref().and_then(|state| state.messages_after(number)) {
        Some(stored) => open_cached(db, thread, view, stored.iter().map(AsRef::as_ref)),
        None => select(db, thread, view, "AND number > ?", number).await,
    }
}

/// The first page of a thread's lines for staff.
pub(crate) async fn first_events(db: &Db, thread: &Thread) -> Result<Vec<Message>> {
    select(db, thread, View::All, "AND kind = 'event' AND number > ?", 0).await
}

/// One message.
pub async fn get(db: &Db, thread: &Thread, view: View<'_>, number: i64) -> Result<Message> {
    find(db, thread, view, number).await?.ok_or(Error::Unknown("message"))
}

/// One message, if it exists.
pub async fn find(db: &Db, thread: &Thread, view: View<'_>, number: i64) -> Result<Option<Message>> {
    let state = thread_cache::at_hand_for(db, thread).await?;
    let mut found = match state.as_ref().and_then(|state| state.message(number)) {
        Some(stored) => open_cached(db, thread, view, [stored].into_iter())?,
        None => select(db, thread, view, "AND number = ?", number).await?,
    };
    Ok(found.pop())
}

impl View<'_> {
    fn shows(self, head: &Head) -> bool {
        match self {
            Self::Customer => matches!(head.kind, Kind::Text | Kind::Earlier | Kind::Notice),
            Self::Staff(conversation) | Self::WithoutTranscript(conversation) => {
                head.conversation == *conversation
            }
            Self::All => true,
        }
    }
}

fn open_cached<'a>(
    db: &Db,
    thread: &Thread,
    view: View<'_>,
    stored: impl Iterator<Item = &'a StoredMessage>,
) -> Result<Vec<Message>> {
    open_all(
        db,
        thread,
        view,
        stored.filter(|message| view.shows(&message.head)).take(PAGE).cloned().collect(),
    )
}

fn open_all(db: &Db, thread: &Thread, view: View<'_>, stored: Vec<StoredMessage>) -> Result<Vec<Message>> {
    if stored.is_empty() {
        return Ok(Vec::new());
    }
    let key = thread.key(db)?;
    let open = |StoredMessage { head, body, delivery }| {
        let mut body = Body::open(&key, &thread.id, head.number, body)?;
        let is_of_call = body.transcript.is_some_and(|line| !line.is_voicemail);
        if is_of_call && matches!(view, View::WithoutTranscript(_)) {
            body.text.clear();
        }
        if matches!(view, View::Customer) {
            body.author_id.clear();
        }
        let is_shown =
            |delivery: &Delivery| head.author == Author::Customer || delivery.state != State::Received;
        let delivery = delivery.map(|stored| delivery_status::decrypted(&key, stored)).filter(is_shown);
        Ok(Message { head, body, delivery })
    };
    stored.into_iter().map(open).collect()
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
        View::Staff(conversation) | View::WithoutTranscript(conversation) => {
            select.push("AND conversation = ?", args![conversation])
        }
        View::All => {}
    }
    let rows: Vec<(Head, Vec<u8>)> =
        db.all(&format!("{} ORDER BY number LIMIT {PAGE}", select.sql), select.parameters).await?;
    let mut states = match (rows.first(), rows.last()) {
        (Some((first, _)), Some((last, _))) if thread.last_change > 0 => {
            delivery_status::between(db, thread, first.number, last.number).await?
        }
        _ => Default::default(),
    };
    let stored =
        |(head, body): (Head, Vec<u8>)| StoredMessage { delivery: states.remove(&head.number), head, body };
    open_all(db, thread, view, rows.into_iter().map(stored).collect())
}

/// Moves each late message of the customer before the first that was written after it.
#[must_use]
pub fn in_written_order(messages: Vec<Message>) -> Vec<Message> {
    let time = |message: &Message| message.body.written_time();
    let mut ordered: Vec<Message> = Vec::new();
    for message in messages {
        let later = time(&message).and_then(|own| ordered.iter().position(|other| time(other) > Some(own)));
        ordered.insert(later.unwrap_or(ordered.len()), message);
    }
    ordered
}

/// Messages that have changed since a reader got them.
#[derive(Debug, Clone, Default)]
pub struct Changed {
    /// A page of them, as they are now.
    pub messages: Vec<Message>,
    /// The change that the reader continues from. Below the thread's last, there are more.
    pub change: i64,
}

/// The messages up to a number that have changed after a change.
pub async fn changed(
    db: &Db,
    thread: &Thread,
    view: View<'_>,
    last_number: i64,
    after: i64,
) -> Result<Changed> {
    let mut changed = Changed { messages: Vec::new(), change: thread.last_change };
    if thread.last_change == after || last_number == 0 {
        return Ok(changed);
    }
    // A reader that is ahead of a restored store starts again.
    let after = if after > thread.last_change { 0 } else { after };
    let changes = delivery_status::changes(db, thread, after, last_number).await?;
    if let Some(last) = changes.get(PAGE - 1) {
        changed.change = last.change.min(thread.last_change);
    }
    for change in changes {
        changed.messages.extend(find(db, thread, view, change.number).await?);
    }
    Ok(changed)
}

/// Opens a file of a message, by its position from 0.
pub async fn file(db: &Db, thread: &Thread, view: View<'_>, number: i64, position: u8) -> Result<Content> {
    let file = get(db, thread, view, number).await?.body.files.into_iter().nth(position.into());
    let file = file.filter(|file| file.missing.is_none()).ok_or(Error::Unknown("file"))?;
    attachments::open(db, thread, number, position.into(), file).await
}

/// Opens a message's HTML, which is not cleaned.
pub async fn html(db: &Db, thread: &Thread, view: View<'_>, number: i64) -> Result<Content> {
    let html = get(db, thread, view, number).await?.body.html.ok_or(Error::Unknown("file"))?;
    attachments::open(db, thread, number, Part::HTML, html).await
}

/// Opens a message as it came.
pub async fn original(db: &Db, thread: &Thread, view: View<'_>, number: i64) -> Result<Content> {
    let original = get(db, thread, view, number).await?.body.original.ok_or(Error::Unknown("file"))?;
    attachments::open(db, thread, number, Part::ORIGINAL, original).await
}
