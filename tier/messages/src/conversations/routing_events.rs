//! Applies the cluster's routing events to conversations, segments and threads.

use crate::accounts::agent_statuses;
use crate::accounts::cluster_config;
use crate::accounts::domains::Domain;
use crate::automations::trigger_event::Event;
use crate::automations::triggers;
use crate::base::signals::Topic;
use crate::cases::state::State;
use crate::cases::{check, removal, tracking};
use crate::content::message::{self, Author, Draft, Kind};
use crate::conversations::activity;
use crate::conversations::conversation::{self, Conversation, Ending, Origin, Stage};
use crate::conversations::notices::{self, Reason};
use crate::conversations::threads::{self, Details, Thread};
use crate::conversations::{customer_change, endings, lifecycle, ratings};
use crate::customers::address::Address;
use crate::customers::contacts::{self, Identity};
use crate::delivery::outbox::{self, Task};
use crate::lists::word_index;
use crate::maintenance::restore;
use crate::reporting::facts::legs::{self, Cause};
use crate::reporting::facts::offers::{self, Offer};
use crate::reporting::facts::{closed_hours, presence, traffic};
use crate::reporting::requirements::CriteriaStep;
use crate::self_service::runs::{self, RunEvent};
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::thread_cache::state::ConversationState;
use crate::touchpoints::touchpoint_configs;
use crate::voice::call_record::{self, Outcome};
use crate::voice::calls;
use crate::{ConversationId, Db, Result, Tx, new_id};
use channels::{Channel, Connector};

/// A start that takes this long was held up by an outage.
const OUTAGE_MS: i64 = 5_000;

/// A conversation that the cluster has taken in.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct Arrival {
    /// The cluster's id.
    pub routing: String,
    /// The store's id, if the conversation started here.
    pub reference: ConversationId,
    /// The `customer` of its `Start`.
    pub customer: String,
    pub touchpoint: String,
    pub channel: Channel,
    pub priority: i64,
    /// Its transfers so far.
    pub hop: i64,
    /// The cluster's id of the conversation that it continues; optional.
    pub continues: String,
}

/// The end of a conversation.
#[derive(Debug, Clone, Default)]
pub struct End {
    /// Its kind.
    pub ending: Ending,
    /// The agent's disposition.
    pub disposition: String,
    /// The reason for closing or refusing it.
    pub reason: String,
    /// Notes from a third-party desk.
    pub notes: String,
}

/// The start of the reason with which the tier closes a conversation whose case has left the state open.
const CASE_REASON: &str = "case ";

impl End {
    /// The reason for closing a conversation because its case has entered a state.
    #[must_use]
    pub fn reason_for(state: State) -> String {
        format!("{CASE_REASON}{}", state.word())
    }

    /// Turns such a reason into the ending. The thread shows the case's own event instead of the reason.
    fn apply_case_state(&mut self) {
        let Some(state) = self.reason.strip_prefix(CASE_REASON).and_then(State::from_word) else { return };
        self.reason.clear();
        self.ending = match state {
            State::Pending => Ending::Pending,
            State::OnHold => Ending::OnHold,
            State::Open | State::Solved | State::Closed => self.ending,
        };
    }
}

/// The place where a conversation waits.
#[derive(Debug, Clone, Default)]
pub struct Wait {
    /// [`Stage::Queued`] or [`Stage::Inbox`].
    pub stage: Stage,
    /// The queues; none for a dedicated agent.
    pub queues: Vec<String>,
    /// The cause, if it waits again.
    pub cause: Cause,
}

