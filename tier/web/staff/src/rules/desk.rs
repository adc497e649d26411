//! The desk's endpoints for rules: what they have done for a conversation, and running one manually.

use crate::desk::conversations::find;
use automations::Service;
use flows::action::Action;
use messages::ConversationId;
use messages::automations::connections;
use messages::automations::rules::definitions::StoredRule;
use messages::automations::rules::log::{self, Entry, Filter};
use messages::automations::rules::{links, manual_rules};
use messages::conversations::conversation::Conversation;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, answers, requests};

/// Runs that a desk shows.
const RUNS_MAX: usize = 20;

requests! {
    pub(crate) struct AutomationsRequest {
        conversation: ConversationId,
    }

    pub(crate) struct RunRule {
        conversation: ConversationId,
        rule: String,
    }
}

answers! {
    pub(crate) struct ConversationAutomations {
        links: Vec<ConversationLink>,
        /// Those that the user may run for it.
        rules: Vec<OfferedRule>,
        /// The newest, without their requests.
        runs: Vec<Entry>,
    }

    /// A ticket, a case, or a thread in Slack.
    struct ConversationLink {
        connection_name: String,
        service: Service,
        id: String,
        url: String,
    }

    struct OfferedRule {
        id: String,
        name: String,
        /// Their kinds.
        actions: Vec<&'static str>,
        /// The state that it gives the case; optional.
        state: String,
    }

    pub(crate) struct MacroReply {
        text: String,
    }
}

impl From<StoredRule> for OfferedRule {
    fn from(StoredRule { id, content, .. }: StoredRule) -> Self {
        let state = |action: &Action| match action {
            Action::State(set) => Some(set.state.clone()),
            _ => None,
        };
        let state = content.actions.iter().rev().find_map(state).unwrap_or_default();
        Self { id, state, actions: content.actions.iter().map(Action::kind).collect(), name: content.0.name }
    }
}

async fn may_run_rules(caller: &Caller, conversation: &Conversation) -> Result<bool> {
    Ok(caller.supervises(conversation)
        || caller.is(&conversation.owner)
        || caller.may_act_through_case(conversation).await?)
}

pub(crate) async fn automations(
    caller: &Caller,
    request: AutomationsRequest,
) -> Result<ConversationAutomations> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let conversation = caller.readable(&request.conversation).await?.conversation;
    let offered = if may_run_rules(caller, &conversation).await? {
        manual_rules::offered(store, domain).await?
    } else {
        Vec::new()
    };
    let filter = Filter { conversation: request.conversation, ..Filter::default() };
    Ok(ConversationAutomations {
        // Before the links, so that a run that is done has its link.
        runs: log::page(store, domain, &filter, RUNS_MAX).await?.rows,
        links: named_links(caller, &conversation.id).await?,
        rules: offered.into_iter().map(OfferedRule::from).collect(),
    })
}

async fn named_links(caller: &Caller, conversation: &ConversationId) -> Result<Vec<ConversationLink>> {
    let connections = connections::list(caller.store(), &caller.domain.id).await?;
    let named = links(caller.store(), conversation).await?.into_iter().filter_map(|link| {
        let connection = connections.iter().find(|one| one.id == link.connection)?;
        let connection_name = connection.name.clone();
        Some(ConversationLink { connection_name, service: connection.service, id: link.id, url: link.url })
    });
    Ok(named.collect())
}

/// What a macro would reply, for the editor.
pub(crate) async fn macro_reply(
    caller: &Caller,
    RunRule { conversation, rule }: RunRule,
) -> Result<MacroReply> {
    let conversation = runnable(caller, &conversation).await?;
    Ok(MacroReply {
        text: manual_rules::reply_text(caller.store(), &rule, &conversation, &caller.tier.url).await?,
    })
}

async fn runnable(caller: &Caller, id: &ConversationId) -> Result<Conversation> {
    let conversation = find(caller, id).await?;
    if may_run_rules(caller, &conversation).await? {
        return Ok(conversation);
    }
    Err(caller.not_owner(&conversation).await?)
}

/// Returns the run.
pub(crate) async fn run_rule(caller: &Caller, RunRule { conversation, rule }: RunRule) -> Result<Id> {
    let conversation = runnable(caller, &conversation).await?;
    let mut tx = caller.store().begin().await?;
    let id = manual_rules::run(&mut tx, &rule, &conversation.id, &caller.user.name, &caller.tier.url).await?;
    tx.commit().await?;
    Ok(Id { id })
}
