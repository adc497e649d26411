//! The self-service rate. It is calculated from the reports' measures, so that both always agree.

use messages::Store;
use reports::{DataSet, Dimension, Filter, Language, Measure, Period, Query, Rights, Time, run_query};
use std::collections::BTreeMap;
use web_base::Result;
use web_base::api::answers;

answers! {
    /// What became of the conversations that customers started. The rate is `solved` divided by the sum of all three.
    #[derive(Default)]
    pub(super) struct SelfServiceOutcomes {
        /// A bot solved them, and they never reached a queue.
        pub(super) solved: i64,
        /// They ended in a flow in any other way, such as by the customer leaving.
        pub(super) unsolved: i64,
        /// They reached a queue or an agent.
        pub(super) to_agents: i64,
    }
}

pub(super) async fn by_day(
    store: &Store,
    domain: &str,
    period: &Period,
) -> Result<BTreeMap<String, SelfServiceOutcomes>> {
    let inbound = Query {
        data_set: DataSet::Legs,
        measures: vec![Measure::Inbound],
        custom_measures: Vec::new(),
        groupings: vec![Dimension::Day],
        filters: Vec::new(),
        period: period.clone(),
        time: Time::Calendar,
        compares: false,
    };
    let without_queue = Query {
        data_set: DataSet::Flows,
        measures: vec![Measure::BotSolved, Measure::RunsClosed, Measure::RunsLeft],
        filters: vec![Filter { dimension: Dimension::Queue, values: vec![String::new()] }],
        ..inbound.clone()
    };
    let rights = Rights::whole(domain);
    let count = |value: Option<f64>| value.unwrap_or_default() as i64;
    let mut days = BTreeMap::<String, SelfServiceOutcomes>::new();
    for row in run_query(store, &rights, &inbound, Language::default()).await?.rows {
        days.entry(row.keys[0].name.clone()).or_default().to_agents = count(row.values[0]);
    }
    for row in run_query(store, &rights, &without_queue, Language::default()).await?.rows {
        let [solved_sessions, closed, left] = [0, 1, 2].map(|measure| count(row.values[measure]));
        let day = days.entry(row.keys[0].name.clone()).or_default();
        // A run can have several bot sessions, and can continue after one.
        day.solved = solved_sessions.min(closed + left);
        day.unsolved = closed + left - day.solved;
    }
    Ok(days)
}
