//! The rules that agents run manually.

use super::context;
use super::definitions::{self, StoredRule};
use super::manual_control::{condition_not_met, run_manually, run_those};
use crate::automations::rule_runs::State;
use crate::automations::trigger_event::TriggerEvent;
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::threads;
use crate::{ConversationId, Db, Error, Result, Tx};
use flows::action::Action;
use flows::rule::Event;

/// A second run within this time is taken for a double click.
const DOUBLE_CLICK_MS: i64 = 10_000;

fn is_offered(rule: &StoredRule) -> bool {
    rule.is_enabled && rule.is_manual
}

/// The rules that a domain's agents may run.
pub async fn offered(db: &Db, domain: &str) -> Result<Vec<StoredRule>> {
    Ok(definitions::list(db, domain).await?.into_iter().filter(is_offered).collect())
}

async fn get_offered(db: &Db, domain: &str, rule: &str) -> Result<StoredRule> {
    let refusal = || wording!("rule_not_manual", "this rule cannot be run by hand now: ask an administrator");
    Some(definitions::get(db, domain, rule).await?)
        .filter(is_offered)
        .ok_or_else(|| Error::conflict(refusal()))
}

/// The text of such a rule's replies, for an agent to read and change before sending it.
pub async fn reply_text(db: &Db, rule: &str, conversation: &Conversation, base_url: &str) -> Result<String> {
    let rule = get_offered(db, &conversation.domain, rule).await?.content.0;
    let event = TriggerEvent::present(db, conversation, Event::Manual).await?;
    let mut context = context::read(db, &event, rule.needs(), base_url).await?;
    if !rule.condition.is_empty()
        && !rule.condition.contains("matches")
        && context.holds(&rule.condition) != Ok(true)
    {
        return Err(condition_not_met());
    }
    // Rules get no name of an unverified sender. The desk shows the one that the sender gave.
    if context.facts.contact.name.is_empty() {
        let details = threads::get(db, &conversation.thread).await?.details(db)?;
        context.facts.contact.name =
            Some(details.unverified_name()).filter(|name| *name != details.reply_to).unwrap_or_default();
    }
    let text = |action: &Action| match action {
        Action::Reply(reply) => Some(context.text(&reply.text)),
        _ => None,
    };
    Ok(Vec::from_iter(rule.actions.iter().filter_map(text)).join("\n\n"))
}

/// Runs the other actions of such a rule, after the agent has sent its reply. A state that the agent has chosen
/// replaces the rule's.
pub async fn run_after_reply(
    tx: &mut Tx,
    rule: &str,
    conversation: &Conversation,
    user: &str,
    base_url: &str,
    has_chosen_state: bool,
) -> Result {
    let is_wanted: fn(&Action) -> bool = if has_chosen_state {
        |action| !matches!(action, Action::Reply(_) | Action::State(_))
    } else {
        |action| !matches!(action, Action::Reply(_))
    };
    if get_offered(tx, &conversation.domain, rule).await?.content.actions.iter().any(is_wanted) {
        run_those(tx, rule, &conversation.id, user, base_url, is_wanted).await?;
    }
    Ok(())
}

/// Runs such a rule for a conversation, and returns the rule run. A manual run that is recent or still waiting is
/// returned instead.
pub async fn run(tx: &mut Tx, rule: &str, id: &ConversationId, user: &str, base_url: &str) -> Result<String> {
    let (_, conversation) = conversation::lock(tx, id).await?;
    get_offered(tx, &conversation.domain, rule).await?;
    let sql = "SELECT id FROM firing WHERE conversation = $1 AND rule || '' = $2 AND event = $3
        AND (fired_at > $4 OR state = $5) ORDER BY id DESC LIMIT 1";
    let recent = args![id, rule, Event::Manual.word(), tx.now() - DOUBLE_CLICK_MS, State::Waiting];
    match tx.one(sql, recent).await? {
        Some(rule_run) => Ok(rule_run),
        None => run_manually(tx, rule, id, user, base_url).await,
    }
}
