//! Stores an imported case, or brings it up to date.

use super::customer::Customer;
use super::given::{ImportedCase, ImportedMessage};
use super::messages::{self, Prepared};
use super::values::{Leftovers, Values};
use super::{late_messages, work_here};
use crate::accounts::{cluster_config, domains};
use crate::base::limits::{self, TEXT_MAX};
use crate::cases::row::Case;
use crate::cases::state::State;
use crate::cases::{changes, history, locking, tracking};
use crate::content::message::{Draft, Kind};
use crate::conversations::conversation::{self, Conversation, Ending, Origin, Stage};
use crate::conversations::threads::{self, Details, Thread};
use crate::conversations::{customer_change, ratings};
use crate::customers::custom_fields::Entity;
use crate::customers::{contacts, opt_outs};
use crate::imports::outcome::{Imported, Outcome};
use crate::imports::records::{self, Source};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{CaseId, ConversationId, DAY_MS, Db, Error, Result, Tx, new_id};

/// The names of the fingerprints of the values that the last import was given, and of what it has left here.
const GIVEN: &str = "given";
const STORED: &str = "stored";

/// The refusal of a case whose id is another customer's.
#[must_use]
pub fn other_customer() -> Error {
    Error::conflict(wording!("import_other_customer", "a case with this id belongs to another customer"))
}

pub(super) fn first_conversation(case: &CaseId) -> ConversationId {
    case.to_string().into()
}

/// The import of one case, within its transaction.
pub(super) struct Import<'a> {
    mailbox: &'a TouchpointConfig,
    given: &'a ImportedCase,
    customer: Customer,
    values: Values,
    pub(super) leftovers: Leftovers,
}

/// A case that was imported before. It is locked.
pub(super) struct Known {
    case: Case,
    thread: Thread,
    conversation: Conversation,
    present: Values,
    /// Whether nobody has worked on it here.
    is_untouched: bool,
    has_new_customer: bool,
    /// What becomes of its values.
    pub(super) decision: Outcome,
}

impl<'a> Import<'a> {
    /// `None` if the customer was erased here.
    pub(super) async fn begin(
        tx: &Tx,
        mailbox: &'a TouchpointConfig,
        given: &'a ImportedCase,
    ) -> Result<Option<Self>> {
        let Some(customer) = Customer::find(tx, mailbox, given).await? else { return Ok(None) };
        let mut leftovers = Leftovers::default();
        customer.unreadable.iter().for_each(|address| leftovers.add("address", address));
        let values = Values::fit(tx, mailbox, given, &customer.reply_to, &mut leftovers).await?;
        let retention_days = domains::get(tx, &mailbox.domain).await?.settings.retention_days;
        let kept_from = tx.now() - i64::from(retention_days) * DAY_MS;
        if retention_days > 0 && given.state.is_finished() && given.state_since() < kept_from {
            leftovers.warnings.push(wording!(
                "import_beyond_retention",
                "it will soon be deleted, because this workspace keeps conversations for {retention_days} days",
                retention_days
            ));
        }
        Ok(Some(Self { mailbox, given, customer, values, leftovers }))
    }

