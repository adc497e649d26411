//! Side conversations: e-mails between staff and a third party about a case.
//!
//! Each has a thread of its own, which no customer can reach and the cluster never sees. It belongs to the case's
//! contact, so it is encrypted and erased with that. A reply brings the case back on the customer's own channel.

use crate::base::ids::CaseId;
use crate::base::limits;
use crate::cases::row::CONVERSATIONS_MAX;
use crate::cases::{actions, changes, locking, reopening, tracking};
use crate::content::message::{self, Author, Draft, Mark, View};
use crate::conversations::conversation::{self, Conversation, Ending, Origin};
use crate::conversations::endings;
use crate::conversations::threads::{self, Details, Thread};
use crate::delivery::email_replies;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{ConversationId, Error, Result, Tx};
use channels::incoming::Envelope;

/// An e-mail to a third party.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct Question {
    pub case: CaseId,
    /// The side conversation that it continues; empty for a new one.
    pub conversation: ConversationId,
    /// As typed.
    pub to: Vec<String>,
    pub subject: String,
    pub draft: Draft,
    /// The name of the user who writes.
    pub by: String,
}

/// Sends a question through a mailbox once, and returns its side conversation.
pub async fn ask(tx: &mut Tx, mailbox: &TouchpointConfig, question: Question) -> Result<ConversationId> {
    let Question { case, conversation, to, subject, draft, by } = question;
    let mut draft = draft.by(Author::Agent, &by);
    limits::count("recipients", to.len(), email_replies::RECIPIENTS_MAX)?;
    let to = email_replies::read_recipients(&to)?;
    if to.is_empty() {
        return Err(email_replies::no_recipient());
    }
    let subject = limits::required("subject", &subject)?;

    // The handle lets a repeated request find the thread that its first attempt has made.
    let handle = threads::handle(&mailbox.touchpoint, "side", &format!("{case} {}", draft.sender_id));
    let known = match conversation.is_empty() {
        true => threads::lock_handle(tx, &handle).await?,
        false => Some(conversation::lock(tx, &conversation).await?.0),
    };
    let (thread, side) = match known {
        Some(thread) => {
            let side = conversation::get(tx, &thread.conversation).await?;
            (thread, side)
        }
        None => begin(tx, mailbox, &case, &handle, &subject).await?,
    };
    if !side.is_side || side.case_id != case || side.touchpoint != mailbox.touchpoint {
        return Err(Error::Unknown("conversation"));
    }
    if message::repeated(tx, &thread, &draft).await?.is_some() {
        return Ok(side.id);
    }
    let mut case = locking::lock(tx, &case).await?;
    actions::check_not_closed(tx, &case)?;
    crate::accounts::daily_limits::require_agent_messages(tx, mailbox, &thread, 1).await?;

    let last = message::after(tx, &thread, View::All, thread.last_number - 1).await?.pop();
    let references = last.and_then(|last| last.body.envelope).as_ref().map(email_replies::references_to);
    draft.body.envelope = Some(Envelope {
        id: email_replies::new_id(),
        subject: tracking::numbered_subject(tx, &side, &subject).await?,
        references: references.unwrap_or_default(),
        to,
        ..Envelope::default()
    });
    draft.body.marks.push(Mark::Forward);
    append(tx, &thread, &side, draft).await?;
    changes::refresh(tx, &mut case).await?;
    Ok(side.id)
}

async fn begin(
    tx: &mut Tx,
    mailbox: &TouchpointConfig,
    case: &CaseId,
    handle: &str,
    subject: &str,
) -> Result<(Thread, Conversation)> {
    let mut case = locking::lock(tx, case).await?;
    case.conversation_count += 1;
    limits::count("conversations", case.conversation_count as usize, CONVERSATIONS_MAX as usize)?;
    changes::save(tx, &mut case).await?;
    let details = Details { subject: subject.to_owned(), ..Details::default() };
    let mut thread = threads::create(tx, handle, &mailbox.touchpoint, &case.contact, &details).await?;
    let side =
        conversation::insert(tx, &mut thread, &case.domain, mailbox.channel, Origin::Outbound, tx.now())
            .await?;
    let mut side = conversation::change(tx, &side.id, |row| {
        (row.case_id, row.is_side) = (case.id, true);
        row.clone()
    })
    .await?;
    side.queue = case.queue;
    endings::end_unseen(tx, &mut side, Ending::Automatic).await?;
    thread.open = false;
    threads::change(tx, &thread.id, |row| row.open = false).await?;
    Ok((thread, side))
}

async fn append(tx: &mut Tx, thread: &Thread, side: &Conversation, draft: Draft) -> Result<i64> {
    let preview = draft.body.preview();
    let number = message::append(tx, thread, side, draft).await?;
    conversation::note_text(tx, &side.id, preview, |row| row.last_text = number).await?;
    Ok(number)
}

/// The side conversation of a locked thread, if it is one.
pub(crate) async fn of(tx: &Tx, thread: &Thread) -> Result<Option<Conversation>> {
    Ok(conversation::find(tx, &thread.conversation).await?.filter(|conversation| conversation.is_side))
}

/// Stores a third party's reply, and returns its number. Even a closed case comes back, because nobody else would read it.
pub(crate) async fn receive(
    tx: &mut Tx,
    thread: &Thread,
    side: &Conversation,
    mut draft: Draft,
) -> Result<i64> {
    tx.require_locks("a reply in a side conversation")?;
    let case = locking::lock(tx, &side.case_id).await?;
    let sender = draft.body.envelope.as_ref().map(|envelope| envelope.from.clone()).unwrap_or_default();
    if !draft.body.marks.contains(&Mark::ThirdParty) {
        draft.body.marks.push(Mark::ThirdParty);
    }
    let number = append(tx, thread, side, draft.by(Author::Customer, "")).await?;
    reopening::resume(tx, case, Draft::event(message::Kind::Event, "side_reply", &sender, "")).await?;
    Ok(number)
}
