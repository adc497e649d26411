//! Takes over cases from another system, with their dates, messages and ids.
//!
//! An import sends nothing, triggers no rule, adds no reporting data and asks nothing of the cluster. An unsolved case
//! appears in the lists, and gets a conversation when an agent takes it or its customer replies.

use crate::accounts::cluster_config;
use crate::base::ids::CaseId;
use crate::base::limits::{self, Fields, TEXT_MAX};
use crate::cases::content::{self, Content};
use crate::cases::row::{Case, Reservation};
use crate::cases::state::State;
use crate::cases::{changes, locking, ownership, tracking};
use crate::content::message::{self, Author, Body, Draft, Kind};
use crate::conversations::conversation::{self, Conversation, Ending, Origin, Stage};
use crate::conversations::threads::{self, Details, Thread};
use crate::customers::address::{self, Address};
use crate::customers::contacts::{self, Identity};
use crate::customers::opt_outs;
use crate::delivery::provider_ids::ProviderId;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{DAY_MS, Db, Error, Result, Store, Tx, new_id};
use channels::incoming::Envelope;
use serde::Deserialize;

/// The most messages of an imported case.
pub const MESSAGES_MAX: usize = 500;
/// A preview takes any later message for a new one. The import itself never stores one twice.
const MESSAGES_READ_MAX: i64 = 5_000;

/// A case as another system had it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct ImportedCase {
    /// Its id there. If the workspace has this id already, only the messages that it lacks are added.
    pub external_id: String,
    pub subject: String,
    pub state: State,
    pub customer_name: String,
    pub customer_email: String,
    pub created_at: i64,
    /// When it entered its state; by default, the time of its last message.
    pub updated_at: Option<i64>,
    /// A queue's id; by default, the mailbox's first queue.
    pub queue: String,
    /// An agent's id; optional.
    pub owner: String,
    pub priority: u8,
    pub fields: Fields,
    pub messages: Vec<ImportedMessage>,
}

/// A message of such a case.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct ImportedMessage {
    pub sent_at: i64,
    /// `customer` or `agent`.
    pub author: Author,
    /// The author's name; optional.
    pub name: String,
    pub text: String,
    /// Whether only staff have seen it.
    pub is_note: bool,
    /// The `Message-ID` of an e-mail, so that a later reply to it finds the case; optional.
    pub message_id: String,
}

/// What an import has stored.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "ImportedCaseResult")]
#[allow(missing_docs)]
pub struct Stored {
    pub id: CaseId,
    pub number: i64,
    pub is_new: bool,
    pub added_messages: usize,
}

impl ImportedMessage {
    /// It is the same in each import of the message. Only its fingerprint is stored.
    fn identity(&self) -> String {
        let Self { sent_at, is_note, text, .. } = self;
        format!("imported {sent_at} {is_note} {}", text.trim())
    }
}

/// The case with an id of another system.
async fn find(db: &Db, domain: &str, external_id: &str) -> Result<Option<CaseId>> {
    let sql = "SELECT id FROM support_case WHERE domain = $1 AND external_id = $2 AND external_id <> ''";
    db.one(sql, args![domain, limits::name("id", external_id)?]).await
}

/// The refusal of a case whose id is another customer's.
#[must_use]
pub fn other_customer() -> Error {
    Error::conflict(wording!("import_other_customer", "a case with this id belongs to another customer"))
}

/// The refusal of a message that could be the customer's, a reply or a note.
#[must_use]
pub fn missing_author() -> Error {
    Error::invalid(wording!(
        "import_missing_author",
        "a message has no author: write customer, agent or note"
    ))
}

/// What an import of a case would add.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)]
pub struct Missing {
    pub is_new: bool,
    pub has_new_messages: bool,
}

/// Checks a case as an import would, and stores nothing.
pub async fn preview(db: &Store, mailbox: &TouchpointConfig, case: &ImportedCase) -> Result<Missing> {
    let (address, _) = check(db, mailbox, case).await?;
    let Some(id) = find(db, &mailbox.domain, &case.external_id).await? else {
        return Ok(Missing { is_new: true, has_new_messages: !case.messages.is_empty() });
    };
    let thread = threads::get(db, &conversation::get(db, &id.to_string().into()).await?.thread).await?;
    if thread.details(db)?.reply_to != address.normal {
        return Err(other_customer());
    }
    let sql = "SELECT sender_id FROM message WHERE thread = $1 AND sender_id <> '' ORDER BY number LIMIT $2";
    let stored: Vec<String> = db.all(sql, args![thread.id, MESSAGES_READ_MAX]).await?;
    let has_new_messages =
        case.messages.iter().any(|message| !stored.contains(&db.fingerprint(&message.identity())));
    Ok(Missing { is_new: false, has_new_messages })
}

