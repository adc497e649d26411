//! E-mail replies: their recipients, subject and formatting.

use crate::base::limits::{self, PAGE, TEXT_MAX};
use crate::cases::locking;
use crate::content::attachments::Part;
use crate::content::message::{self, Author, Draft, Mark, Message, View};
use crate::content::uploads::Upload;
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads::{self, Thread};
use crate::customers::address::{Address, Kind};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{ConversationId, Db, Error, Result, Store, encryption};
use channels::html;
use channels::incoming::Envelope;

/// The most recipients of an e-mail, in all.
pub(crate) const RECIPIENTS_MAX: usize = 50;
/// The most characters of its HTML.
pub(crate) const HTML_MAX: usize = 5 * TEXT_MAX;
/// The ids that it names: the first of its thread, and the latest.
const REFERENCES_MAX: usize = 20;

/// An e-mail's header and formatting.
#[derive(Debug, Clone, Default, serde::Serialize, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct EmailReply {
    /// The number of the message that it quotes; 0: none.
    pub about: i64,
    /// The conversation of that message, if it is another one of the same case.
    pub about_conversation: ConversationId,
    /// Whether it passes that message on, with its files.
    pub is_forward: bool,
    pub subject: String,
    /// Its recipients, as typed.
    pub to: Vec<String>,
    /// Those who get a copy.
    pub cc: Vec<String>,
    /// Those who get a blind copy.
    pub bcc: Vec<String>,
    /// Its formatted text, in which `cid:N` is its file at a position; optional.
    pub html: String,
}

impl EmailReply {
    /// Its plain text: that of its HTML, or else the given one. A forward needs none of its own.
    pub fn text(&self, plain: String) -> Result<String> {
        limits::length("message", &self.html, HTML_MAX)?;
        let text = if self.html.is_empty() { plain } else { html::to_text(&html::clean_reply(&self.html)) };
        Ok(if self.is_forward && text.trim().is_empty() { self.subject.clone() } else { text })
    }
}

/// An id that nobody can guess: 24 hexadecimal digits.
pub(crate) fn new_id() -> String {
    encryption::random::<12>().iter().map(|byte| format!("{byte:02x}")).collect()
}

pub(crate) fn reply_subject(subject: &str) -> String {
    let has_prefix = subject.get(..3).is_some_and(|start| start.eq_ignore_ascii_case("re:"));
    if has_prefix { subject.to_owned() } else { format!("Re: {subject:.250}") }
}

/// The references of a reply to a message.
pub(crate) fn references_to(parent: &Envelope) -> Vec<String> {
    shortened(parent.references.iter().chain([&parent.id]).filter(|id| !id.is_empty()).cloned().collect())
}

pub(crate) fn shortened(mut references: Vec<String>) -> Vec<String> {
    if references.len() > REFERENCES_MAX {
        references.drain(1..=references.len() - REFERENCES_MAX);
    }
    references
}

/// Whether a message belongs to correspondence with third parties.
pub(crate) fn is_with_others(message: &Message) -> bool {
    message.body.marks.iter().any(|mark| matches!(mark, Mark::Forward | Mark::ThirdParty))
}

pub(crate) fn read_recipients(typed: &[String]) -> Result<Vec<String>> {
    let given = typed.iter().filter(|text| !text.trim().is_empty());
    let mut all: Vec<String> =
        given.map(|text| Ok(Address::read(Kind::Email, text, "")?.normal)).collect::<Result<_>>()?;
    let mut seen = std::collections::BTreeSet::new();
    all.retain(|address| seen.insert(address.clone()));
    Ok(all)
}

pub(crate) fn no_recipient() -> Error {
    Error::invalid(wording!("no_recipient", "the recipient is missing: give an address under To"))
}

