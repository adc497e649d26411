//! Keeps a case in step with its conversations. All threads here are locked.
//!
//! A chat that is solved at once writes its case three times: at its start, its assignment and its end. Its queue is
//! predicted at the start, and messages write the case only if an SLA policy times them.

use crate::accounts::{cluster_config, domains};
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::automations::triggers;
use crate::base::ids::CaseId;
use crate::base::number_blocks::{self, Counter};
use crate::cases::metrics::{self, CaseEvent};
use crate::cases::row::{Case, Failure, Reservation};
use crate::cases::state::State;
use crate::cases::{changes, links, locking, notices, ownership, quoted_numbers};
use crate::conversations::conversation::{self, Conversation, Origin, Stage};
use crate::conversations::tags;
use crate::conversations::threads::Thread;
use crate::customers::{companies, contacts};
use crate::delivery::routing_start::Start;
use crate::thread_cache::access as thread_cache;
use crate::thread_cache::state::ConversationState;
use crate::voice::call_record::{self, Outcome};
use crate::{Result, Tx};

/// The case of a thread's last conversation, if a new one may continue it.
pub(crate) async fn continued(tx: &Tx, former: Option<&Conversation>) -> Result<Option<Case>> {
    let Some(former) = former else { return Ok(None) };
    Ok(locking::lock_of(tx, former).await?.filter(|case| case.can_continue(tx.now())))
}

/// The case whose number a text quotes, if that is a case of the same customer. A number alone opens nothing.
pub(crate) async fn quoted(tx: &Tx, thread: &Thread, domain: &str, text: &str) -> Result<Option<Case>> {
    let numbers = quoted_numbers::find(text);
    if numbers.is_empty() || contacts::is_new(tx, &thread.contact) {
        return Ok(None);
    }
    let customer = contacts::get(tx, &thread.contact).await?;
    for number in numbers {
        for case in locking::meant_by(tx, &customer.account, domain, number).await? {
            if case.can_continue(tx.now()) && contacts::get(tx, &case.contact).await?.root == customer.root {
                tx.require_locks("a quoted case")?;
                return Ok(
                    Some(locking::lock(tx, &case.id).await?).filter(|case| case.can_continue(tx.now()))
                );
            }
        }
    }
    Ok(None)
}

/// A case for a new conversation. It is not stored yet.
pub(crate) async fn new_case(tx: &Tx, thread: &Thread, conversation: &Conversation) -> Result<Case> {
    let account = domains::get(tx, &conversation.domain).await?.account;
    numbered_case(tx, thread, conversation, number_blocks::next(tx, Counter::Cases, &account).await?).await
}

/// The same with a number that is free.
pub(crate) async fn numbered_case(
    tx: &Tx,
    thread: &Thread,
    conversation: &Conversation,
    number: i64,
) -> Result<Case> {
    let account = domains::get(tx, &conversation.domain).await?.account;
    let mut case = Case {
        id: CaseId::from(conversation.id.to_string()),
        number,
        company: company_of(tx, &account, thread).await?,
        contact: conversation.contact.clone(),
        created_at: conversation.started_at,
        state_since: conversation.started_at,
        priority: conversation.priority,
        conversation_count: 1,
        account,
        ..Case::default()
    };
    case.point_at(conversation);
    Ok(case)
}

/// The company of a thread's customer: that of its contact, or else that of its e-mail domain.
async fn company_of(tx: &Tx, account: &str, thread: &Thread) -> Result<String> {
    if !companies::exist(tx, account).await? {
        return Ok(String::new());
    }
    if !contacts::is_new(tx, &thread.contact) {
        let own = companies::of_contact(tx, &thread.contact).await?;
        if !own.is_empty() {
            return Ok(own);
        }
    }
    companies::of_address(tx, account, &thread.details(tx)?.reply_to).await
}