/// A decision about a conversation.
#[derive(Debug, Clone)]
pub enum Change {
    /// It waits.
    Waiting(Wait),
    /// It came from these queues, and waits no longer.
    CameFrom(Vec<String>),
    /// It rings at an agent.
    Offered(Offer),
    /// This agent owns it.
    Assigned(String),
    /// It left its owner.
    Released,
    /// It continues in another domain, whose events take over.
    Moved,
    /// An event for staff, with the id of the queue, agent or touchpoint that it names.
    Event(&'static str, String),
    /// A transfer to the queue, agent or touchpoint with this id starts. Staff see it as this event.
    Transfer(&'static str, String),
    /// It has this priority.
    Priority(i64),
    /// It looks for an agent by these steps.
    Criteria(Vec<CriteriaStep>),
    /// The contact with the customer is over.
    ContactEnded,
    /// It is in wrap-up until this time.
    Wrapping(i64),
    /// It has ended.
    Ended(End),
}

/// Applies a decision to the live conversation with an id of the cluster, if there is one.
pub async fn follow(tx: &mut Tx, routing: &str, change: Change, at: i64) -> Result {
    let Some((thread, conversation)) = conversation::lock_routed(tx, routing).await? else { return Ok(()) };
    apply_change(Locked { tx, thread, conversation, at }, change).await
}

/// Locks the threads of a batch of events ahead of them: by the cluster's ids, and by the references of arrivals.
pub async fn lock_ahead(tx: &Tx, routings: &[&str], references: &[ConversationId]) -> Result {
    let routings = routings.iter().copied().map(Key::Routing);
    let keys: Vec<Key<'_>> = routings.chain(references.iter().map(Key::Conversation)).collect();
    thread_cache::lock_cached(tx, &keys).await
}

/// The conversations that the cluster should have in a domain.
pub async fn all_live(db: &Db, domain: &str) -> Result<Vec<Conversation>> {
    let columns = activity::conversation_columns();
    db.all(
        &format!(
            "SELECT {columns} FROM conversation c WHERE domain = $1 AND ended_at IS NULL AND routing <> ''"
        ),
        args![domain],
    )
    .await
}

/// Binds an arrival to its conversation, or records it as external. Returns the store's id; `None` if the conversation
/// has moved on already, since each domain's events are followed at their own pace.
#[store::boxed_future]
pub async fn arrive(
    tx: &mut Tx,
    domain: &Domain,
    arrival: &Arrival,
    at: i64,
) -> Result<Option<ConversationId>> {
    let own = match conversation::find(tx, &arrival.reference).await? {
        Some(own) if customer_change::is_customer(tx, &own, &arrival.customer).await? => {
            Some(conversation::lock(tx, &own.id).await?)
        }
        _ => None,
    };
    let is_next = |own: &Conversation| {
        matches!(own.stage, Stage::Starting | Stage::Flow)
            || own.stage != Stage::Ended && own.hop < arrival.hop
    };
    let (mut thread, mut conversation) = match own {
        Some(own) if is_next(&own.1) => own,
        Some((_, own)) if own.domain != domain.id && own.hop > arrival.hop => return Ok(None),
        // Also an enquiry, which has the reference of the conversation that it is about.
        _ => external(tx, domain, arrival, at).await?,
    };
    // A start stays queued until now: the cluster could be restored to a time before it.
    outbox::end_start(tx, &conversation).await?;
    if has_left_in_outage(&thread, &conversation, tx.now()) {
        outbox::withdraw(tx, &conversation, &Task::Leave).await?;
        message::append(tx, &thread, &conversation, Draft::event(Kind::Event, "delayed", "", "")).await?;
    }
    // A flow has handed it over, or it was started again.
    let is_unanswered = conversation.origin == Origin::Inbound && conversation.agent.is_empty();
    if is_unanswered && conversation.is_written() && thread.is_open_for(&conversation.id) {
        conversation::await_answer(tx, &conversation.id, at).await?;
        if conversation.has_run {
            tracking::await_reply(tx, &conversation).await?;
        }
    }
    note_move(tx, &mut conversation, domain, arrival, at).await?;
    conversation.hop = arrival.hop;
    conversation.wake(tx);
    thread.wake(tx);
    legs::end(tx, &conversation.id, Cause::Transferred.word(), "", at).await?;
    conversation.domain.clone_from(&domain.id);
    conversation.routing.clone_from(&arrival.routing);
    conversation.stage = Stage::Queued;
    conversation.priority = arrival.priority;
    conversation.criteria.0.clear();
    conversation.owner.clear();
    conversation.save(tx).await?;
    runs::note(tx, &mut thread, &mut conversation, RunEvent::Arrived).await?;
    Ok(Some(conversation.id))
}

/// A move is a transfer in both domains: here in the one that it leaves, and at its first wait in the other.
async fn note_move(
    tx: &mut Tx,
    conversation: &mut Conversation,
    domain: &Domain,
    arrival: &Arrival,
    at: i64,
) -> Result {
    if conversation.domain != domain.id {
        triggers::fire(tx, conversation, Event::Transferred, at).await?;
    }
    if arrival.hop > conversation.hop {
        conversation.transfer_to.clone_from(&domain.id);
    }
    Ok(())
}

/// Such a customer could not have been answered, so the messages still go to an agent.
fn has_left_in_outage(thread: &Thread, conversation: &Conversation, now: i64) -> bool {
    conversation.stage == Stage::Starting
        && !thread.is_open_for(&conversation.id)
        && conversation.last_text > 0
        && now - conversation.started_at >= OUTAGE_MS
}

async fn external(
    tx: &mut Tx,
    domain: &Domain,
    arrival: &Arrival,
    at: i64,
) -> Result<(Thread, Conversation)> {
    let known = tx
        .one("SELECT id FROM contact WHERE id = $1 AND account = $2", args![arrival.customer, domain.account])
        .await?;
    let is_lost = restore::has_lost(tx, &arrival.touchpoint, &arrival.reference, at).await?;
    let address = Address::guess(&arrival.customer, &domain.settings.country);
    let mut identity = Identity::default();
    identity.addresses.extend(address.filter(|_| known.is_none() && !is_lost));
    let contact = match known {
        Some(contact) => contact,
        None => {
            // The address is the name of a new contact alone.
            if let Some(address) = identity.addresses.first()
                && contacts::holder(tx, &domain.account, address).await?.is_none()
            {
                identity.name.clone_from(&address.typed);
            }
            contacts::resolve(tx, &domain.account, &identity).await?
        }
    };
    let mut thread =
        threads::create(tx, &new_id(), &arrival.touchpoint, &contact, &Details::default()).await?;
    let mut conversation =
        conversation::insert(tx, &mut thread, &domain.id, arrival.channel, Origin::External, at).await?;
    conversation.priority = arrival.priority;
    conversation.is_enquiry = is_enquiry(tx, arrival).await?;
    conversation::change(tx, &conversation.id, |row| row.is_enquiry = conversation.is_enquiry).await?;
    if is_lost {
        tracking::begin_closed(tx, &thread, &conversation).await?;
    } else {
        tracking::begin(tx, &thread, &mut conversation, None, None).await?;
    }
    contacts::note_address(tx, &thread.id, &domain.account, &identity).await?;
    if is_lost {
        restore::end_lost(tx, &conversation.id).await?;
    } else if arrival.hop == 0 {
        triggers::fire(tx, &conversation, Event::Started, at).await?;
    }
    Ok((thread, conversation))
}

/// An enquiry continues a conversation of its touchpoint while an agent still has that. True if this is one.
async fn is_enquiry(db: &Db, arrival: &Arrival) -> Result<bool> {
    let sql = "SELECT id FROM conversation
        WHERE routing = $1 AND routing <> '' AND stage <> 'ended' AND touchpoint = $2 AND stage = 'assigned'";
    Ok(!arrival.continues.is_empty() && db.any(sql, args![arrival.continues, arrival.touchpoint]).await?)
}

/// Applies a decision of the time `at` to the conversation with the store's `id`.
pub async fn apply(tx: &mut Tx, id: &ConversationId, change: Change, at: i64) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    apply_change(Locked { tx, thread, conversation, at }, change).await
}

async fn apply_change(mut locked: Locked<'_>, change: Change) -> Result {
    locked.conversation.wake(locked.tx);
    locked.thread.wake(locked.tx);
    match &change {
        Change::Assigned(_) | Change::Moved => locked.notify_run(RunEvent::Taken).await?,
        Change::Ended(end) if !locked.is_taken_back(end) => locked.notify_run(RunEvent::Left).await?,
        _ => {}
    }
    let former_priority = locked.conversation.priority;
    let concerns_case = matches!(
        change,
        Change::Waiting(_)
            | Change::Offered(_)
            | Change::Assigned(_)
            | Change::Priority(_)
            | Change::Ended(_)
    );
    match change {
        Change::Waiting(wait) => locked.wait(wait).await?,
        Change::CameFrom(queues) => locked.enter(Stage::Queued, queues).await.map(drop)?,
        Change::Offered(offer) => locked.offer(offer).await?,
        Change::Assigned(agent) => locked.assign(agent).await?,
        Change::Moved if locked.conversation.origin == Origin::External => {
            locked.fire(Event::Transferred).await?;
            locked.end(End { ending: Ending::Moved, ..End::default() }).await?
        }
        Change::Released | Change::Moved => locked.release().await?,
        Change::Event(event, about) => locked.add_event(Kind::Event, event, &about, "").await?,
        Change::Transfer(event, target) => {
            locked.add_event(Kind::Event, event, &target, "").await?;
            locked.conversation.transfer_to = target;
        }
        Change::Priority(priority) => {
            locked.conversation.priority = priority;
            // A supervisor or a queue has overruled an action.
            locked.conversation.given_priority.take_if(|given| *given != priority);
        }
        Change::Criteria(steps) => locked.conversation.criteria.0 = steps,
        Change::ContactEnded => {
            legs::end_contact(locked.tx, &locked.conversation.id, locked.at).await?;
            locked.end_contact(EndReason::Served).await?;
        }
        Change::Wrapping(until) => {
            locked.conversation.stage = Stage::Wrapping;
            locked.conversation.wrap_up_until = Some(until);
        }
        Change::Ended(end) if locked.is_taken_back(&end) => locked.take_back().await?,
        Change::Ended(end) => locked.end(end).await?,
    }
    locked.conversation.save(locked.tx).await?;
    if concerns_case && locked.thread.is_open_for(&locked.conversation.id) {
        tracking::follow(locked.tx, &locked.conversation, former_priority).await?;
    }
    Ok(())
}

/// The way in which the contact with a customer ends.
enum EndReason<'a> {
    /// In the ordinary way, which may be rated.
    Served,
    Closed(&'a Reason<'a>),
    Refused,
    Lost,
}

