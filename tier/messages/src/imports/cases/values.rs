//! The values of an imported case: those that are given, fitted to this workspace, and those that it has here.

use super::given::ImportedCase;
use crate::accounts::cluster_config::{self, Kind};
use crate::base::limits::{self, Fields, NAME_MAX, TAG_MAX, TAGS_MAX};
use crate::cases::row::Case;
use crate::cases::state::State;
use crate::cases::{content, ownership, participants, returning};
use crate::conversations::conversation::Conversation;
use crate::conversations::threads::{Details, Thread};
use crate::customers::custom_fields::Entity;
use crate::delivery::email_replies;
use crate::delivery::ingest::size_limits::line;
use crate::imports::{companies, records};
use crate::thread_cache::access as thread_cache;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{DAY_MS, Error, Result, Tx, Wording, Write};
use serde::Serialize;
use std::collections::BTreeSet;

/// What a later import can change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub(super) struct Values {
    pub(super) state: State,
    pub(super) subject: String,
    pub(super) queue: String,
    pub(super) owner: String,
    pub(super) priority: i64,
    pub(super) company: String,
    pub(super) fields: Fields,
    pub(super) tags: BTreeSet<String>,
    pub(super) reply_to: String,
    pub(super) copies: Vec<String>,
}

/// What does not fit.
#[derive(Default)]
pub(super) struct Leftovers {
    pub(super) warnings: Vec<Wording>,
    /// The names and values that the case's history keeps.
    pub(super) lines: Vec<String>,
}

impl Leftovers {
    pub(super) fn add(&mut self, name: &str, value: &str) {
        self.lines.push(format!("{name}: {value}"));
        let (name, value) = (format!("{name:.80}"), format!("{value:.80}"));
        self.warnings.push(wording!(
            "import_value_left_out",
            "the value '{value}' does not fit {name}, and is kept only in the case's history",
            name,
            value
        ));
    }
}

impl Values {
    /// The given values. The empty ones are still to be [filled](Self::fill_from).
    pub(super) async fn fit(
        tx: &Tx,
        mailbox: &TouchpointConfig,
        given: &ImportedCase,
        reply_to: &str,
        leftovers: &mut Leftovers,
    ) -> Result<Self> {
        let (fields, others) =
            records::read_fields(tx, &mailbox.account, Entity::Case, &given.fields).await?;
        others.iter().for_each(|(label, value, _)| leftovers.add(label, value));
        if given.subject.chars().count() > NAME_MAX {
            leftovers.add("subject", &given.subject);
        }
        let company = companies::find(tx, &mailbox.account, &given.company_source_id).await?;
        if company.is_empty() && !given.company_source_id.is_empty() {
            leftovers.warnings.push(companies::missing(&given.company_source_id));
        }
        Ok(Self {
            state: given.state,
            subject: line(&given.subject),
            queue: usable(tx, mailbox, Kind::Queue, &given.queue, given.state, leftovers).await?,
            owner: usable(tx, mailbox, Kind::Agent, &given.owner, given.state, leftovers).await?,
            priority: given.priority.into(),
            company,
            fields,
            tags: fit_tags(&given.tags, leftovers),
            reply_to: reply_to.to_owned(),
            copies: fit_copies(tx, mailbox, reply_to, &given.cc, leftovers).await?,
        })
    }

    /// Those of a locked case, in the conversation that an import has made.
    pub(super) async fn of(
        tx: &Tx,
        case: &Case,
        thread: &Thread,
        conversation: &Conversation,
    ) -> Result<Self> {
        let details = conversation.details(tx, thread)?;
        let content = content::read(tx, case).await?;
        let tags = thread_cache::read_conversation(tx, &conversation.id, |state| state.tags.clone()).await?;
        Ok(Self {
            state: case.state,
            subject: if content.subject.is_empty() { details.subject } else { content.subject },
            queue: case.queue.clone(),
            owner: case.owner.clone(),
            priority: case.priority,
            company: case.company.clone(),
            fields: content.fields,
            tags: tags.into_iter().collect(),
            reply_to: details.reply_to,
            copies: details.copies,
        })
    }

    /// Takes what was left out from the present values. A complete case leaves out only what has a default.
    pub(super) fn fill_from(mut self, present: &Self, is_complete: bool) -> Self {
        let fill = |own: &mut String, other: &String| {
            if own.is_empty() {
                own.clone_from(other);
            }
        };
        fill(&mut self.subject, &present.subject);
        fill(&mut self.queue, &present.queue);
        fill(&mut self.company, &present.company);
        if is_complete {
            return self;
        }
        fill(&mut self.owner, &present.owner);
        Self {
            priority: if self.priority == 0 { present.priority } else { self.priority },
            fields: present.fields.clone().into_iter().chain(self.fields).collect(),
            tags: if self.tags.is_empty() { present.tags.clone() } else { self.tags },
            copies: if self.copies.is_empty() { present.copies.clone() } else { self.copies },
            ..self
        }
    }