    fn source(&self) -> Source<'a> {
        Source { scope: &self.mailbox.domain, kind: Entity::Case, id: &self.given.external_id }
    }

    pub(super) async fn find(&mut self, tx: &Tx) -> Result<Option<Known>> {
        let Some(case) = locking::imported(tx, &self.mailbox.domain, &self.given.external_id).await? else {
            return Ok(None);
        };
        let (thread, conversation) = conversation::lock(tx, &first_conversation(&case.id)).await?;
        let case = locking::lock(tx, &case.id).await?;
        let present = Values::of(tx, &case, &thread, &conversation).await?;
        let root = contacts::get(tx, &thread.contact).await?.root;
        let is_same_contact = self.customer.contact.as_ref().is_some_and(|contact| contact.root == root);
        let is_same_address = !present.reply_to.is_empty() && present.reply_to == self.customer.reply_to;
        let has_new_customer = !is_same_contact && !is_same_address && !self.customer.is_anonymous();
        // Only a program that sends whole cases can mean that the other system has changed the customer.
        if has_new_customer && !(self.given.is_complete && conversation.started_at == self.given.created_at) {
            return Err(other_customer());
        }

        let last = self.source().find(tx).await?.filter(|record| record.id == *case.id).unwrap_or_default();
        let is_untouched = match last.last_values.get(STORED) {
            Some(stored) => {
                *stored == work_here::fingerprint(tx, &case, &thread, &conversation, &present).await?
                    && !history::has_routing_change(tx, &thread).await?
            }
            // An earlier release has imported it.
            None => case.revision == 1,
        };
        let has_news = last.last_values.get(GIVEN) != Some(&self.given_fingerprint(tx, &thread)?);
        let differs =
            has_new_customer || self.values.clone().fill_from(&present, self.given.is_complete) != present;
        let decision = match is_untouched {
            _ if !differs || !has_news => Outcome::Unchanged,
            true => Outcome::Updated,
            false => Outcome::Kept,
        };
        if decision == Outcome::Kept {
            self.leftovers.warnings.push(wording!(
                "import_case_kept",
                "the case was changed here, so its state and its other values no longer follow the import"
            ));
        }
        Ok(Some(Known { case, thread, conversation, present, is_untouched, has_new_customer, decision }))
    }

    fn given_fingerprint(&self, db: &Db, thread: &Thread) -> Result<String> {
        let given = serde_json::json!([self.values, self.given.contact, self.given.contact_source_id]);
        Ok(thread.key(db)?.fingerprint(&given.to_string()))
    }

    pub(super) async fn create(&mut self, tx: &mut Tx, prepared: Vec<Prepared<'_>>) -> Result<Imported> {
        let (mailbox, given) = (self.mailbox, self.given);
        let touchpoint = cluster_config::settings_of(tx, &mailbox.touchpoint).await?;
        // The store learns of a new touchpoint a moment after the cluster. Without it, the case would have no queue.
        if touchpoint.id.is_empty() {
            return Err(Error::conflict(wording!(
                "import_mailbox_not_ready",
                "the mailbox is still being set up: try again in a moment"
            )));
        }
        let contact = self.customer.find_or_create(tx, &mailbox.account).await?;
        let own_number = self.own_number(tx).await?;
        let Values { subject, reply_to, copies, .. } = self.values.clone();
        let details = Details { subject, reply_to, copies, ..Details::default() };
        let mut thread = threads::create(tx, &new_id(), &mailbox.touchpoint, &contact.id, &details).await?;
        opt_outs::bind(tx, mailbox, &mut thread, &details.reply_to).await?;
        let (domain, channel) = (&mailbox.domain, mailbox.channel);
        let mut conversation =
            conversation::insert(tx, &mut thread, domain, channel, Origin::Inbound, given.created_at).await?;
        threads::change(tx, &thread.id, |row| row.open = false).await?;

        let mut case = match own_number {
            Some(number) => tracking::numbered_case(tx, &thread, &conversation, number).await?,
            None => tracking::new_case(tx, &thread, &conversation).await?,
        };
        case.uses_inbox = touchpoint.has_inbox == Some(1);
        case.external_id = limits::name("id", &given.external_id)?;
        let queue = touchpoint.queues.first().cloned().unwrap_or_default();
        let defaults = Values { queue, company: case.company.clone(), ..Values::default() };
        let values = self.values.clone().fill_from(&defaults, true);
        values.set(tx, &mut case, &details, given.state_since()).await?;
        follow_case(tx, &mut conversation, &case).await?;

        let (added, _) = self.add_history(tx, &thread, &conversation, prepared).await?;
        set_clocks(tx, &mut case, &added).await?;
        tracking::add(tx, &mut case).await?;
        values.set_tags(tx, &conversation, &defaults).await?;
        let stored = work_here::fingerprint(tx, &case, &thread, &conversation, &values).await?;
        self.remember(tx, &case, &thread, stored).await?;
        Ok(result(&case, Outcome::Created, &added))
    }

    /// The number that the case had, if it is free.
    async fn own_number(&mut self, tx: &Tx) -> Result<Option<i64>> {
        let Some(number) = self.given.number.filter(|number| *number > 0) else { return Ok(None) };
        let account = &self.mailbox.account;
        if tx
            .any("SELECT id FROM support_case WHERE account = $1 AND number = $2", args![account, number])
            .await?
        {
            let warning = format!(
                "another case has the number {number}, so it gets a new one: the search finds it by both"
            );
            self.leftovers.warnings.push(warning.into());
            return Ok(None);
        }
        records::reserve_case_numbers(tx, account, number).await.map(|()| Some(number))
    }

    pub(super) async fn update(
        &mut self,
        tx: &mut Tx,
        known: Known,
        prepared: Vec<Prepared<'_>>,
    ) -> Result<Imported> {
        let Known { mut case, mut thread, mut conversation, mut present, is_untouched, decision, .. } = known;
        if decision == Outcome::Updated {
            if known.has_new_customer {
                let contact = self.customer.find_or_create(tx, &self.mailbox.account).await?;
                customer_change::move_thread(tx, &thread, &contact.id, "").await?;
                (thread, conversation) = conversation::lock(tx, &conversation.id).await?;
                case = locking::lock(tx, &case.id).await?;
            }
            let values = self.values.clone().fill_from(&present, self.given.is_complete);
            let details = Details {
                reply_to: values.reply_to.clone(),
                copies: values.copies.clone(),
                ..thread.details(tx)?
            };
            let encrypted = details.encrypted(&thread.key(tx)?, &thread.id)?;
            thread.details.clone_from(&encrypted);
            threads::change(tx, &thread.id, |row| row.details.clone_from(&encrypted)).await?;
            // New details also make the search read the case's subject and fields again.
            conversation::change(tx, &conversation.id, |row| row.details = encrypted).await?;
            opt_outs::bind(tx, self.mailbox, &mut thread, &details.reply_to).await?;
            values.set(tx, &mut case, &details, self.given.state_since()).await?;
            follow_case(tx, &mut conversation, &case).await?;
            values.set_tags(tx, &conversation, &present).await?;
            present = values;
        }
        let has_late_message = !is_untouched && prepared.iter().any(|message| message.given.is_customers());
        let mut opened = None;
        if has_late_message {
            opened = late_messages::open_case(tx, &mut thread, &conversation, self.given, &prepared).await?;
            self.leftovers.warnings.push(late_messages::warning(opened.as_ref()));
        }
        let receiving = opened.as_ref().map_or(&conversation, |opened| &opened.conversation);
        let (added, has_new_events) = self.add_history(tx, &thread, receiving, prepared).await?;
        let needs_clocks = opened.is_none() && case.conversation == conversation.id;
        if needs_clocks && (decision == Outcome::Updated || !added.is_empty()) {
            set_clocks(tx, &mut case, &added).await?;
            changes::refresh(tx, &mut case).await?;
        }
        if !added.is_empty() || decision != Outcome::Unchanged {
            let stored = match is_untouched {
                true => work_here::fingerprint(tx, &case, &thread, &conversation, &present).await?,
                false => String::new(),
            };
            self.remember(tx, &case, &thread, stored).await?;
        }
        let decision = match decision {
            Outcome::Unchanged if has_late_message => Outcome::Kept,
            Outcome::Unchanged if has_new_events => Outcome::Updated,
            other => other,
        };
        Ok(result(&case, decision, &added))
    }

    /// Adds the messages, the rating and the values that do not fit. Returns the new messages, and whether one of the
    /// others is new.
    async fn add_history<'m>(
        &mut self,
        tx: &mut Tx,
        thread: &Thread,
        conversation: &Conversation,
        prepared: Vec<Prepared<'m>>,
    ) -> Result<(Vec<&'m ImportedMessage>, bool)> {
        let added = messages::add(tx, thread, conversation, prepared).await?;
        let last_text = conversation::change(tx, &conversation.id, |row| row.last_text).await?;
        for id in &self.given.message_ids {
            messages::bind(tx, thread, id, last_text).await?;
        }
        let mut events = Vec::new();
        match &self.given.rating {
            Some(rating) if ratings::SCORES.contains(&rating.score) => {
                let mut event =
                    Draft::event(Kind::Event, "rated", "", &format!("{:.TEXT_MAX$}", rating.comment));
                event.body.rating = Some(rating.score);
                events.push(event);
            }
            Some(rating) => {
                self.leftovers.add("rating", format!("{} {}", rating.score, rating.comment).trim())
            }
            None => {}
        }
        if !self.leftovers.lines.is_empty() {
            let text = format!("{:.TEXT_MAX$}", self.leftovers.lines.join("; "));
            events.push(Draft::event(Kind::Event, "import_leftovers", "", &text));
        }
        let mut has_new_events = false;
        for event in events {
            has_new_events |=
                messages::add_event(tx, thread, conversation, event, self.given.state_since()).await?;
        }
        Ok((added, has_new_events))
    }

    async fn remember(&self, tx: &Tx, case: &Case, thread: &Thread, stored: String) -> Result {
        let last_values =
            [(GIVEN.to_owned(), self.given_fingerprint(tx, thread)?), (STORED.to_owned(), stored)];
        self.source().save(tx, &case.id, last_values.into()).await
    }
}

