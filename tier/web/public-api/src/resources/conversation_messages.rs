//! The messages of a conversation, and their files.

use super::conversations::{changeable, readable};
use crate::call::Call;
use crate::operation::{Download, Identified};
use crate::paging::{Page, Paging, Unfiltered};
use crate::values::{NoInput, Optional, Time, choices, inputs, non_empty, outputs};
use messages::base::limits::{self, PAGE};
use messages::content::message::{self, Author, Draft, Kind, Message as StoredMessage};
use messages::conversations::agent_actions;
use messages::conversations::conversation::Conversation;
use messages::conversations::threads::{self, Thread};
use messages::new_id;
use web_base::http::{Client, download};
use web_base::{Problem, Result};
use web_staff::desk::conversations::{self as pages, StaffMessage};

choices! {
    /// `message`: between the customer and the company. `note`: for staff alone. `notification`: something that awaits
    /// no reply, such as an absence note, a bounce or a reaction. `event`: something that happened, such as a transfer.
    enum MessageKind { Message, Note, Notification, Event }

    /// A `message` goes to the customer of a live conversation, and counts as an agent's reply. A `note` is for staff.
    enum NewMessageKind { Message, Note }

    enum MessageAuthor { Customer, Agent, Bot, System }
}

outputs! {
    pub(crate) struct Message {
        /// It identifies the message within its conversation. Numbers rise, but need not start at 1.
        number: i64,
        conversation_id: String,
        kind: MessageKind,
        author: MessageAuthor,
        /// The author's name, or the name that an event is about.
        author_name: Option<String>,
        /// Plain text.
        text: Option<String>,
        /// The name of an event, such as `joined`. These names may change.
        event: Option<String>,
        files: Vec<MessageFile>,
        /// Where a provider carries it: `queued`, `perhaps_sent`, `sent`, `delivered`, `read` or `failed`. More may come.
        delivery: Option<&'static str>,
        sent_at: Time,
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
        kind: NewMessageKind,
        /// Plain text.
        text: String,
        /// The name that the customer sees with a `message`; by default the key's. A note always has the key's.
        #[serde(default)]
        author_name: Optional<String>,
    }
}

impl Identified for Message {
    fn id(&self) -> String {
        self.number.to_string()
    }
}

impl From<StoredMessage> for Message {
    fn from(StoredMessage { head, body, delivery }: StoredMessage) -> Self {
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
            author_name: non_empty(&body.name),
            text: non_empty(&body.text),
            event: non_empty(&body.event),
            files: files.collect(),
            delivery: delivery
                .filter(|_| head.author != Author::Customer)
                .map(|delivery| delivery.state.word()),
            sent_at: Time(head.sent_at),
        }
    }
}

/// The conversation that the path names, and its thread.
async fn open(call: &Call) -> Result<(Conversation, Thread)> {
    let conversation = readable(call, call.id()).await?.conversation;
    call.note_reading(&conversation).await?;
    let thread = threads::get(call.store(), &conversation.thread).await?;
    Ok((conversation, thread))
}

pub(crate) async fn list(call: &Call, query: Unfiltered) -> Result<Page<Message>> {
    let paging = Paging::<u32>::of(call, query.limit, query.cursor)?;
    let (conversation, thread) = open(call).await?;
    let after = paging.after.unwrap_or(0).into();
    let mut rows = message::after(call.store(), &thread, call.caller.view_of(&conversation), after).await?;
    let may_have_more = rows.len() == PAGE;
    let next = paging.cut(&mut rows, may_have_more, |message| message.head.number as u32);
    Ok(paging.page(rows.into_iter().map(Message::from), next))
}

pub(crate) async fn read(call: &Call, number: &str) -> Result<Message> {
    let (conversation, thread) = open(call).await?;
    Ok(message::get(call.store(), &thread, call.caller.view_of(&conversation), message_number(number)?)
        .await?
        .into())
}

fn message_number(text: &str) -> Result<i64> {
    text.parse::<u32>().map(i64::from).map_err(|_| Problem::unknown("message"))
}

pub(crate) async fn create(call: &Call, new: NewMessage) -> Result<Message> {
    let conversation = changeable(call).await?.id;
    // The store keeps one message for each id, so a retry after a crash sends nothing twice.
    let id = call.idempotent.as_ref().map_or_else(new_id, |request| request.message_id());
    let number = match (new.kind, new.author_name.0) {
        (NewMessageKind::Note, Some(_)) => {
            return Err(Problem::invalid("author_name: a note has the key's name, so leave this out"));
        }
        (NewMessageKind::Note, None) => {
            pages::send(&call.caller, StaffMessage::note(conversation, id, new.text)).await?.number
        }
        (NewMessageKind::Message, name) => {
            let name = limits::required("name", name.as_ref().unwrap_or(&call.key.name))?;
            let draft = Draft::new(&id, &new.text, Vec::new())?;
            let mut tx = call.store().begin().await?;
            let number = agent_actions::answer_for_company(&mut tx, &conversation, &name, draft).await?;
            tx.commit().await?;
            number
        }
    };
    read(call, &number.to_string()).await
}

pub(crate) async fn file(call: &Call, _: NoInput) -> Result<Download> {
    let [_, number, position] = call.path_values.as_slice() else { return Err(Problem::unknown("file")) };
    let (conversation, thread) = open(call).await?;
    let position: u8 = position.parse().map_err(|_| Problem::unknown("file"))?;
    let content = message::file(
        call.store(),
        &thread,
        call.caller.view_of(&conversation),
        message_number(number)?,
        position,
    )
    .await?;
    let reader = Client::app(&call.key.account, &call.key.id);
    Ok(Download(download::file(&call.caller.tier, &reader, content).await?))
}
