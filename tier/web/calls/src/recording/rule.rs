//! Reads whether a call is to be recorded, again after each change of its queue.

use crate::prompts;
use crate::shared::{PAUSE, with_timeout};
use crate::situation::Situation;
use audio::Clip;
use messages::ConversationId;
use messages::accounts::domains;
use messages::self_service::runs;
use messages::voice::calls::Direction;
use messages::voice::prompts::Reference;
use messages::voice::recordings::live::Status;
use messages::voice::recordings::{settings, usage};
use std::sync::Arc;
use tokio::task::JoinSet;
use web_base::{Result, Tier};

pub(super) enum Rule {
    NotRecorded,
    /// No queue decides, so a recording neither starts nor stops.
    NoQueue,
    Recorded {
        announcement: Clip,
        records_hold: bool,
    },
    /// It should be recorded, but cannot be for this reason.
    Impossible(Status),
}

/// What the rule depends on.
#[derive(Clone, PartialEq)]
struct Route {
    domain: String,
    direction: Direction,
    queue: Option<String>,
}

pub(super) struct Reader {
    tier: Arc<Tier>,
    id: ConversationId,
    route: Option<Route>,
    /// It has one task at most.
    reading: JoinSet<Rule>,
    rule: Option<Rule>,
}

impl Reader {
    pub(super) fn new(tier: &Arc<Tier>, id: &ConversationId) -> Self {
        Self { tier: Arc::clone(tier), id: id.clone(), route: None, reading: JoinSet::new(), rule: None }
    }

    pub(super) fn follow(&mut self, Situation { call_state, queue, .. }: &Situation) {
        // No announcement may delay a call for help, and nothing is recorded without one.
        if call_state.is_emergency {
            self.rule = Some(Rule::NotRecorded);
            return;
        }
        // Only the store knows which of several queues has offered the call, but it may lag behind the cluster.
        let is_store_current = queue.is_some() && call_state.queues.first() == queue.as_ref();
        let route = Route {
            domain: call_state.domain.clone(),
            direction: call_state.call.direction,
            queue: if is_store_current { Some(call_state.queue.clone()) } else { queue.clone() },
        };
        if !call_state.is_open || self.route.as_ref() == Some(&route) {
            return;
        }
        self.route = Some(route.clone());
        self.rule = None;
        self.reading = JoinSet::new();
        self.reading.spawn(read_with_retries(Arc::clone(&self.tier), self.id.clone(), route));
    }

    pub(super) async fn changed(&mut self) {
        match self.reading.join_next().await {
            Some(rule) => self.rule = rule.ok(),
            None => std::future::pending().await,
        }
    }

    /// `None` while it is being read.
    pub(super) fn current(&self) -> Option<&Rule> {
        self.rule.as_ref()
    }
}

async fn read_with_retries(tier: Arc<Tier>, id: ConversationId, route: Route) -> Rule {
    loop {
        match with_timeout(read(&tier, &id, &route)).await {
            Ok(rule) => return rule,
            Err(problem) if problem.is_transient() => tokio::time::sleep(PAUSE).await,
            Err(problem) => {
                tracing::warn!(conversation = %id, %problem, "the announcement of a recording cannot be read");
                return Rule::Impossible(Status::NoAnnouncement);
            }
        }
    }
}

async fn read(tier: &Tier, id: &ConversationId, route: &Route) -> Result<Rule> {
    let store = &tier.store;
    let settings = settings::get(store, &route.domain).await?;
    if !settings.covers(route.direction, route.queue.as_deref()) {
        return Ok(if route.queue.is_some() { Rule::NotRecorded } else { Rule::NoQueue });
    }
    let account = domains::get(store, &route.domain).await?.account;
    if usage::bytes(store, &account).await? >= tier.config.limits.recording_bytes() {
        return Ok(Rule::Impossible(Status::StorageFull));
    }
    let language = runs::language(store, id).await?;
    let clip = prompts::load(tier, &route.domain, &Reference::Name(settings.announcement), &language).await?;
    let recorded = |announcement| Rule::Recorded { announcement, records_hold: settings.records_hold };
    Ok(clip.map_or(Rule::Impossible(Status::NoAnnouncement), recorded))
}