/// Ends the conversation at the time of its case's state, with its queue and its owner.
async fn follow_case(tx: &mut Tx, conversation: &mut Conversation, case: &Case) -> Result {
    conversation.queue.clone_from(&case.queue);
    conversation.agent.clone_from(&case.owner);
    conversation.priority = case.priority;
    conversation.stage = Stage::Ended;
    conversation.ending = Ending::Imported;
    conversation.ended_at = Some(case.state_since);
    conversation.save(tx).await
}

/// `decision` is what becomes of the case's values.
pub(super) fn result(case: &Case, decision: Outcome, added: &[&ImportedMessage]) -> Imported {
    Imported {
        id: case.id.to_string(),
        number: case.number,
        outcome: if decision == Outcome::Unchanged && !added.is_empty() {
            Outcome::Updated
        } else {
            decision
        },
        has_new_values: matches!(decision, Outcome::Created | Outcome::Updated),
        new_message_ids: added.iter().map(|message| message.external_id.clone()).collect(),
        warnings: Vec::new(),
    }
}

/// Deadlines that have passed before the import show as overdue, but are neither announced nor counted.
async fn set_clocks(tx: &Tx, case: &mut Case, messages: &[&ImportedMessage]) -> Result {
    let sla = &mut case.sla.0;
    for message in messages.iter().filter(|message| !message.is_note) {
        sla.has_reply |= !message.is_customers();
        sla.awaits_since = message.is_customers().then(|| sla.awaits_since.unwrap_or(message.sent_at));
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
