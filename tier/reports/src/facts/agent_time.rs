//! Calculates agents' time by splitting each status interval wherever their open conversations change.

use super::Values;
use crate::dictionary::Series;
use crate::period::{HOUR_MS, floor};
use messages::organisation::team_changes::team_at;
use messages::{DAY_MS, Db, Result};
use std::collections::HashMap;
use std::ops::Range;

/// Legs up to this length are found through the index `leg_short`, and longer ones through `leg_long`.
const SHORT_LEG_MS: i64 = HOUR_MS;
/// Longer status intervals are found through the index `presence_long`.
const SHORT_SPAN_MS: i64 = DAY_MS;

record! {
    /// An interval in which a signed-in agent had one status.
    pub struct Span {
        agent: String,
        intent: String,
        reason: String,
        capacity: Option<i64>,
        began_at: i64,
        ended_at: Option<i64>,
        expected_ms: Option<i64>,
        is_paid: Option<i64>,
        is_productive: Option<i64>,
    }
}

record! {
    /// An agent has joined a team, or left its team.
    pub struct TeamChange { agent: String, since: i64, team: String }
}

record! {
    /// A leg with its agent.
    pub struct Work { agent: String, points: Option<i64>, answered_at: i64, ended_at: Option<i64> }
}

/// An agent's conversations from a moment on.
#[derive(Debug, Clone, Copy, Default)]
struct Load {
    since: i64,
    conversations: i64,
    points: i64,
    /// The conversations whose points are not known.
    unweighed: i64,
}

/// The status intervals and legs that overlap a time range.
pub(crate) struct AgentTime {
    time: Range<i64>,
    /// Each with its agent's team at the start of the time range.
    spans: Vec<(Span, String)>,
    /// The later changes, in their order.
    team_changes: Vec<TeamChange>,
    work: Vec<Work>,
}

impl AgentTime {
    /// Intervals and legs that are still open count up to the end of `time`.
    pub(crate) async fn read(db: &Db, domain: &str, time: Range<i64>) -> Result<Self> {
        let (columns, team) = (Span::columns("p"), team_at("p.agent", "$2"));
        let select = format!("SELECT {columns}, {team} FROM presence p WHERE domain = $1 AND online = 1");
        let sql = format!(
            "{select} AND ended_at > $2 AND ended_at <= $3 + {SHORT_SPAN_MS} AND began_at < $3
                AND ended_at - began_at <= {SHORT_SPAN_MS}
            UNION ALL {select} AND ended_at > $2 AND began_at < $3 AND ended_at - began_at > {SHORT_SPAN_MS}
            UNION ALL {select} AND ended_at IS NULL AND began_at < $3"
        );
        let spans: Vec<(Span, String)> = db.all(&sql, args![domain, time.start, time.end]).await?;
        let select =
            format!("SELECT {} FROM leg l WHERE domain = $1 AND answered_at < $3", Work::columns("l"));
        let sql = format!(
            "{select} AND ended_at > $2 AND ended_at <= $3 + {SHORT_LEG_MS} AND ended_at - waiting_at <= {SHORT_LEG_MS}
            UNION ALL {select} AND ended_at > $2 AND ended_at - waiting_at > {SHORT_LEG_MS}
            UNION ALL {select} AND ended_at IS NULL AND agent > ''"
        );
        if spans.is_empty() {
            return Ok(Self { time, spans, team_changes: Vec::new(), work: Vec::new() });
        }
        let work = db.all(&sql, args![domain, time.start, time.end]).await?;
        let sql = "SELECT agent, since, team FROM team_change WHERE since > $1 AND since < $2 ORDER BY since";
        let team_changes = db.all(sql, args![time.start, time.end]).await?;
        Ok(Self { time, spans, team_changes, work })
    }

    /// The number of rows that were read.
    pub(crate) fn rows(&self) -> usize {
        self.spans.len() + self.work.len()
    }