/// Refuses a case that cannot be imported, and returns its customer's address and its content.
async fn check(db: &Db, mailbox: &TouchpointConfig, case: &ImportedCase) -> Result<(Address, Content)> {
    limits::required("id", &case.external_id)?;
    limits::name("name", &case.customer_name)?;
    limits::count("messages", case.messages.len(), MESSAGES_MAX)?;
    for message in &case.messages {
        limits::length("message", &message.text, TEXT_MAX)?;
        limits::name("name", &message.name)?;
        limits::length("id", &message.message_id, limits::VALUE_MAX)?;
        if message.author == Author::System && !message.is_note {
            return Err(missing_author());
        }
    }
    let times = case.messages.iter().map(|message| message.sent_at).chain(case.updated_at);
    if times.chain([case.created_at]).any(|at| !(1..=db.now() + DAY_MS).contains(&at)) {
        return Err(Error::invalid(wording!("import_bad_time", "a date is missing or in the future")));
    }
    for (id, kind) in [(&case.queue, cluster_config::Kind::Queue), (&case.owner, cluster_config::Kind::Agent)]
    {
        let resource = cluster_config::settings_of(db, id).await?;
        if !id.is_empty() && (resource.domain != mailbox.domain || resource.kind != kind) {
            return Err(Error::Unknown(kind.word()));
        }
    }
    limits::name("subject", &case.subject)?;
    let mut content = Content::default();
    content.change(db, &mailbox.account, None, &case.fields).await?;
    Ok((Address::read(address::Kind::Email, &case.customer_email, "")?, content))
}

/// Stores a case at a mailbox, through which its customer can be answered.
#[store::boxed_future]
pub async fn add(tx: &mut Tx, mailbox: &TouchpointConfig, imported: &ImportedCase) -> Result<Stored> {
    let (address, content) = check(tx, mailbox, imported).await?;
    let external_id = limits::name("id", &imported.external_id)?;
    tx.exclusively(&format!("import {} {external_id}", mailbox.domain)).await?;
    let mut messages = imported.messages.clone();
    messages.sort_by_key(|message| message.sent_at);
    if let Some(id) = find(tx, &mailbox.domain, &external_id).await? {
        return complete(tx, &id, &address, &messages).await;
    }
    let last_at = messages.last().map(|last| last.sent_at);
    let updated_at = imported.updated_at.or(last_at).unwrap_or_default().max(imported.created_at);
    let touchpoint = cluster_config::settings_of(tx, &mailbox.touchpoint).await?;
    // The store learns of a new touchpoint a moment after the cluster. Without it, the case would have no queue.
    if touchpoint.id.is_empty() {
        return Err(Error::conflict(wording!(
            "import_mailbox_not_ready",
            "the mailbox is still being set up: try again in a moment"
        )));
    }
    let queue = Some(&imported.queue).filter(|queue| !queue.is_empty()).or(touchpoint.queues.first());

    let mut thread = create_thread(tx, mailbox, imported, address).await?;
    let mut conversation = conversation::insert(
        tx,
        &mut thread,
        &mailbox.domain,
        mailbox.channel,
        Origin::Inbound,
        imported.created_at,
    )
    .await?;
    conversation.queue = queue.cloned().unwrap_or_default();
    conversation.agent.clone_from(&imported.owner);
    conversation.priority = imported.priority.into();
    (conversation.stage, conversation.ending, conversation.ended_at) =
        (Stage::Ended, Ending::Imported, Some(updated_at));
    conversation.save(tx).await?;
    threads::change(tx, &thread.id, |row| row.open = false).await?;
    let added = add_messages(tx, &thread, &conversation, &messages).await?;

    let reopen_days = crate::accounts::domains::get(tx, &mailbox.domain).await?.settings.cases.reopen_days;
    let mut case = Case {
        state: imported.state,
        state_since: updated_at,
        closes_at: (imported.state == State::Solved).then_some(updated_at + i64::from(reopen_days) * DAY_MS),
        is_waiting: imported.state == State::Open,
        queue: conversation.queue.clone(),
        uses_inbox: touchpoint.has_inbox == Some(1),
        external_id,
        ..tracking::new_case(tx, &thread, &conversation).await?
    };
    ownership::set_owner(tx, &mut case, &imported.owner).await?;
    if case.is_waiting && !case.owner.is_empty() {
        ownership::reserve(tx, &mut case, Reservation::Assigned).await?;
    }
    content::write(tx, &mut case, content).await?;
    set_clocks(tx, &mut case, &added).await?;
    tracking::add(tx, &mut case).await?;
    Ok(Stored { id: case.id, number: case.number, is_new: true, added_messages: added.len() })
}

