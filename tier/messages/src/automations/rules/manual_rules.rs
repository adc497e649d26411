//! The rules that agents run manually.

use super::definitions::{self, StoredRule};
use super::manual_control::run_manually;
use crate::automations::rule_runs::State;
use crate::conversations::conversation;
use crate::{ConversationId, Db, Error, Result, Tx};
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

/// Runs such a rule for a conversation, and returns the rule run. A manual run that is recent or still waiting is
/// returned instead.
pub async fn run(tx: &mut Tx, rule: &str, id: &ConversationId, user: &str, base_url: &str) -> Result<String> {
    let (_, conversation) = conversation::lock(tx, id).await?;
    if !is_offered(&definitions::get(tx, &conversation.domain, rule).await?) {
        return Err(Error::conflict(wording!(
            "rule_not_manual",
            "this rule cannot be run by hand now: ask an administrator"
        )));
    }
    let sql = "SELECT id FROM firing WHERE conversation = $1 AND rule || '' = $2 AND event = $3
        AND (fired_at > $4 OR state = $5) ORDER BY id DESC LIMIT 1";
    let recent = args![id, rule, Event::Manual.word(), tx.now() - DOUBLE_CLICK_MS, State::Waiting];
    match tx.one(sql, recent).await? {
        Some(rule_run) => Ok(rule_run),
        None => run_manually(tx, rule, id, user, base_url).await,
    }
}
