//! The messages of a conversation, and their files.

use super::conversations::{changeable, readable};
use super::files;
use crate::call::Call;
use crate::operation::{Download, Identified};
use crate::paging::{Page, Paging, Unfiltered};
use crate::values::{NoInput, Optional, Time, choices, inputs, non_empty, outputs};
use channels::incoming::Envelope;
use messages::base::limits::{self, PAGE};
use messages::content::attachments::Content;
use messages::content::message::{self, Author, Body, Draft, Kind, Mark, Message as StoredMessage};
use messages::conversations::agent_actions;
use messages::conversations::conversation::Conversation;
use messages::conversations::threads::{self, Thread};
use messages::lists::conversation_lists::Summary;
use messages::new_id;
use web_base::auth::access::outside_area;
use web_base::http::{Client, download};
use web_base::{Problem, Result};
use web_staff::desk::conversation_actions::{self, RedactRequest};

choices! {
    /// `message`: between the customer and the company. `note`: for staff alone. `notification`: something that awaits
    /// no reply, such as an absence note, a bounce or a reaction. `event`: something that happened, such as a transfer.
    enum MessageKind { Message, Note, Notification, Event }

    /// A `message` goes to the customer, and counts as an agent's reply. A `note` is for staff.
    pub(super) enum NewMessageKind { Message, Note }

    enum MessageAuthor { Customer, Agent, Bot, System }
}

outputs! {
    pub(crate) struct Message {
        /// It identifies the message within its conversation. Numbers rise, but need not start at 1.
        pub(super) number: i64,
        pub(super) conversation_id: String,
        kind: MessageKind,
        author: MessageAuthor,
        /// The `id` of the contact, the person or the API key that wrote it; `null` if that is not known.
        author_id: Option<String>,
        /// The author's name, or the name that an event is about.
        author_name: Option<String>,
        /// Plain text.
        text: Option<String>,
        /// Whether `get_message_html` has its formatted text.
        has_html: bool,
        /// `null` unless it is an e-mail.
        email: Option<EmailHeader>,
        /// Whether some or all of its content was removed.
        redacted: bool,
        /// The name of an event, such as `joined`. These names may change.
        event: Option<String>,
        files: Vec<MessageFile>,
        /// Where a provider carries it: `queued`, `perhaps_sent`, `sent`, `delivered`, `read` or `failed`. More may come.
        delivery: Option<&'static str>,
        sent_at: Time,
    }

    struct EmailHeader {
        subject: Option<String>,
        /// The address that an incoming e-mail names as its sender. It is `null` for one from the mailbox.
        sender: Option<String>,
        sender_name: Option<String>,
        to: Vec<String>,
        cc: Vec<String>,
        bcc: Vec<String>,
    }

    struct MessageFile {
        /// Its place in the path of the download.
        position: usize,
        name: String,
        media_type: String,
        size_bytes: usize,
        /// `false` if it was refused or lost, and so cannot be downloaded.
        available: bool,
    }
}

inputs! {
    pub(crate) struct NewMessage {
        pub(super) kind: NewMessageKind,
        /// Plain text. It may be empty if there are files.
        text: String,
        /// Ids from `upload_file`.
        #[serde(default)]
        file_ids: Optional<Vec<String>>,
        /// The name that the customer sees with a `message`; by default the key's. A note always has the key's.
        #[serde(default)]
        author_name: Optional<String>,
    }

    pub(crate) struct Redaction {
        /// The text to remove, exactly as the message has it. Without it, the whole content goes, with the files.
        #[serde(default)]
        passage: Optional<String>,
    }
}

impl Identified for Message {
    fn id(&self) -> String {
        self.number.to_string()
    }
}

impl From<Envelope> for EmailHeader {
    fn from(Envelope { subject, from, from_name, to, cc, bcc, .. }: Envelope) -> Self {
        Self {
            subject: non_empty(&subject),
            sender: non_empty(&from),
            sender_name: non_empty(&from_name),
            to,
            cc,
            bcc,
        }
    }
}

/// Whether an incoming message is from a conversation's contact, and not from a person in copy or a third party.
fn is_from_contact(summary: &Summary, body: &Body) -> bool {
    let is_own = |envelope: &Envelope| envelope.from.eq_ignore_ascii_case(&summary.details.reply_to);
    !body.marks.contains(&Mark::ThirdParty) && body.envelope.as_ref().is_none_or(is_own)
}

impl Message {
    fn of(summary: &Summary, StoredMessage { head, body, delivery }: StoredMessage) -> Self {
        let author_id = match head.author {
            Author::Customer => is_from_contact(summary, &body).then(|| summary.labels.root.to_string()),
            _ => non_empty(&body.author_id),
        };
        let kind = match head.kind {
            Kind::Text | Kind::Earlier => MessageKind::Message,
            Kind::Note => MessageKind::Note,
            Kind::Aside => MessageKind::Notification,
            Kind::Notice | Kind::Event => MessageKind::Event,
        };
        let author = match head.author {
            Author::Customer => MessageAuthor::Customer,
            Author::Agent => MessageAuthor::Agent,
            Author::Bot => MessageAuthor::Bot,
            Author::System => MessageAuthor::System,
        };
        let files = body.files.into_iter().enumerate().map(|(position, file)| MessageFile {
            position,
            available: file.missing.is_none(),
            name: file.name,
            media_type: file.media_type,
            size_bytes: file.size,
        });
        Self {
            number: head.number,
            conversation_id: head.conversation.to_string(),
            kind,
            author,
            author_id,
            author_name: non_empty(&body.name),
            text: non_empty(&body.text),
            has_html: body.html.is_some(),
            email: body.envelope.map(EmailHeader::from),
            redacted: !body.redacted_by.is_empty(),
            event: non_empty(&body.event),
            files: files.collect(),
            delivery: delivery
                .filter(|_| head.author != Author::Customer)
                .map(|delivery| delivery.state.word()),
            sent_at: Time(head.sent_at),
        }
    }
}

