//! The endpoints for rules: their list, their changes, and their tests.

pub(super) mod desk;
pub(super) mod log;
pub(crate) mod zendesk_names;

use super::desk::conversations::find;
use super::done;
use crate::feature::{Feature, endpoints};
use automations::Service;
use channels::Channel;
use flows::rule::{Event, Rule, RuleProblem, TERMS, Term};
use messages::ConversationId;
use messages::accounts::cluster_config::{self, Kind};
use messages::automations::connections;
use messages::automations::rules::definitions::{self, Change, Saved, StoredRule};
use messages::automations::rules::dry_run::{self, Trial};
use messages::automations::rules::log::Named;
use messages::automations::rules::log_counts::{self, Tally};
use messages::automations::rules::time_triggers;
use messages::automations::trigger_event::TriggerEvent;
use messages::lists::conversation_lists::{self, Filter, Scope, Summary};
use messages::organisation::rights::Right::{
    ManageAutomations, ManageConversations, UseDesk, ViewConversations,
};
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Problem, Result};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk, ViewConversations]:
            "conversations/automations" => desk::automations;
        [UseDesk, ManageConversations]:
            "conversations/macro-reply" => desk::macro_reply,
            "conversations/run-rule" => desk::run_rule;
        [ManageAutomations]:
            "rules" => list,
            "rules/check" => check,
            "rules/zendesk-names" => zendesk_names::list,
            "rules/save" => save,
            "rules/enable" => enable,
            "rules/delete" => delete,
            "rules/move" => reorder,
            "rules/recent" => recent,
            "rules/try" => try_out,
            "rules/log" => log::list,
            "rules/firing" => log::open,
            "rules/retry" => log::retry;
    },
    not_audited: &[
        "conversations/automations",
        "rules",
        "rules/check",
        "rules/zendesk-names",
        "rules/recent",
        "rules/log",
        "conversations/macro-reply",
        "rules/firing",
    ],
    audit_subjects: &[
        ("rules/", "/rule"),
        ("rules/", "/rule/name"),
        ("rules/", "/connection"),
        ("rules/", "/deed"),
        ("conversations/run-rule", "/rule"),
    ],
    with_large_body: &[],
};

/// Live conversations that are offered for a test, and as many ended ones.
const SAMPLES_MAX: usize = 10;

requests! {
    pub(super) struct CheckRule {
        rule: Rule,
    }

    pub(super) struct EnableRule {
        id: String,
        is_enabled: bool,
    }

    pub(super) struct MoveRule {
        id: String,
        /// The rule that it is to precede; empty: none.
        before: String,
    }

    pub(super) struct FindSamples {
        search: String,
    }

    pub(super) struct TryRule {
        rule: Rule,
        conversation: ConversationId,
        /// In its place, for a queue's trigger.
        queue: String,
    }
}

answers! {
    pub(super) struct RuleList {
        rules: Vec<RuleRow>,
        /// The names that conditions and placeholders can use.
        names: Vec<Term>,
        connections: Vec<RuleConnection>,
    }

    struct RuleRow {
        #[serde(flatten)]
        stored: StoredRule,
        #[serde(flatten)]
        tally: Tally,
    }

    struct RuleConnection {
        id: String,
        name: String,
        service: Service,
    }

    pub(super) struct RuleReview {
        problems: Vec<RuleProblem>,
    }

    /// A conversation that a rule can be tried on.
    pub(super) struct RuleSample {
        id: ConversationId,
        contact: Named,
        channel: Channel,
        queue_name: String,
        agent_name: String,
        started_at: i64,
        ended_at: Option<i64>,
    }
}

impl From<Summary> for RuleSample {
    fn from(summary: Summary) -> Self {
        Self {
            contact: Named::from(&summary),
            id: summary.conversation.id,
            channel: summary.conversation.channel,
            queue_name: summary.labels.queue_name,
            agent_name: summary.labels.agent_name,
            started_at: summary.conversation.started_at,
            ended_at: summary.conversation.ended_at,
        }
    }
}