/// Gives a case the company of the customer that its thread has just got.
pub(crate) async fn follow_customer(tx: &Tx, thread: &Thread, conversation: &Conversation) -> Result {
    let Some(mut case) = locking::lock_of(tx, conversation).await? else { return Ok(()) };
    if case.contact == thread.contact {
        case.company = company_of(tx, &case.account, thread).await?;
    }
    changes::save(tx, &mut case).await
}

/// Stores such a case.
pub(crate) async fn add(tx: &Tx, case: &mut Case) -> Result {
    thread_cache::create_case(tx, case);
    changes::refresh(tx, case).await
}

/// Adds a new conversation to the locked case that it continues, or else to a new one. `start` is its start at the
/// cluster, unless a flow or another service has it.
pub(crate) async fn begin(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &mut Conversation,
    continued: Option<Case>,
    start: Option<&Start>,
) -> Result {
    if let Some(mut case) = continued {
        join(tx, &mut case, conversation).await?;
        case.is_waiting = start.is_some_and(|start| start.desk.is_none());
        return changes::save(tx, &mut case).await;
    }
    let case = new_case(tx, thread, conversation).await?;
    begin_new(tx, case, conversation, start).await
}

/// Stores the new case of a new conversation, and triggers its rules.
pub(crate) async fn begin_new(
    tx: &mut Tx,
    mut case: Case,
    conversation: &Conversation,
    start: Option<&Start>,
) -> Result {
    if let Some(start) = start {
        predict_place(tx, &mut case, start).await?;
    }
    add(tx, &mut case).await?;
    // The cluster's consultation of a colleague is no matter of a customer.
    if !conversation.is_enquiry {
        announce(tx, &case).await?;
    }
    if conversation.channel.has_letters() && conversation.origin == Origin::Inbound {
        links::link_follow_up(tx, &case, &conversation.continues).await?;
    }
    Ok(())
}

/// Counts a new case, and triggers its rules.
pub(crate) async fn announce(tx: &mut Tx, case: &Case) -> Result {
    metrics::count_case(tx, CaseEvent::Created);
    triggers::raise(tx, TriggerEvent::of_case(case, Event::CaseCreated, tx.now())).await
}

/// Gives a conversation that only holds a message, or stands in for a lost one, a case, which is closed.
pub(crate) async fn begin_closed(tx: &Tx, thread: &Thread, conversation: &Conversation) -> Result {
    add(tx, &mut Case { state: State::Closed, ..new_case(tx, thread, conversation).await? }).await
}

async fn predict_place(tx: &Tx, case: &mut Case, start: &Start) -> Result {
    let touchpoint = cluster_config::settings_of(tx, &case.touchpoint).await?;
    let routed = Some(&start.route.queue).filter(|queue| !queue.is_empty());
    case.queue = routed.or(touchpoint.queues.first()).cloned().unwrap_or_default();
    case.uses_inbox = touchpoint.has_inbox == Some(1);
    case.priority = start.route.priority.map_or(case.priority, i64::from);
    case.is_waiting = start.desk.is_none();
    Ok(())
}

/// Adds a new conversation to a locked case, which opens. The caller saves the case.
pub(crate) async fn join(tx: &mut Tx, case: &mut Case, conversation: &mut Conversation) -> Result {
    // A case's tags are those of its latest conversation.
    let read =
        |state: &ConversationState| (state.tags.clone(), state.row.customer_wrote_at, state.row.replied_at);
    let (mut kept, customer_wrote_at, replied_at) =
        thread_cache::read_conversation(tx, &case.conversation, read).await?;
    conversation.case_id = case.id.clone();
    conversation::change(tx, &conversation.id, |row| {
        row.case_id = case.id.clone();
        (row.customer_wrote_at, row.replied_at) = (customer_wrote_at, replied_at);
    })
    .await?;
    if !kept.is_empty() {
        let listed = domains::get(tx, &conversation.domain).await?.settings.0.tags;
        kept.retain(|tag| listed.contains(tag));
        tags::change(tx, &conversation.id, &kept, &[]).await?;
    }
    if case.domain != conversation.domain {
        (case.owner, case.queue) = Default::default();
    }
    case.point_at(conversation);
    case.conversation_count += 1;
    case.end_reservation();
    changes::enter(tx, case, State::Open).await
}