impl EndReason<'_> {
    /// The outcome that it gives a call, however far that has come.
    fn call_outcome(&self) -> Option<Outcome> {
        match self {
            Self::Refused => Some(Outcome::Refused),
            Self::Lost => Some(Outcome::Interrupted),
            Self::Served | Self::Closed(_) => None,
        }
    }
}

/// A conversation under its thread's lock, at the time of a decision.
struct Locked<'a> {
    tx: &'a mut Tx,
    thread: Thread,
    conversation: Conversation,
    at: i64,
}

impl Locked<'_> {
    async fn add_event(&mut self, kind: Kind, event: &str, about: &str, text: &str) -> Result {
        // A caller gets no notices, nor does a customer who has left.
        let is_read = !self.conversation.is_call && self.thread.is_open_for(&self.conversation.id);
        let kind = if is_read { kind } else { Kind::Event };
        let mut draft = Draft::event(kind, event, &cluster_config::name(self.tx, about).await?, text);
        if event == "joined" {
            about.clone_into(&mut draft.body.agent);
            let case = thread_cache::case_in_hand(self.tx, &self.conversation.case_id);
            draft.body.is_same_owner =
                case.is_some_and(|case| case.conversation_count > 1 && case.owner == about);
        }
        message::append(self.tx, &self.thread, &self.conversation, draft).await.map(drop)
    }

    async fn fire(&mut self, event: Event) -> Result {
        triggers::fire(self.tx, &self.conversation, event, self.at).await
    }

    /// Ends a transfer under way. It counts if the conversation has reached its target, and not a fallback.
    async fn end_transfer(&mut self) -> Result {
        let target = std::mem::take(&mut self.conversation.transfer_to);
        let Conversation { domain, owner, queues, .. } = &self.conversation;
        if !target.is_empty() && (target == *domain || target == *owner || queues.contains(&target)) {
            self.fire(Event::Transferred).await?;
        }
        Ok(())
    }

    async fn notify_run(&mut self, moment: RunEvent) -> Result {
        runs::note(self.tx, &mut self.thread, &mut self.conversation, moment).await
    }

    /// Whether the cluster has closed it for its flow, which continues.
    fn is_taken_back(&self, end: &End) -> bool {
        self.conversation.has_run
            && end.reason == runs::TAKE_BACK_REASON
            && self.thread.is_open_for(&self.conversation.id)
    }

    async fn take_back(&mut self) -> Result {
        legs::end(self.tx, &self.conversation.id, Cause::Overflow.word(), "", self.at).await?;
        let conversation = &mut self.conversation;
        conversation.routing.clear();
        conversation.queue.clear();
        conversation.queues.0.clear();
        runs::take_back(self.tx, &mut self.thread, conversation).await
    }

    async fn wait(&mut self, Wait { stage, queues, cause }: Wait) -> Result {
        if stage == Stage::Inbox {
            notices::enter_inbox(self.tx, &self.thread, &self.conversation).await?;
        }
        let begins = self.enter(stage, queues).await?;
        self.end_transfer().await?;
        if let Some(given) =
            self.conversation.given_priority.filter(|given| *given != self.conversation.priority)
        {
            outbox::push(self.tx, &self.conversation, Task::Prioritise(given)).await?;
        }
        if begins && cause != Cause::Transferred {
            legs::explain(self.tx, &self.conversation.id, cause).await?;
        }
        let Conversation { id, domain, queues, touchpoint, has_run, agent, .. } = &self.conversation;
        // A flow sends its own message for the first wait.
        let is_told = *has_run
            && agent.is_empty()
            && runs::chosen_route(self.tx, id).await?.is_some_and(|start| start.assignment.is_some());
        let expects_answer =
            begins && !is_told && self.conversation.is_written() && self.thread.is_open_for(id);
        if expects_answer
            && !touchpoint_configs::connector(self.tx, touchpoint).await?.is_some_and(Connector::has_provider)
            && !agent_statuses::are_served(self.tx, domain, queues, stage == Stage::Queued).await?
        {
            self.add_event(Kind::Notice, "away", "", "").await?;
        }
        Ok(())
    }

    /// True if a segment starts.
    async fn enter(&mut self, stage: Stage, queues: Vec<String>) -> Result<bool> {
        let moved = !self.conversation.queue.is_empty() && !queues.contains(&self.conversation.queue);
        if moved || !self.conversation.owner.is_empty() {
            self.release().await?;
        }
        let conversation = &mut self.conversation;
        conversation.queue = queues.first().cloned().unwrap_or_default();
        conversation.stage = stage;
        conversation.queues.0 = queues;
        legs::begin(self.tx, conversation, &conversation.queue, self.at).await
    }

    async fn offer(&mut self, offer: Offer) -> Result {
        self.tx.wake(Topic::Work(&offer.agent));
        offers::begin(self.tx, &self.conversation, &offer, self.at).await?;
        if self.conversation.is_call {
            calls::note_offer(self.tx, &self.conversation, &offer.id).await?;
        }
        if !self.conversation.owner.is_empty() {
            return Ok(());
        }
        self.conversation.stage = Stage::Offered;
        if let Some(queue) = offer.queue {
            self.conversation.queue = queue;
        }
        legs::offer(self.tx, &self.conversation, self.at).await
    }

    async fn assign(&mut self, agent: String) -> Result {
        if self.conversation.queue.is_empty() && self.conversation.origin == Origin::Outbound {
            let touchpoint = cluster_config::settings_of(self.tx, &self.conversation.touchpoint).await?;
            self.conversation.queue = touchpoint.queues.first().cloned().unwrap_or_default();
        }
        // A direct transfer and an outbound conversation wait in no queue, and count in none.
        legs::begin(self.tx, &self.conversation, "", self.at).await?;
        legs::answer(self.tx, &self.conversation, &agent, self.at).await?;
        self.add_event(Kind::Notice, "joined", &agent, "").await?;
        self.conversation.stage = Stage::Assigned;
        self.conversation.owner.clone_from(&agent);
        self.conversation.agent = agent;
        self.notify_call().await?;
        self.end_transfer().await?;
        self.fire(Event::Assigned).await
    }

    /// Notifies a call of its new owner, or that it has none.
    async fn notify_call(&mut self) -> Result {
        if self.conversation.is_call { calls::note_owner(self.tx, &self.conversation).await } else { Ok(()) }
    }

    async fn release(&mut self) -> Result {
        self.conversation.owner.clear();
        self.notify_call().await?;
        self.conversation.stage = Stage::Transferring;
        // The cluster takes a transferred conversation's wrap-up from its first queue.
        if let Some(first) = self.conversation.queues.first() {
            self.conversation.queue = first.clone();
        }
        conversation::change(self.tx, &self.conversation.id, Conversation::end_rest).await?;
        legs::end(self.tx, &self.conversation.id, Cause::Transferred.word(), "", self.at).await
    }

    /// The customer's messages from this time on were stored after the cluster had ended the conversation. They move to
    /// a new one. The time is by the leader's clock, which may be behind: so the first message stays, and all that have
    /// a reply.
    async fn end_contact(&mut self, end_reason: EndReason<'_>) -> Result {
        let late = if matches!(end_reason, EndReason::Refused) { i64::MAX } else { self.at };
        let Self { tx, thread, conversation, .. } = self;
        if !thread.is_open_for(&conversation.id) {
            return Ok(());
        }
        if let Some(outcome) = end_reason.call_outcome().filter(|_| conversation.is_call) {
            call_record::conclude(tx, &conversation.id, call_record::End::by_system(outcome, self.at))
                .await?;
        }
        match end_reason {
            EndReason::Closed(reason) => notices::close(tx, thread, conversation, reason).await?,
            EndReason::Refused => endings::interrupt(tx, thread, conversation, "refused").await?,
            EndReason::Lost => endings::interrupt(tx, thread, conversation, "ended").await?,
            EndReason::Served => endings::end_contact(tx, thread, conversation, "ended").await?,
        }
        let missed =
            "thread = $1 AND conversation = $2 AND author = 'customer' AND kind = 'text' AND sent_at >= $3
            AND number > (
                SELECT COALESCE(MAX(number) FILTER (WHERE author = 'agent' AND kind = 'text'), MIN(number))
                FROM message WHERE thread = $1 AND conversation = $2
            )";
        let has_late_text = |state: &ConversationState| state.totals.last_customer_text_at >= Some(late);
        let mut numbers: Vec<i64> = Vec::new();
        if thread_cache::read_conversation(tx, &conversation.id, has_late_text).await? {
            let sql = format!("SELECT number FROM message WHERE {missed} ORDER BY number");
            numbers = tx.all(&sql, args![thread.id, conversation.id, late]).await?;
        }
        if let Some(last) = numbers.last()
            && let Some(config) = touchpoint_configs::get(tx, &thread.touchpoint).await?
        {
            let next = lifecycle::begin_again(tx, &config, thread).await?;
            tracking::await_reply(tx, &next).await?;
            tx.run(
                &format!("UPDATE message SET conversation = $4 WHERE {missed}"),
                args![thread.id, conversation.id, late, next.id],
            )
            .await?;
            word_index::renew(tx, &conversation.id).await?;
            traffic::follow_move(tx, conversation, &next, &numbers).await?;
            tx.run("UPDATE conversation SET last_text = $2 WHERE id = $1", args![next.id, last]).await?;
        } else if matches!(end_reason, EndReason::Served) {
            let former = crate::maintenance::rerouting::enter_ending(tx, &conversation.id).await?;
            ratings::ask(tx, thread, conversation).await?;
            tx.set_replay(former);
        }
        Ok(())
    }

    /// The outcome of the last segment.
    async fn outcome(&mut self, ending: Ending) -> Result<&'static str> {
        if !self.conversation.is_call {
            return Ok(ending.word());
        }
        let own = call_record::get(self.tx, &self.conversation.id).await?.outcome;
        Ok(if own.is_reported() { own.word() } else { ending.word() })
    }

    async fn end(&mut self, mut end: End) -> Result {
        // The agent may have chosen one before the end.
        if end.disposition.is_empty() {
            end.disposition.clone_from(&self.conversation.disposition);
        }
        end.apply_case_state();
        let reason = Reason::of(&end.reason);
        let end_reason = match end.ending {
            Ending::Completed | Ending::Abandoned => EndReason::Served,
            Ending::Closed => EndReason::Closed(&reason),
            Ending::Refused => EndReason::Refused,
            Ending::Expired if self.conversation.is_call => EndReason::Closed(&reason),
            _ => EndReason::Lost,
        };
        self.end_contact(end_reason).await?;
        if !end.notes.is_empty() {
            let name = cluster_config::name(self.tx, &self.conversation.agent).await?;
            let note = Draft::event(Kind::Note, "", "", &end.notes).by(Author::Agent, &name);
            message::append(self.tx, &self.thread, &self.conversation, note).await?;
        }
        if !reason.for_staff.is_empty() {
            self.add_event(Kind::Event, "closed", "", reason.for_staff).await?;
        }
        // One that was refused, or ended during a transfer, has no open segment to hold its ending.
        if end.ending != Ending::Moved {
            legs::begin(self.tx, &self.conversation, "", self.at).await?;
        }
        let outcome = self.outcome(end.ending).await?;
        legs::end(self.tx, &self.conversation.id, outcome, &end.disposition, self.at).await?;
        if !matches!(end.ending, Ending::Moved | Ending::Pending | Ending::OnHold) {
            legs::resolve(self.tx, &self.conversation, self.at).await?;
        }
        let conversation = &mut self.conversation;
        conversation.owner.clear();
        conversation.stage = Stage::Ended;
        conversation.ended_at = Some(self.at);
        conversation.ending = end.ending;
        conversation.disposition = end.disposition;
        removal::forget_if_spam(self.tx, &self.conversation).await?;
        self.fire(Event::Ended).await
    }
}

