//! The idempotency keys of actions. They are derived from the cause, so a restored store arrives at the same keys.

use super::rule_run::RuleRun;
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::conversations::conversation::Author;
use crate::{ConversationId, ThreadId};
use crate::{Result, Tx};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use flows::action::Action;
use flows::facts::Variables;
use serde_json::json;

/// The source of the keys for one stored run of a rule, or of a flow's step.
pub(crate) struct RequestKeys {
    cause: String,
}

impl RequestKeys {
    pub(crate) async fn of_rule(tx: &Tx, rule_run: &RuleRun, actions: &[Action]) -> Result<Self> {
        let TriggerEvent { event, at, undelivered, .. } = &*rule_run.trigger_event;
        let is_local = actions.iter().all(|action| action.connection().is_none());
        if is_local || matches!(event, Event::Manual | Event::Queue) {
            return Ok(Self { cause: rule_run.id.clone() });
        }
        let moment = match (event, undelivered) {
            // These happen once, and at another time in a replay.
            (Event::Started | Event::Ended, _) => String::new(),
            (_, Some(message)) => message.number.to_string(),
            _ => at.to_string(),
        };
        Self::of(tx, rule_run, &moment).await
    }

    /// A customer who answers differently after a restore causes another request, so the variables count.
    pub(super) async fn of_flow(tx: &Tx, rule_run: &RuleRun, variables: &Variables) -> Result<Self> {
        Self::of(tx, rule_run, &json!(variables).to_string()).await
    }

    async fn of(tx: &Tx, rule_run: &RuleRun, moment: &str) -> Result<Self> {
        let RuleRun { conversation, rule, flow, event, .. } = rule_run;
        let sql = "SELECT COUNT(*) FROM firing WHERE conversation = $1 AND rule || '' = $2 AND event = $3";
        let count: i64 = tx.one(sql, args![conversation, rule, event]).await?.unwrap_or(0);
        // An e-mail that is read again starts a conversation with a new id, but keeps its own id.
        let first_message = first_provider_id(tx, &rule_run.trigger_event.thread, conversation).await?;
        let origin = first_message.unwrap_or_else(|| conversation.to_string());
        Ok(Self { cause: format!("{origin} {rule} {flow} {event} {count} {moment}") })
    }

    /// The key of the action at a position, in the form of a UUID.
    pub(crate) fn key(&self, tx: &Tx, position: i64, action: &Action) -> String {
        let hash = tx.fingerprint(&format!("request {} {position} {}", self.cause, json!(action)));
        let mut bytes = [0; 16];
        bytes.copy_from_slice(&BASE64_URL_SAFE_NO_PAD.decode(hash).expect("a fingerprint is base64")[..16]);
        uuid::Builder::from_custom_bytes(bytes).into_uuid().to_string()
    }
}

/// The provider's id of a conversation's first text, if its customer wrote that.
async fn first_provider_id(
    tx: &Tx,
    thread: &ThreadId,
    conversation: &ConversationId,
) -> Result<Option<String>> {
    let sql = "SELECT number, author FROM message WHERE thread = $1 AND conversation = $2 AND kind = 'text'
        ORDER BY number LIMIT 1";
    let first: Option<(i64, Author)> = tx.one(sql, args![thread, conversation]).await?;
    let Some((number, Author::Customer)) = first else { return Ok(None) };
    let sql = "SELECT id FROM provider_id WHERE thread = $1 AND number = $2 AND id <> ''";
    // Databases differ in how they sort texts, and a backup can be restored into either.
    Ok(tx.all::<String>(sql, args![thread, number]).await?.into_iter().max())
}
