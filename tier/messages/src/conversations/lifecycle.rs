//! The start of a conversation, and its end from the customer's side.

use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::automations::triggers;
use crate::cases::content::{self, Content};
use crate::cases::row::Case;
use crate::cases::state::State;
use crate::cases::{changes, locking, returning, tracking};
use crate::content::message::{Draft, Kind};
use crate::conversations::conversation::{self, Conversation, Ending, Origin, Stage};
use crate::conversations::endings::{end_contact_with, end_unrouted, end_unseen};
use crate::conversations::threads::{self, Thread};
use crate::customers::blocks;
use crate::delivery::outbox::{self, Start, Task};
use crate::self_service::runs::{self, RunEvent};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::voice::call_record::{self, Direction};
use crate::{Db, Result, Tx};
use channels::Channel;

/// Starts a customer's conversation: with the owner of a case that it continues, in its touchpoint's flow, or else with a
/// plain start at the cluster.
#[store::boxed_future]
pub(crate) async fn begin(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
) -> Result<Conversation> {
    let former = conversation::find(tx, &thread.conversation).await?;
    let has_calls = config.capabilities()?.has_calls;
    let has_flow = !config.settings.flow.is_empty();
    let mut case = tracking::continued(tx, former.as_ref().filter(|_| !has_calls)).await?;
    if let Some(case) =
        case.take_if(|case| goes_to_owner(case, config) && !(has_flow && case.state == State::Solved))
    {
        return return_to_owner(tx, config, thread, case, Origin::Inbound).await;
    }
    let mut conversation = insert(tx, config, thread, Origin::Inbound).await?;
    if has_calls {
        call_record::insert(tx, &mut conversation, Direction::Inbound, "").await?;
    }
    let start = plain_start(tx, config, thread, former)?;
    tracking::begin(tx, thread, &mut conversation, case, (!has_flow).then_some(&start)).await?;
    fire_started(tx, &conversation, &start).await?;
    if !runs::begin(tx, config, thread, &mut conversation).await? {
        outbox::push_start(tx, &conversation, start).await?;
    }
    Ok(conversation)
}

/// Starts the first conversation of a new thread. Its case has a priority and fields before any rule or flow sees it.
pub(crate) async fn begin_case(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    priority: Option<u8>,
    content: Content,
) -> Result<Conversation> {
    let mut conversation = insert(tx, config, thread, Origin::Inbound).await?;
    // After a flow has routed it, it gets this priority at its first wait.
    conversation.given_priority = priority.map(i64::from);
    conversation.save(tx).await?;
    let mut start = plain_start(tx, config, thread, None)?;
    start.route.priority = priority.or(start.route.priority);
    let mut case = tracking::new_case(tx, thread, &conversation).await?;
    case.priority = conversation.given_priority.unwrap_or_default();
    content::write(tx, &mut case, content).await?;
    tracking::begin_new(tx, case, &conversation, config.settings.flow.is_empty().then_some(&start)).await?;
    fire_started(tx, &conversation, &start).await?;
    if !runs::begin(tx, config, thread, &mut conversation).await? {
        outbox::push_start(tx, &conversation, start).await?;
    }
    Ok(conversation)
}

/// A visitor who chats again after a solved case should not wait for one particular agent.
fn goes_to_owner(case: &Case, config: &TouchpointConfig) -> bool {
    case.state != State::Solved || Channel::WITH_INBOX.contains(&config.channel)
}

/// Starts a conversation without the flow, for a customer who has been through it. The route that the flow chose
/// applies again, unless the case's owner has dealt with the request.
pub(crate) async fn begin_again(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
) -> Result<Conversation> {
    let chosen = runs::chosen_route(tx, &thread.conversation).await?;
    let former = conversation::find(tx, &thread.conversation).await?;
    let mut case = tracking::continued(tx, former.as_ref()).await?;
    let keeps_route = |case: &Case| case.owner.is_empty() || chosen.is_some() && case.state == State::Open;
    if let Some(case) = case.take_if(|case| goes_to_owner(case, config) && !keeps_route(case)) {
        return return_to_owner(tx, config, thread, case, Origin::Inbound).await;
    }
    let mut start = plain_start(tx, config, thread, former)?;
    if let Some(Start { route, assignment, .. }) = chosen {
        (start.route, start.assignment) = (route, assignment);
    }
    let mut conversation = insert(tx, config, thread, Origin::Inbound).await?;
    tracking::begin(tx, thread, &mut conversation, case, Some(&start)).await?;
    fire_started(tx, &conversation, &start).await?;
    outbox::push_start(tx, &conversation, start).await?;
    Ok(conversation)
}