/// Follows a conversation that the cluster has just changed.
pub(crate) async fn follow(tx: &mut Tx, conversation: &Conversation, former_priority: i64) -> Result {
    let case = locking::lock_of(tx, conversation).await?;
    let Some(mut case) = case.filter(|case| case.state == State::Open) else { return Ok(()) };
    let former = case.clone();
    match conversation.stage {
        // It was assigned to someone else while this agent accepted it, and is about to move.
        Stage::Assigned if case.reservation == Reservation::Moving && case.owner != conversation.owner => {
            return Ok(());
        }
        Stage::Assigned => {
            ownership::set_owner(tx, &mut case, &conversation.owner).await?;
            case.is_waiting = false;
        }
        _ if case.conversation != conversation.id => return Ok(()),
        Stage::Queued | Stage::Inbox => follow_wait(&mut case, conversation),
        Stage::Flow => case.is_waiting = false,
        Stage::Offered => {}
        Stage::Starting | Stage::Transferring | Stage::Wrapping | Stage::Ended => return Ok(()),
    }
    if case.conversation == conversation.id {
        case.domain.clone_from(&conversation.domain);
        // An agent's own conversation has waited in no queue, so its touchpoint's does not replace the case's.
        let has_waited =
            conversation.queues.contains(&conversation.queue) && case.reservation != Reservation::Moving;
        if case.queue.is_empty() || has_waited {
            case.queue.clone_from(&conversation.queue);
        }
        // The case may have a higher priority, which its conversation is still to get.
        if conversation.priority != former_priority
            || conversation.priority > case.priority && conversation.given_priority.is_none()
        {
            case.priority = conversation.priority;
        }
    }
    changes::save(tx, &mut case).await?;
    let changed = [
        ("owner", case.owner != former.owner),
        ("queue", case.queue != former.queue),
        ("priority", case.priority != former.priority),
    ];
    let changed =
        changed.into_iter().filter(|(_, has_changed)| *has_changed).map(|(name, _)| name.to_owned());
    changes::trigger_fields(tx, &case, changed.collect()).await
}

fn follow_wait(case: &mut Case, conversation: &Conversation) {
    // An agent who has given it up no longer owns it.
    if case.owner == conversation.agent && !case.is_waiting {
        case.owner.clear();
    }
    case.is_waiting = true;
    let is_in_inbox = conversation.stage == Stage::Inbox;
    match case.reservation {
        Reservation::Moving if is_in_inbox && conversation.queue == case.queue => {
            case.reservation = Reservation::Assigned
        }
        // A supervisor or the queue has moved it on.
        Reservation::Returning if is_in_inbox => case.end_reservation(),
        Reservation::Assigned if !is_in_inbox => case.end_reservation(),
        _ => {}
    }
    // A call cannot wait in an inbox, and a reserved case waits out of turn. Neither says where the case usually waits.
    if !conversation.is_call && !case.is_reserved() {
        case.uses_inbox = is_in_inbox;
    }
}

/// Follows a customer's message that needs a reply. It starts the clock for one, unless that runs.
pub(crate) async fn await_reply(tx: &Tx, conversation: &Conversation) -> Result {
    let Some(mut case) = locking::lock_of(tx, conversation).await? else { return Ok(()) };
    notices::tell_followers(tx, &case, "").await?;
    if !case.sla.follows_messages {
        return Ok(());
    }
    case.sla.0.awaits_since.get_or_insert(tx.now());
    changes::save(tx, &mut case).await
}