pub(super) async fn list(caller: &Caller, _: Nothing) -> Result<RuleList> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let mut tallies = log_counts::of_rules(store, domain).await?;
    let row = |stored: StoredRule| RuleRow { tally: tallies.remove(&stored.id).unwrap_or_default(), stored };
    let rules = definitions::list(store, domain).await?.into_iter().map(row).collect();
    let connections = connections::list(store, domain).await?.into_iter();
    let connections =
        connections.map(|one| RuleConnection { id: one.id, name: one.name, service: one.service });
    Ok(RuleList { rules, names: TERMS.to_vec(), connections: connections.collect() })
}

pub(super) async fn check(caller: &Caller, CheckRule { rule }: CheckRule) -> Result<RuleReview> {
    Ok(RuleReview { problems: definitions::review(caller.store(), &caller.domain.id, &rule).await? })
}

pub(super) async fn save(caller: &Caller, change: Change) -> Result<Saved> {
    let mut tx = caller.store().begin().await?;
    let saved = definitions::save(&mut tx, &caller.domain.id, &caller.user.name, change).await?;
    tx.commit().await?;
    Ok(saved)
}

pub(super) async fn enable(caller: &Caller, EnableRule { id, is_enabled }: EnableRule) -> Result<Saved> {
    let mut tx = caller.store().begin().await?;
    let saved = definitions::enable(&mut tx, &caller.domain.id, &caller.user.name, &id, is_enabled).await?;
    tx.commit().await?;
    Ok(saved)
}

pub(super) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    definitions::delete(&mut tx, &caller.domain.id, &id).await?;
    done(tx).await
}

pub(super) async fn reorder(caller: &Caller, MoveRule { id, before }: MoveRule) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    definitions::reorder(&mut tx, &caller.domain.id, &id, &before).await?;
    done(tx).await
}

pub(super) async fn recent(caller: &Caller, FindSamples { search }: FindSamples) -> Result<Vec<RuleSample>> {
    let filter = Filter { search: search.trim().to_owned(), newest_first: true, ..Filter::default() };
    let mut samples = Vec::new();
    for scope in [Scope::Live(&caller.domain.id), Scope::Ended(&caller.domain.id)] {
        let page = conversation_lists::page(caller.store(), scope, &filter).await?;
        samples.extend(page.rows.into_iter().take(SAMPLES_MAX).map(RuleSample::from));
    }
    samples.sort_by_key(|sample| std::cmp::Reverse(sample.ended_at.unwrap_or(sample.started_at)));
    Ok(samples)
}

pub(super) async fn try_out(caller: &Caller, request: TryRule) -> Result<Trial> {
    let problems = definitions::review(caller.store(), &caller.domain.id, &request.rule).await?;
    if !problems.is_empty() {
        return Ok(Trial { problems, ..Trial::default() });
    }
    let trigger_event = trigger_event(caller, &request).await?;
    Ok(dry_run::run(caller.store(), &request.rule, &trigger_event, &caller.tier.url).await?)
}

/// The rule's event: the conversation's start, or any other as if it happened now.
async fn trigger_event(
    caller: &Caller,
    TryRule { rule, conversation, queue }: &TryRule,
) -> Result<TriggerEvent> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let event = rule.trigger.event();
    if event != Event::Queue {
        let conversation = find(caller, conversation).await?;
        return Ok(match event {
            Event::Started => TriggerEvent::start(store, &conversation).await?,
            _ => TriggerEvent::present(store, &conversation, event).await?,
        });
    }
    if !cluster_config::list(store, domain, Kind::Queue).await?.iter().any(|own| own.id == *queue) {
        return Err(Problem::unknown("queue"));
    }
    Ok(time_triggers::queue_event(store, domain, queue).await?)
}