    /// Puts them into a case, which the caller saves. `details` are those of its conversation.
    pub(super) async fn set(&self, tx: &Tx, case: &mut Case, details: &Details, state_since: i64) -> Result {
        if case.state != self.state || case.revision == 0 {
            let settings = crate::accounts::domains::get(tx, &case.domain).await?.settings;
            let closes_at = state_since + i64::from(settings.cases.reopen_days) * DAY_MS;
            case.state = self.state;
            case.state_since = state_since;
            case.closes_at = (self.state == State::Solved).then_some(closes_at);
            // Rules must not act on the time that it has spent in this state elsewhere.
            case.time_passed_s = (tx.now() - state_since).max(0) / 1_000;
        }
        case.is_waiting = self.state == State::Open;
        case.priority = self.priority;
        case.queue.clone_from(&self.queue);
        case.company.clone_from(&self.company);
        ownership::set_owner(tx, case, &self.owner).await?;
        if !self.state.is_finished() {
            returning::place_quietly(tx, case).await?;
        }
        let subject = if self.subject == details.subject { String::new() } else { self.subject.clone() };
        content::write(tx, case, content::Content { subject, fields: self.fields.clone() }).await
    }

    /// Stores the tags, without the reporting data that a tag usually adds.
    pub(super) async fn set_tags(&self, tx: &Tx, conversation: &Conversation, former: &Self) -> Result {
        let row = |name| values![conversation = conversation.id, name];
        let removed = former.tags.difference(&self.tags).map(|name| Write::delete("tag", row(name)));
        let added = self.tags.difference(&former.tags).map(|name| Write::insert("tag", row(name)));
        tx.apply_all(removed.chain(added).map(Write::uncached).collect()).await?;
        let tags = self.tags.iter().cloned().collect();
        thread_cache::change_conversation(tx, &conversation.id, |state| state.tags = tags).await
    }
}

/// The id of a queue or an agent, or an empty one if an unsolved case could not be worked on there.
async fn usable(
    tx: &Tx,
    mailbox: &TouchpointConfig,
    kind: Kind,
    id: &str,
    state: State,
    leftovers: &mut Leftovers,
) -> Result<String> {
    if id.is_empty() {
        return Ok(String::new());
    }
    let resource = cluster_config::settings_of(tx, id).await?;
    if resource.domain != mailbox.domain || resource.kind != kind {
        return Err(Error::Unknown(kind.word()));
    }
    if state.is_finished() {
        return Ok(id.to_owned());
    }
    let has_left = match kind {
        Kind::Agent => !ownership::can_work(tx, &mailbox.domain, id).await?,
        _ => resource.deleted,
    };
    if has_left {
        let name = resource.name;
        leftovers.lines.push(format!("{}: {name}", kind.word()));
        leftovers.warnings.push(wording!(
            "import_holder_gone",
            "'{name}' is disabled or deleted, and so does not get the case",
            name
        ));
        return Ok(String::new());
    }
    Ok(id.to_owned())
}

fn fit_tags(given: &[String], leftovers: &mut Leftovers) -> BTreeSet<String> {
    let mut tags = BTreeSet::new();
    for tag in given.iter().map(|tag| line(tag)).filter(|tag| !tag.is_empty()) {
        if limits::length("tag", &tag, TAG_MAX).is_ok() && (tags.len() < TAGS_MAX || tags.contains(&tag)) {
            tags.insert(tag);
        } else {
            leftovers.add("tags", &tag);
        }
    }
    tags
}

async fn fit_copies(
    tx: &Tx,
    mailbox: &TouchpointConfig,
    reply_to: &str,
    given: &[String],
    leftovers: &mut Leftovers,
) -> Result<Vec<String>> {
    for (place, address) in given.iter().enumerate() {
        let is_readable = email_replies::read_recipients(std::slice::from_ref(address)).is_ok();
        if !is_readable || place + 1 >= email_replies::RECIPIENTS_MAX {
            leftovers.add("Cc", address);
        }
    }
    let details = Details { reply_to: reply_to.to_owned(), ..Details::default() };
    participants::without_own(tx, mailbox, &details, given.to_vec()).await
}