/// Stops that clock, because a person has replied to the customer with the message of this number.
pub(crate) async fn note_reply(tx: &Tx, conversation: &Conversation, number: i64) -> Result {
    let Some(mut case) = locking::lock_of(tx, conversation).await? else { return Ok(()) };
    // In another thread of the case, the failed message may still be the last one.
    let may_remain = case.has_several_threads && case.failure != Failure::None;
    case.failure = if may_remain { Failure::Known } else { Failure::None };
    if case.sla.follows_messages {
        if let Some((target, is_met)) = case.sla.reply.result(tx.now()) {
            changes::record_result(tx, &case, target, is_met, tx.now()).await?;
        }
        case.sla.0.answer(number, tx.now());
    }
    changes::save(tx, &mut case).await
}

/// The way in which the contact with a customer has ended.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum End {
    /// An agent, the customer or a flow has ended it.
    Deliberate,
    /// The cluster has refused or lost it, or its time there has run out.
    Interrupted,
}

/// Follows the end of the contact with the customer. An interruption leaves a written request open for the next agent.
pub(crate) async fn end(tx: &mut Tx, conversation: &Conversation, end: End) -> Result {
    let case = locking::lock_of(tx, conversation).await?;
    let Some(mut case) = case.filter(|case| case.state == State::Open) else { return Ok(()) };
    if let Some(other) = locking::open_conversations(tx, &case).await?.pop() {
        case.point_at(&other);
        case.is_waiting = other.owner.is_empty() && other.stage != Stage::Flow;
        return changes::save(tx, &mut case).await;
    }
    case.point_at(conversation);
    // An agent who has passed it on to a queue has not solved it.
    if !conversation.agent.is_empty() && !case.is_waiting {
        case.owner.clone_from(&conversation.agent);
    }
    let has_content = conversation.last_text > 0 || case.conversation_count > 1;
    if end == End::Interrupted && conversation.can_wait() && has_content
        || awaits_call(tx, &case, conversation).await?
    {
        case.is_waiting = true;
        // An agent who has not reached the customer keeps the call back, and an assignment outlasts its conversation.
        let stays_reserved =
            conversation.is_call || matches!(case.reservation, Reservation::Moving | Reservation::Assigned);
        case.end_reservation();
        if stays_reserved && !case.owner.is_empty() {
            ownership::reserve(tx, &mut case, Reservation::Assigned).await?;
        }
    } else {
        let is_solved = !case.owner.is_empty() && !conversation.is_enquiry;
        changes::enter(tx, &mut case, if is_solved { State::Solved } else { State::Closed }).await?;
        notices::tell_followers(tx, &case, "").await?;
    }
    changes::save(tx, &mut case).await
}

/// Gives the case of a call that is about to end with a voicemail to the call's queue. The cluster has no inbox for calls,
/// so the case waits in the lists without a conversation.
pub(crate) async fn note_voicemail(tx: &Tx, conversation: &Conversation) -> Result {
    let Some(mut case) = locking::lock_of(tx, conversation).await? else { return Ok(()) };
    case.queue.clone_from(&conversation.queue);
    case.uses_inbox = true;
    changes::save(tx, &mut case).await
}

/// Whether a case began with a voicemail, and the call that has just ended has not reached its customer.
async fn awaits_call(tx: &Tx, case: &Case, ended: &Conversation) -> Result<bool> {
    if !ended.is_call || !case.uses_inbox || call_record::get(tx, &ended.id).await?.answered_at.is_some() {
        return Ok(false);
    }
    // A case has the id of its first conversation.
    let sql = "SELECT conversation FROM call WHERE conversation = $1 AND outcome = $2";
    tx.any(sql, args![case.id, Outcome::Voicemail]).await
}

/// An e-mail's subject with its case's number, if the workspace wants that.
pub(crate) async fn numbered_subject(tx: &Tx, conversation: &Conversation, subject: &str) -> Result<String> {
    if !domains::get(tx, &conversation.domain).await?.settings.cases.number_in_subject {
        return Ok(subject.to_owned());
    }
    let mark = locking::find(tx, &conversation.case_id).await?.map(|case| format!("[#{}]", case.number));
    Ok(match mark.filter(|mark| !subject.contains(mark)) {
        Some(mark) => format!("{subject:.240} {mark}").trim_start().to_owned(),
        None => subject.to_owned(),
    })
}