impl NewMessage {
    /// The name under which it is stored.
    pub(super) fn author(&self, call: &Call) -> Result<String> {
        if self.kind == NewMessageKind::Note && self.author_name.0.is_some() {
            return Err(Problem::invalid("author_name: a note has the key's name, so leave this out"));
        }
        Ok(limits::required("name", self.author_name.0.as_ref().unwrap_or(&call.key.name))?)
    }

    pub(super) async fn draft(&self, call: &Call, touchpoint: &str) -> Result<Draft> {
        let uploads =
            files::uploads_at(call, touchpoint, self.file_ids.0.as_deref().unwrap_or_default()).await?;
        // The store keeps one message for each id, so a retry after a crash sends nothing twice.
        let id = call.idempotent.as_ref().map_or_else(new_id, |request| request.message_id());
        Ok(Draft::new(&id, &self.text, uploads)?.with_author_id(&call.key.id))
    }
}

/// A conversation that the key may read, and its thread.
async fn open(call: &Call, conversation: &str) -> Result<(Summary, Thread)> {
    let summary = readable(call, conversation).await?;
    call.note_reading(&summary.conversation).await?;
    let thread = threads::get(call.store(), &summary.conversation.thread).await?;
    Ok((summary, thread))
}

pub(crate) async fn list(call: &Call, query: Unfiltered) -> Result<Page<Message>> {
    let paging = Paging::<u32>::of(call, query.limit, query.cursor)?;
    let (summary, thread) = open(call, call.id()).await?;
    let (view, after) = (call.caller.view_of(&summary.conversation), paging.after.unwrap_or(0).into());
    let mut rows = message::after(call.store(), &thread, view, after).await?;
    let may_have_more = rows.len() == PAGE;
    let next = paging.cut(&mut rows, may_have_more, |message| message.head.number as u32);
    Ok(paging.page(rows.into_iter().map(|message| Message::of(&summary, message)), next))
}

pub(crate) async fn read(call: &Call, number: &str) -> Result<Message> {
    read_in(call, call.id(), number).await
}

pub(super) async fn read_in(call: &Call, conversation: &str, number: &str) -> Result<Message> {
    let (summary, thread) = open(call, conversation).await?;
    let view = call.caller.view_of(&summary.conversation);
    Ok(Message::of(&summary, message::get(call.store(), &thread, view, message_number(number)?).await?))
}

fn message_number(text: &str) -> Result<i64> {
    text.parse::<u32>().map(i64::from).map_err(|_| Problem::unknown("message"))
}

/// The number of the message that the path names.
fn named_number(call: &Call) -> Result<i64> {
    message_number(call.path_values.get(1).map_or("", String::as_str))
}

pub(crate) async fn create(call: &Call, new: NewMessage) -> Result<Message> {
    let Conversation { id, touchpoint, .. } = changeable(call).await?;
    let (name, draft) = (new.author(call)?, new.draft(call, &touchpoint).await?);
    let mut tx = call.store().begin().await?;
    let number = match new.kind {
        NewMessageKind::Message => agent_actions::answer_for_company(&mut tx, &id, &name, draft).await?,
        NewMessageKind::Note => agent_actions::note(&mut tx, &id, &name, draft).await?,
    };
    tx.commit().await?;
    read(call, &number.to_string()).await
}

pub(crate) async fn redact(call: &Call, Redaction { passage }: Redaction) -> Result<Message> {
    let (conversation, number) = (readable(call, call.id()).await?.conversation, named_number(call)?);
    if !call.caller.supervises(&conversation) {
        return Err(outside_area());
    }
    if passage.0.as_ref().is_some_and(|passage| passage.trim().is_empty()) {
        return Err(Problem::invalid("passage: it is empty: leave it out to remove the whole message"));
    }
    let request = RedactRequest { conversation: conversation.id, number, passage: passage.or_default() };
    conversation_actions::redact(&call.caller, request).await?;
    read(call, &number.to_string()).await
}

pub(crate) async fn file(call: &Call, _: NoInput) -> Result<Download> {
    let (summary, thread) = open(call, call.id()).await?;
    let position = call.path_values.get(2).and_then(|position| position.parse::<u8>().ok());
    let position = position.ok_or_else(|| Problem::unknown("file"))?;
    let view = call.caller.view_of(&summary.conversation);
    send(call, message::file(call.store(), &thread, view, named_number(call)?, position).await?).await
}

pub(crate) async fn html(call: &Call, _: NoInput) -> Result<Download> {
    let (summary, thread) = open(call, call.id()).await?;
    let view = call.caller.view_of(&summary.conversation);
    send(call, message::html(call.store(), &thread, view, named_number(call)?).await?).await
}

async fn send(call: &Call, content: Content) -> Result<Download> {
    let reader = Client::app(&call.key.account, &call.key.id);
    Ok(Download(download::file(&call.caller.tier, &reader, content).await?))
}