/// Adds the messages that an imported case lacks. Its state and fields stay, since agents may have changed them.
async fn complete(
    tx: &mut Tx,
    id: &CaseId,
    address: &Address,
    messages: &[ImportedMessage],
) -> Result<Stored> {
    let (thread, conversation) = conversation::lock(tx, &id.to_string().into()).await?;
    if thread.details(tx)?.reply_to != address.normal {
        return Err(other_customer());
    }
    let mut case = locking::lock(tx, id).await?;
    let added = add_messages(tx, &thread, &conversation, messages).await?;
    if !added.is_empty() && case.conversation == conversation.id {
        set_clocks(tx, &mut case, &added).await?;
        changes::save(tx, &mut case).await?;
    }
    Ok(Stored { id: case.id, number: case.number, is_new: false, added_messages: added.len() })
}

/// Returns those that were not stored before.
async fn add_messages(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    messages: &[ImportedMessage],
) -> Result<Vec<ImportedMessage>> {
    let mut added = Vec::new();
    for message in messages {
        if add_message(tx, thread, conversation, message).await? {
            added.push(message.clone());
        }
    }
    Ok(added)
}

async fn create_thread(
    tx: &mut Tx,
    mailbox: &TouchpointConfig,
    imported: &ImportedCase,
    address: Address,
) -> Result<Thread> {
    let reply_to = address.normal.clone();
    // An existing contact keeps its name.
    let contact = match contacts::holder(tx, &mailbox.account, &address).await? {
        Some(contact) => contact,
        None => {
            let name =
                Some(imported.customer_name.trim()).filter(|name| !name.is_empty()).unwrap_or(&reply_to);
            let identity = Identity { name: name.to_owned(), addresses: vec![address] };
            contacts::resolve(tx, &mailbox.account, &identity).await?
        }
    };
    let details =
        Details { subject: limits::name("subject", &imported.subject)?, reply_to, ..Details::default() };
    let mut thread = threads::create(tx, &new_id(), &mailbox.touchpoint, &contact, &details).await?;
    opt_outs::bind(tx, mailbox, &mut thread, &details.reply_to).await?;
    Ok(thread)
}

async fn add_message(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    imported: &ImportedMessage,
) -> Result<bool> {
    let is_customers = imported.author == Author::Customer && !imported.is_note;
    let id = imported.message_id.trim().trim_matches(['<', '>']);
    let details = thread.details(tx)?;
    let name = limits::name("name", &imported.name)?;
    let envelope = Envelope {
        id: id.to_owned(),
        subject: details.subject,
        from: if is_customers { details.reply_to.clone() } else { String::new() },
        to: if is_customers { Vec::new() } else { vec![details.reply_to] },
        ..Envelope::default()
    };
    let body = Body {
        text: imported.text.clone(),
        envelope: (!imported.is_note).then_some(envelope),
        ..Body::default()
    };
    let preview = body.preview();
    let draft = Draft {
        kind: if imported.is_note { Kind::Note } else { Kind::Text },
        body,
        sender_id: tx.fingerprint(&imported.identity()),
        ..Draft::default()
    };
    let draft = if is_customers { draft.by(Author::Customer, "") } else { draft.by(Author::Agent, &name) };
    if message::repeated(tx, thread, &draft).await?.is_some() {
        return Ok(false);
    }
    let number = message::insert(tx, thread, conversation, &draft, imported.sent_at).await?;
    if imported.is_note {
        return Ok(true);
    }
    let provider_id = ProviderId::new(tx, &thread.touchpoint, id);
    if !id.is_empty() && !provider_id.is_known(tx).await? {
        provider_id.bind(tx, &thread.id, number).await?;
    }
    let note = |row: &mut Conversation| {
        row.last_text = number;
        let time = if is_customers { &mut row.customer_wrote_at } else { &mut row.replied_at };
        *time = (*time).max(Some(imported.sent_at));
    };
    conversation::note_text(tx, &conversation.id, preview, note).await.map(|()| true)
}

/// Deadlines that have passed before the import show as overdue, but are neither announced nor counted.
async fn set_clocks(tx: &Tx, case: &mut Case, messages: &[ImportedMessage]) -> Result {
    let sla = &mut case.sla.0;
    for message in messages.iter().filter(|message| !message.is_note) {
        let is_customers = message.author == Author::Customer;
        sla.has_reply |= !is_customers;
        sla.awaits_since = is_customers.then(|| sla.awaits_since.unwrap_or(message.sent_at));
    }
    sla.awaits_since.take_if(|_| case.state != State::Open);
    changes::calculate(tx, case).await?;
    let sla = &mut case.sla.0;
    for clock in [&mut sla.reply, &mut sla.resolution] {
        while let Some(alert) = clock.due_alert(tx.now()) {
            clock.alert = alert;
        }
    }
    Ok(())
}
