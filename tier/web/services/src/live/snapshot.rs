//! A domain at one moment, with the parts that its viewers have selected.

use super::day::Day;
use super::rows::{Agent, Queue, Touchpoint};
use super::table::Table;
use super::tallies::Recent;
use messages::ConversationId;
use messages::lists::conversation_lists::{Filter, Summary};
use messages::reporting::live::current::Load;
use messages::reporting::live::index::Listing;
use messages::reporting::live::period::Period;
use messages::self_service::runs::ActiveRuns;
use serde::Serialize;
use std::collections::HashMap;
use std::sync::Arc;
use ts_rs::TS;
use web_base::Problem;

/// The parts of a snapshot in which viewers differ. Equal parts are computed once.
#[derive(Debug, Clone)]
pub struct Selection {
    /// The time zone of "today".
    pub zone: String,
    pub period: Period,
    /// The list of conversations, within the viewer's rights; optional.
    pub list: Option<Filter>,
}

/// The age of a snapshot's sources.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, TS)]
#[ts(rename = "LiveStatus")]
pub(super) struct Status {
    /// The time of the computation.
    pub(super) at: i64,
    /// The delay of the store behind the cluster.
    pub(super) lag_ms: i64,
    /// The number of late jobs.
    pub(super) delayed: i64,
    /// Without the cluster's response, the agents' loads are missing.
    pub(super) has_routing: bool,
}

/// The parts that all viewers get.
#[derive(Clone, Default)]
pub(super) struct Common {
    pub(super) status: Status,
    pub(super) queues: Arc<Table<Queue>>,
    pub(super) agents: Arc<Table<Agent>>,
    pub(super) loads: Arc<Table<Load>>,
    pub(super) touchpoints: Arc<Table<Touchpoint>>,
}

/// The parts that take longer, and may be some seconds older.
#[derive(Clone, Default)]
pub(super) struct Figures {
    pub(super) flows: Arc<Table<ActiveRuns>>,
    /// By time zone.
    pub(super) days: HashMap<String, Day>,
    pub(super) recent: Arc<Recent>,
}

/// A page of conversations.
#[derive(Clone, Default)]
pub(super) struct List {
    pub(super) rows: Arc<Table<Summary>>,
    pub(super) outline: Arc<Outline>,
    /// The refusal of its filter.
    pub(super) problem: Option<Problem>,
}

impl List {
    pub(super) fn next(&self, Listing { page, count }: Listing) -> Self {
        let ids = page.rows.iter().map(|row| row.conversation.id.clone()).collect();
        let outline = Arc::new(Outline { ids, count, next: page.next });
        Self { rows: self.rows.next(page.rows), outline, problem: None }
    }
}

/// The order of a page, and its place in the list.
#[derive(Debug, Clone, Default, PartialEq, Serialize, TS)]
#[ts(rename = "LiveOutline")]
pub(super) struct Outline {
    pub(super) ids: Vec<ConversationId>,
    /// The length of the whole list.
    pub(super) count: i64,
    pub(super) next: Option<(i64, String)>,
}

#[derive(Clone, Default)]
pub(super) struct Snapshot {
    pub(super) common: Common,
    pub(super) figures: Figures,
    pub(super) lists: HashMap<Filter, List>,
}