    /// Calls `take` with the start, keys and values of each interval without a change. None crosses a multiple of `step_ms`.
    pub(crate) fn observe(&self, step_ms: i64, mut take: impl FnMut(i64, [&str; 3], &Values)) {
        let loads = self.loads();
        let mut values = Values::default();
        let mut team_changes: HashMap<&str, Vec<&TeamChange>> = HashMap::new();
        self.team_changes
            .iter()
            .for_each(|change| team_changes.entry(&change.agent).or_default().push(change));
        for (span, first_team) in &self.spans {
            let moves = team_changes.get(span.agent.as_str()).map_or(&[][..], Vec::as_slice);
            let own = loads.get(span.agent.as_str()).map_or(&[][..], Vec::as_slice);
            let presence = span.presence();
            let end = span.ended_at.unwrap_or(i64::MAX).min(self.time.end);
            let mut at = span.began_at.max(self.time.start);
            while at < end {
                let (past, coming) = own.split_at(own.partition_point(|load| load.since <= at));
                let (past_moves, coming_moves) =
                    moves.split_at(moves.partition_point(|change| change.since <= at));
                let next_load = coming.first().map_or(end, |load| load.since);
                let next_move = coming_moves.first().map_or(end, |change| change.since);
                let until = next_load.min(next_move).min(end).min(floor(at, step_ms) + step_ms);
                span.observe(past.last().copied().unwrap_or_default(), at..until, &mut values);
                let team = past_moves.last().map_or(first_team, |change| &change.team);
                take(at, [&span.agent, &presence, team], &values);
                at = until;
            }
        }
    }

    /// Each agent's loads, in the order of time.
    fn loads(&self) -> HashMap<&str, Vec<Load>> {
        let mut loads: HashMap<&str, Vec<Load>> = HashMap::new();
        for Work { agent, points, answered_at, ended_at } in &self.work {
            let change = |since, sign: i64| Load {
                since,
                conversations: sign,
                points: sign * points.unwrap_or(0),
                unweighed: sign * i64::from(points.is_none()),
            };
            let changes = loads.entry(agent).or_default();
            changes.push(change(*answered_at, 1));
            changes.extend(ended_at.map(|ended_at| change(ended_at.max(*answered_at), -1)));
        }
        for changes in loads.values_mut() {
            changes.sort_unstable_by_key(|change| change.since);
            let mut before = Load::default();
            for load in changes {
                load.conversations += before.conversations;
                load.points += before.points;
                load.unweighed += before.unweighed;
                before = *load;
            }
        }
        loads
    }
}

impl Span {
    fn presence(&self) -> String {
        match self.intent.as_str() {
            "unavailable" => format!("unavailable:{}", self.reason),
            other => other.to_owned(),
        }
    }

    fn observe(&self, load: Load, time: Range<i64>, values: &mut Values) {
        let ms = time.end - time.start;
        let is_busy = load.conversations > 0;
        let is_idle = !is_busy && self.intent == "available";
        let ms_if = |applies: bool| if applies { ms } else { 0 };
        values.clear();
        values.add(Series::Online, ms);
        values.add(Series::Busy, ms_if(is_busy));
        values.add(Series::Idle, ms_if(is_idle));
        values.add(Series::BusyOrIdle, ms_if(is_busy || is_idle));
        let is_working = is_busy || self.intent != "unavailable";
        values.add(Series::Paid, ms_if(is_working || self.is_paid != Some(0)));
        values.add(Series::Productive, ms_if(is_working || self.is_productive == Some(1)));
        let overrun_ms = |expected_ms: i64| time.end - time.start.max(self.began_at + expected_ms);
        values.add(Series::Overrun, self.expected_ms.map_or(0, overrun_ms));
        values.add(Series::Held, load.conversations * ms);
        if let Some(capacity) = self.capacity.filter(|_| load.unweighed == 0) {
            values.add(Series::Points, load.points * ms);
            values.add(Series::Capacity, capacity * ms_if(is_busy || is_idle));
        }
    }
}