/// The last message between the company and a conversation's customer, or the last of one side, with its thread. It may be in
/// another thread of the case, if that has the same address.
pub(crate) async fn last_with_customer(
    db: &Db,
    thread: &Thread,
    conversation: &Conversation,
    author: Option<Author>,
) -> Result<Option<(Thread, Message)>> {
    let last_in = async |thread: Thread| {
        let recent = message::after(db, &thread, View::All, thread.last_number - PAGE as i64).await?;
        let is_wanted = |one: &Message| {
            one.head.kind == message::Kind::Text
                && !is_with_others(one)
                && author.is_none_or(|author| one.head.author == author)
        };
        Result::Ok(recent.into_iter().rfind(is_wanted).map(|last| (thread, last)))
    };
    let own = last_in(thread.clone()).await?;
    if own.is_some() || *conversation.case_id == *conversation.id {
        return Ok(own);
    }
    let all = locking::conversations(db, &conversation.case_id).await?;
    let is_elsewhere =
        |one: &&Conversation| one.thread != thread.id && one.touchpoint == thread.touchpoint && !one.is_side;
    let Some(earlier) = all.iter().rfind(is_elsewhere) else { return Ok(None) };
    let other = threads::get(db, &earlier.thread).await?;
    if other.details(db)?.reply_to != thread.details(db)?.reply_to {
        return Ok(None);
    }
    let last = message::find(db, &other, View::Staff(&earlier.id), earlier.last_text).await?;
    Ok(last.filter(|last| !is_with_others(last)).map(|last| (other, last)))
}

/// The message that an e-mail quotes, with its thread.
async fn quoted(
    db: &Db,
    conversation: &Conversation,
    email: &EmailReply,
) -> Result<Option<(Thread, Message)>> {
    if email.about == 0 {
        return Ok(None);
    }
    let source =
        conversation::find(db, &email.about_conversation).await?.unwrap_or_else(|| conversation.clone());
    if source.case_id != conversation.case_id {
        return Err(Error::Unknown("message"));
    }
    let thread = threads::get(db, &source.thread).await?;
    let quoted = message::get(db, &thread, View::Staff(&source.id), email.about).await?;
    if !matches!(quoted.head.kind, message::Kind::Text | message::Kind::Aside) {
        return Err(Error::invalid("a note or an event cannot be quoted"));
    }
    Ok(Some((thread, quoted)))
}

/// Makes a draft an e-mail; without its parts, a reply to the customer and the participants. It stores the HTML, so call
/// it outside any transaction. The caller has checked that the author may read what it quotes.
pub async fn address(
    store: &Store,
    config: &TouchpointConfig,
    thread: &Thread,
    conversation: &Conversation,
    email: Option<EmailReply>,
    mut draft: Draft,
) -> Result<Draft> {
    let details = thread.details(store)?;
    let last = last_with_customer(store, thread, conversation, None).await?.map(|(_, last)| last);
    let email = email.unwrap_or_else(|| EmailReply {
        to: vec![details.reply_to.clone()],
        cc: details.copies.clone(),
        subject: if last.is_some() { reply_subject(&details.subject) } else { details.subject.clone() },
        ..EmailReply::default()
    });
    limits::count("recipients", email.to.len() + email.cc.len() + email.bcc.len(), RECIPIENTS_MAX)?;
    let mut envelope = Envelope {
        id: new_id(),
        subject: limits::name("subject", &email.subject)?,
        to: read_recipients(&email.to)?,
        cc: read_recipients(&email.cc)?,
        bcc: read_recipients(&email.bcc)?,
        ..Envelope::default()
    };
    if envelope.to.is_empty() {
        return Err(no_recipient());
    }

    let (quoted_thread, quoted) = quoted(store, conversation, &email).await?.unzip();
    let is_forward = email.is_forward && quoted.is_some();
    let forwarded = quoted.iter().filter(|_| is_forward).flat_map(|quoted| &quoted.body.files);
    let bytes = draft.body.files.iter().chain(forwarded).map(|file| file.size).sum();
    limits::count("bytes in the files", bytes, config.settings.file_rules().bytes_max)?;

    let goes_to_customer = envelope.to.iter().chain(&envelope.cc).any(|address| *address == details.reply_to);
    if !goes_to_customer && (is_forward || quoted.as_ref().is_none_or(is_with_others)) {
        draft.body.marks.push(Mark::Forward);
    }
    let parent = quoted.as_ref().or(last.as_ref().filter(|_| goes_to_customer)).filter(|_| !is_forward);
    envelope.references =
        parent.and_then(|parent| parent.body.envelope.as_ref()).map(references_to).unwrap_or_default();
    draft.body.envelope = Some(envelope);
    draft.body.about = quoted.map(|quoted| quoted.head.number);
    draft.body.about_thread = quoted_thread.map(|other| other.id).filter(|other| *other != thread.id);
    draft.body.is_forward = is_forward;

    let cleaned = html::clean_reply(&email.html);
    if !cleaned.is_empty() {
        let Upload { file, blob } = Upload::of_part(store, "message.html", cleaned.as_bytes()).await?;
        draft.body.html = Some(file);
        draft.parts.push(Part { position: Part::HTML, blob });
    }
    Ok(draft)
}
