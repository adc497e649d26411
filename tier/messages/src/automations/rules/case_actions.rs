//! The actions that reply to a customer or change a case. Each is a part of its action run's transaction.

use super::local_actions::{Refusal, job_error};
use crate::accounts::cluster_config::{self, Kind};
use crate::automations::rule_runs::RuleFailure;
use crate::base::limits::TEXT_MAX;
use crate::base::name_comparison::fold;
use crate::cases::actions::{self, Actor, Update};
use crate::cases::locking;
use crate::cases::row::{Failure, Removal};
use crate::cases::state::State;
use crate::content::message::{self, Author, Draft, Mark};
use crate::conversations::closing_message::Purpose;
use crate::conversations::conversation::{self, Conversation, Stage};
use crate::conversations::threads::Thread;
use crate::conversations::{agent_actions, closing_message};
use crate::delivery::auto_reply_limits::{self, Limit};
use crate::delivery::email_replies;
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{ConversationId, Db, Error, Result, Tx, new_id};
use channels::html;
use flows::action::Action;
use flows::rule::Context;

/// Another program may answer each automatic reply with a new message.
const AUTOMATIC_REPLIES: Limit = Limit { of: "rule ", hour_max: 10, day_max: 30 };

/// A refusal fails the action, and any other error its transaction.
fn refusal_of(outcome: Result) -> Result<Refusal> {
    match outcome {
        Ok(()) => Ok(None),
        Err(error @ (Error::Invalid(_) | Error::Conflict(_) | Error::Unknown(_) | Error::Refused { .. })) => {
            Ok(Some(job_error(RuleFailure::CaseRefused, &error.to_string())))
        }
        Err(error) => Err(error),
    }
}

/// Runs an action that sets the priority, the owner, the queue, fields or the state of a conversation's case.
pub(super) async fn change(
    tx: &mut Tx,
    id: &ConversationId,
    by: &str,
    action: &Action,
    context: &Context,
) -> Result<Refusal> {
    let conversation = conversation::get(tx, id).await?;
    if let Action::Priority(action) = action {
        let case = locking::find(tx, &conversation.case_id).await?;
        if case.is_none_or(|case| case.state.is_finished()) {
            return Ok(Some(job_error(RuleFailure::ConversationOver, "")));
        }
        let update = Update { priority: Some(action.priority), ..Update::default() };
        return refusal_of(actions::update(tx, &conversation.case_id, &update, Actor::rule(by)).await);
    }
    if matches!(action, Action::Assign(_)) && conversation.stage == Stage::Flow {
        return refusal_of(Err(Error::conflict(
            "a flow has this conversation: route it with an Assign step",
        )));
    }
    match update_for(tx, &conversation.domain, action, context).await {
        Ok(update) => refusal_of(actions::update(tx, &conversation.case_id, &update, Actor::rule(by)).await),
        Err(error) => refusal_of(Err(error)),
    }
}

async fn update_for(db: &Db, domain: &str, action: &Action, context: &Context) -> Result<Update> {
    let mut update = Update::default();
    match action {
        Action::Assign(assign) => {
            update.queue = resource(db, domain, Kind::Queue, &context.text(&assign.queue)).await?;
            update.owner = resource(db, domain, Kind::Agent, &context.text(&assign.agent)).await?;
        }
        Action::Fields(set) => {
            update.fields =
                set.fields.iter().map(|(name, value)| (name.clone(), context.text(value))).collect();
        }
        Action::State(set) => {
            update.state = State::from_word(&set.state);
            // A rule has seen no failure, so it neither pauses nor solves a case whose message has not arrived.
            update.failure = Some(Failure::None);
            update.until = (set.reminder_s > 0).then(|| db.now() + i64::from(set.reminder_s) * 1_000);
        }
        _ => unreachable!("any other action has a connection, or a function of its own"),
    }
    Ok(update)
}

/// The id of the one queue or agent with an id or a name; none for an empty text.
async fn resource(db: &Db, domain: &str, kind: Kind, name: &str) -> Result<Option<String>> {
    let name = name.trim();
    if name.is_empty() {
        return Ok(None);
    }
    let mut found = cluster_config::list(db, domain, kind).await?;
    found.retain(|one| !one.deleted && (one.id == name || fold(&one.name) == fold(name)));
    match &found[..] {
        [only] => Ok(Some(only.id.clone())),
        [] => Err(Error::invalid(format!("there is no {} '{name:.80}'", kind.word()))),
        _ => {
            Err(Error::invalid(format!("several are called '{name:.80}': use the id of the {}", kind.word())))
        }
    }
}

/// Replies to the customer. The reply of a macro is that of the user who runs it. Any other is automatic, and so stops no
/// SLA clock.
pub(super) async fn reply(tx: &mut Tx, id: &ConversationId, user: &str, text: &str) -> Result<Refusal> {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let text = format!("{:.TEXT_MAX$}", text.trim());
    refusal_of(send(tx, &thread, &conversation, user, &text).await)
}

async fn send(tx: &mut Tx, thread: &Thread, conversation: &Conversation, user: &str, text: &str) -> Result {
    let config = touchpoint_configs::get(tx, &thread.touchpoint).await?;
    let Some(config) = config.filter(|_| conversation.is_written() && !conversation.is_side) else {
        return Err(Error::conflict("this conversation carries no messages to the customer"));
    };
    if locking::find(tx, &conversation.case_id).await?.is_some_and(|case| case.removal != Removal::None) {
        return Err(Error::conflict("this case is spam, or was deleted"));
    }
    let mut draft = Draft::new(&new_id(), text, Vec::new())?;
    if !user.is_empty() {
        if config.capabilities()?.has_letters {
            draft.body.envelope = Some(closing_message::envelope_of_person(tx, thread, conversation).await?);
            sign_and_quote(tx, &config, thread, conversation, &mut draft).await?;
        }
        return agent_actions::add_reply(tx, thread, conversation, draft.by(Author::Agent, user))
            .await
            .map(drop);
    }
    let has_provider = config.connector()?.has_provider();
    let address = if has_provider { thread.details(tx)?.reply_to } else { thread.id.to_string() };
    if !auto_reply_limits::admit(tx, &config, &address, &AUTOMATIC_REPLIES).await? {
        return Err(Error::conflict("this customer has had too many automatic replies lately"));
    }
    if !has_provider {
        draft.body.marks.push(Mark::Automatic);
        return message::append(tx, thread, conversation, draft).await.map(drop);
    }
    match closing_message::send(tx, &config, thread, conversation, text, Purpose::Reply).await? {
        true => Ok(()),
        false => Err(Error::conflict("the channel takes no automatic reply to this customer now")),
    }
}

/// Gives a macro's e-mail what the editor gives an agent's: the mailbox's signature, and the customer's last e-mail.
async fn sign_and_quote(
    db: &Db,
    config: &TouchpointConfig,
    thread: &Thread,
    conversation: &Conversation,
    draft: &mut Draft,
) -> Result {
    let signature = html::to_text(&(config.connector()?.sender_identity)(&config.settings.own).signature);
    draft.body.text = format!("{}\n\n{signature}", draft.body.text).trim_end().to_owned();
    if let Some((source, last)) =
        email_replies::last_with_customer(db, thread, conversation, Some(Author::Customer)).await?
    {
        draft.body.about = Some(last.head.number);
        draft.body.about_thread = Some(source.id).filter(|other| *other != thread.id);
    }
    Ok(())
}
