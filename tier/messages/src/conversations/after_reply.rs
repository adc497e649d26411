//! A reply that also runs a macro or changes the state of its case, all in one transaction.

use crate::automations::rules::manual_rules;
use crate::cases::actions::{self, Actor, Update};
use crate::cases::state::State;
use crate::content::message::Draft;
use crate::conversations::{agent_actions, conversation};
use crate::{ConversationId, Result, Tx};

/// What follows a reply in its transaction.
#[derive(Debug, Clone, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct AfterReply {
    /// The last text that the agent has seen. A later one from the customer refuses the reply.
    pub last_text: Option<i64>,
    /// The state that the case enters.
    pub state: Option<State>,
    /// The id of the macro that wrote the reply. Its other actions run first; optional.
    pub rule: String,
}

/// As [`agent_actions::answer`], with what follows it. A repeated request does that only once, and a refusal of it refuses the reply too.
pub async fn answer_then(
    tx: &mut Tx,
    id: &ConversationId,
    (agent, by): (&str, Actor<'_>),
    draft: Draft,
    AfterReply { last_text, state, rule }: &AfterReply,
    base_url: &str,
) -> Result<i64> {
    tx.require_locks("a reply with a change of its case")?;
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let first_new = thread.next_number(tx);
    let number = agent_actions::answer(tx, id, agent, draft).await?;
    if number < first_new {
        return Ok(number);
    }
    // Now that the reply is the last text, only this copy tells whether the customer wrote before it.
    if conversation.waits_since.is_some() && last_text.is_some_and(|seen| conversation.last_text > seen) {
        return Err(actions::has_news());
    }
    if !rule.is_empty() {
        manual_rules::run_after_reply(tx, rule, &conversation, by.name, base_url, state.is_some()).await?;
    }
    if state.is_some() {
        let update = Update { state: *state, ..Update::default() };
        actions::update(tx, &conversation.case_id, &update, by).await?;
    }
    Ok(number)
}