/// Starts the next conversation of a locked case, which asks for its owner first. One that the customer has not caused,
/// such as a reminder, is outbound, so that reports do not count it as demand.
pub(crate) async fn return_to_owner(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    mut case: Case,
    origin: Origin,
) -> Result<Conversation> {
    let former = conversation::find(tx, &thread.conversation).await?;
    let mut start = plain_start(tx, config, thread, former)?;
    let absent = returning::replace_absent_owner(tx, &mut case).await?;
    let place = returning::route(tx, config, &case, &mut start).await?;
    let mut conversation = insert(tx, config, thread, origin).await?;
    tracking::join(tx, &mut case, &mut conversation).await?;
    place.note_in(&mut case);
    changes::save(tx, &mut case).await?;
    if let Some(absent) = absent {
        returning::announce_stand_in(tx, &case, &absent).await?;
    }
    fire_started(tx, &conversation, &start).await?;
    outbox::push_start(tx, &conversation, start).await?;
    Ok(conversation)
}

/// Starts a conversation for an agent and its epoch. It continues the given conversation and its case, or else the
/// thread's last conversation, and that one's case if it is unsolved.
pub(crate) async fn begin_outbound(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    desk: (String, u64),
    continues: Option<Conversation>,
) -> Result<Conversation> {
    let last = conversation::find(tx, &thread.conversation).await?;
    let case = match &continues {
        Some(named) if named.case_id.is_empty() => None,
        Some(named) => {
            Some(locking::lock(tx, &named.case_id).await?).filter(|case| case.can_continue(tx.now()))
        }
        None => tracking::continued(tx, last.as_ref()).await?.filter(|case| case.state != State::Solved),
    };
    let former = continues.or(last);
    let continues = former.as_ref().map(|former| former.id.clone()).unwrap_or_default();
    let mut conversation = insert(tx, config, thread, Origin::Outbound).await?;
    if config.capabilities()?.has_calls {
        call_record::insert(tx, &mut conversation, Direction::Outbound, &desk.0).await?;
    }
    let is_emergency = thread.details(tx)?.is_emergency;
    let start = Start { desk: Some(desk), is_emergency, ..plain_start(tx, config, thread, former)? };
    tracking::begin(tx, thread, &mut conversation, case, Some(&start)).await?;
    fire_started(tx, &conversation, &start).await?;
    outbox::push_start(tx, &conversation, start).await?;
    conversation::set_continues(tx, &conversation.id, &continues).await?;
    Ok(Conversation { continues, ..conversation })
}

async fn insert(
    tx: &Tx,
    config: &TouchpointConfig,
    thread: &mut Thread,
    origin: Origin,
) -> Result<Conversation> {
    conversation::insert(tx, thread, &config.domain, config.channel, origin, tx.now()).await
}

/// Rules see the queue and the priority that its route has chosen, and the agent who starts it.
async fn fire_started(tx: &mut Tx, conversation: &Conversation, start: &Start) -> Result {
    let trigger_event = TriggerEvent {
        queue: start.route.queue.clone(),
        priority: start.route.priority.unwrap_or(0).into(),
        agent: start.desk.as_ref().map(|(agent, _)| agent.clone()).unwrap_or_default(),
        ..TriggerEvent::of(conversation, Event::Started, conversation.started_at)
    };
    triggers::raise(tx, trigger_event).await
}

/// A start by the touchpoint's routes.
fn plain_start(
    db: &Db,
    config: &TouchpointConfig,
    thread: &Thread,
    former: Option<Conversation>,
) -> Result<Start> {
    let former = former.filter(|former| former.domain == config.domain);
    let route = config.settings.route(&thread.details(db)?).cloned().unwrap_or_default();
    Ok(Start {
        continues: former.map(|former| former.routing).unwrap_or_default(),
        route,
        ..Start::default()
    })
}

/// Gives a new thread a conversation that has ended already, and that the cluster never sees.
pub(crate) async fn begin_ended(tx: &mut Tx, config: &TouchpointConfig, thread: &mut Thread) -> Result {
    let mut conversation = insert(tx, config, thread, Origin::Inbound).await?;
    tracking::begin_closed(tx, thread, &conversation).await?;
    end_unseen(tx, &mut conversation, Ending::Automatic).await?;
    thread.open = false;
    threads::change(tx, &thread.id, |row| row.open = false).await
}

/// Ends an open conversation from its customer's side.
pub(crate) async fn abandon(
    tx: &mut Tx,
    thread: &mut Thread,
    mut conversation: Conversation,
    notice: &str,
) -> Result {
    let mut notice = Draft::event(Kind::Notice, notice, "", "");
    // The widget must not invite a blocked visitor to write again.
    notice.body.is_closed = blocks::of(tx, &thread.contact).await?.is_some();
    end_contact_with(tx, thread, &conversation, notice).await?;
    runs::note(tx, thread, &mut conversation, RunEvent::Left).await?;
    match conversation.stage {
        Stage::Flow => end_unrouted(tx, &mut conversation, Ending::Abandoned).await,
        _ => outbox::push(tx, &conversation, Task::Leave).await,
    }
}