/// Ends a conversation that the cluster no longer knows. If its customer awaits a reply, a new one continues it.
pub async fn lose(tx: &mut Tx, id: &ConversationId, at: i64) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let sql = "SELECT number FROM message WHERE thread = $1 AND number = $2 AND author = 'agent'";
    let awaits = thread.is_open_for(id)
        && conversation.is_written()
        && !tx.any(sql, args![thread.id, conversation.last_text]).await?;
    apply(tx, id, Change::Ended(End { ending: Ending::Unknown, ..End::default() }), at).await?;
    let mut thread = threads::lock(tx, &thread.id).await?;
    if awaits
        && !thread.open
        && let Some(config) = touchpoint_configs::get(tx, &thread.touchpoint).await?
    {
        // The rules have seen this request start before.
        tx.set_cause_time(conversation.started_at);
        lifecycle::begin_again(tx, &config, &mut thread).await?;
        tx.set_replay(None);
    }
    Ok(())
}

/// The live conversations of a touchpoint whose messages or calls the tier carries.
pub async fn carried_at(db: &Db, domain: &str, touchpoint: &str) -> Result<Vec<ConversationId>> {
    let sql = "SELECT id FROM conversation
        WHERE domain = $1 AND ended_at IS NULL AND touchpoint = $2 AND origin <> 'external'";
    db.all(sql, args![domain, touchpoint]).await
}

/// Takes in the deletion of a queue, agent or touchpoint. A touchpoint's conversations end: no reply would arrive.
pub async fn delete_resource(tx: &mut Tx, domain: &str, id: &str, at: i64) -> Result {
    presence::end(tx, domain, id, at);
    closed_hours::set_open(tx, domain, id, true, at).await?;
    for carried in carried_at(tx, domain, id).await? {
        let (mut thread, conversation) = conversation::lock(tx, &carried).await?;
        if thread.is_open_for(&conversation.id) {
            let cause = Draft::event(Kind::Event, "touchpoint_deleted", "", "");
            message::append(tx, &thread, &conversation, cause).await?;
            lifecycle::abandon(tx, &mut thread, conversation, "ended").await?;
        }
    }
    check::request(tx, domain).await?;
    cluster_config::delete(tx, domain, id).await
}
