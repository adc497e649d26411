//! One viewer's part of a snapshot, and the changes that its page gets.

use super::day::{Curve, Day};
use super::rows::{Agent, Queue, Touchpoint};
use super::snapshot::{Common, List, Outline, Selection, Snapshot, Status};
use super::table::{Rows, Table};
use super::tallies::{AgentTally, QueueTally};
use messages::lists::conversation_lists::Summary;
use messages::organisation::area::Area;
use messages::reporting::live::current::Load;
use messages::reporting::live::period::Period;
use messages::reporting::live::wallboard_scope::Scope;
use messages::self_service::runs::ActiveRuns;
use std::sync::Arc;
use web_base::Problem;
use web_base::problem::Refusal;

/// A test of rows, unless the viewer sees them all.
fn within<Row>(area: &Area, sees: impl Fn(&Row) -> bool) -> Option<impl Fn(&Row) -> bool> {
    (!area.is_whole).then_some(sees)
}

/// The tables of one selection. The default is that of a page which has nothing yet.
#[derive(Default)]
pub struct ViewerFilter {
    common: Common,
    flows: Arc<Table<ActiveRuns>>,
    day: Day,
    queue_tallies: Arc<Table<QueueTally>>,
    list: List,
}

/// An update for a page. A part without changes is null.
#[derive(Default, serde::Serialize, ts_rs::TS)]
#[ts(rename = "LiveChanges")]
pub struct Changes {
    status: Status,
    queues: Option<Rows<Queue>>,
    agents: Option<Rows<Agent>>,
    loads: Option<Rows<Load>>,
    touchpoints: Option<Rows<Touchpoint>>,
    flows: Option<Rows<ActiveRuns>>,
    queue_tallies: Option<Rows<QueueTally>>,
    agent_tallies: Option<Rows<AgentTally>>,
    curves: Option<Rows<Curve>>,
    former_curves: Option<Rows<Curve>>,
    conversations: Option<Rows<Summary>>,
    outline: Option<Outline>,
    /// For as long as the list's filter is refused.
    list_problem: Option<Refusal>,
}

impl ViewerFilter {
    /// `None` if the snapshot is older than the selection.
    pub(super) fn of(snapshot: &Snapshot, selection: &Selection) -> Option<Self> {
        let day = snapshot.figures.days.get(&selection.zone)?;
        let queue_tallies = match selection.period {
            Period::Today => &day.queue_tallies,
            period => snapshot.figures.recent.tallies.get(&period)?,
        };
        let list = match &selection.list {
            Some(filter) => snapshot.lists.get(filter)?.clone(),
            None => List::default(),
        };
        Some(Self {
            common: snapshot.common.clone(),
            flows: Arc::clone(&snapshot.figures.flows),
            day: day.clone(),
            queue_tallies: Arc::clone(queue_tallies),
            list,
        })
    }

    /// The changes for a page that shows an earlier snapshot under the same rights. Conversations have an area of their own.
    pub fn since(&self, former: &Self, area: &Area, readable: &Area) -> Changes {
        let (now, then) = (&self.common, &former.common);
        let (day, former_day) = (&self.day, &former.day);
        let sees_flow = |row: &ActiveRuns| {
            area.has_any_queue(
                now.touchpoints.get(&row.touchpoint).map_or(&[], |touchpoint| &touchpoint.queues),
            )
        };
        let sees_load = |row: &Load| area.has_queue(&row.queue) || area.has_any_queue(&row.queues);
        let sees_agent = |row: &Agent| area.has_any_queue(&row.queues) || area.has_member(&row.id);
        let sees_touchpoint = |row: &Touchpoint| area.has_any_queue(&row.queues);
        let sees_queue_tally = |row: &QueueTally| area.has_queue(&row.queue);
        let sees_agent_tally = |row: &AgentTally| area.has_work(&row.queue, &row.agent);
        let sees_curve = |row: &Curve| area.has_queue(&row.queue);
        let sees_conversation =
            |row: &Summary| readable.has_work(&row.conversation.queue, &row.conversation.owner);
        Changes {
            status: now.status,
            queues: now.queues.since(&then.queues, within(area, |row: &Queue| area.has_queue(&row.id))),
            agents: now.agents.since(&then.agents, within(area, sees_agent)),
            loads: now.loads.since(&then.loads, within(area, sees_load)),
            touchpoints: now.touchpoints.since(&then.touchpoints, within(area, sees_touchpoint)),
            flows: self.flows.since(&former.flows, within(area, sees_flow)),
            queue_tallies: self.queue_tallies.since(&former.queue_tallies, within(area, sees_queue_tally)),
            agent_tallies: day.agent_tallies.since(&former_day.agent_tallies, within(area, sees_agent_tally)),
            curves: day.curves.since(&former_day.curves, within(area, sees_curve)),
            former_curves: day.former_curves.since(&former_day.former_curves, within(area, sees_curve)),
            conversations: self.list.rows.since(&former.list.rows, within(readable, sees_conversation)),
            outline: (self.list.outline != former.list.outline).then(|| Outline::clone(&self.list.outline)),
            list_problem: self.list.problem.as_ref().map(Problem::refusal),
        }
    }

    /// The same for a wallboard link. It gets only the parts named here, none of which describes a customer.
    pub(super) fn for_wallboard_since(&self, former: &Self, scope: &Scope) -> Changes {
        let (now, then) = (&self.common, &former.common);
        let sees_queue = |row: &Queue| scope.has_queue(&row.id);
        let sees_agent = |row: &Agent| scope.has_agent(&row.id, &row.queues);
        let shown_agent =
            |row: &Agent| if scope.shows_names_of(&row.team) { row.clone() } else { row.without_name() };
        let sees_load =
            |row: &Load| scope.has_queue(&row.queue) || row.queues.iter().any(|queue| scope.has_queue(queue));
        let sees_tally = |row: &QueueTally| scope.has_queue(&row.queue);
        let sees_curve = |row: &Curve| scope.has_queue(&row.queue);
        Changes {
            status: now.status,
            queues: now.queues.since(&then.queues, Some(sees_queue)),
            agents: now.agents.mapped_since(&then.agents, sees_agent, shown_agent),
            loads: now.loads.since(&then.loads, Some(sees_load)),
            queue_tallies: self.queue_tallies.since(&former.queue_tallies, Some(sees_tally)),
            curves: self.day.curves.since(&former.day.curves, Some(sees_curve)),
            former_curves: self.day.former_curves.since(&former.day.former_curves, Some(sees_curve)),
            ..Changes::default()
        }
    }
}
