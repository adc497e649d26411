//! Cases that have stayed in one state for a time. A case keeps the longest time that it has been found to pass.

use crate::automations::rules::enabled::EnabledRule;
use crate::automations::trigger_event::{Event, TriggerEvent};
use crate::automations::triggers;
use crate::base::limits::PAGE;
use crate::cases::state::{FINISHED, State, UNSOLVED};
use crate::cases::{changes, locking};
use crate::{CaseId, Result, Store};
use flows::rule::Trigger;
use std::collections::BTreeSet;

fn limit(rule: &EnabledRule) -> Option<(State, u32)> {
    let Trigger::TimePassed { state, after_s } = &rule.content.trigger else { return None };
    Some((State::from_word(state)?, *after_s))
}

/// Fires for the cases that have passed the time of one of a domain's rules since it was enabled.
pub(super) async fn watch(store: &Store, domain: &str, rules: &[EnabledRule]) -> Result {
    let limits: BTreeSet<(State, u32)> = rules.iter().filter_map(limit).collect();
    for (rule, (state, limit_s)) in rules.iter().filter_map(|rule| Some((rule, limit(rule)?))) {
        // Solved cases stay solved in the table, so the search for those goes back one day, not to the start of the rule.
        let limit_ms = i64::from(limit_s) * 1_000;
        let (states, since) = match state {
            State::Solved => (FINISHED, rule.armed_at.max(store.now() - crate::DAY_MS)),
            _ => (UNSOLVED, rule.armed_at),
        };
        let sql = format!(
            "SELECT id FROM support_case WHERE domain = $1 AND {states} AND state = $2
            AND state_since BETWEEN $3 AND $4 AND time_passed_s < $5 LIMIT {PAGE}"
        );
        let values = args![domain, state, since - limit_ms, store.now() - limit_ms, i64::from(limit_s)];
        let mut has_more = true;
        while has_more {
            let due: Vec<CaseId> = store.all(&sql, values.clone()).await?;
            has_more = due.len() == PAGE;
            for id in &due {
                fire(store, id, &limits).await?;
            }
        }
    }
    Ok(())
}

/// Fires for each time that a case has newly passed.
async fn fire(store: &Store, id: &CaseId, limits: &BTreeSet<(State, u32)>) -> Result {
    let mut tx = store.begin().await?;
    let mut case = locking::lock(&tx, id).await?;
    for &(state, limit_s) in limits {
        let at = case.state_since + i64::from(limit_s) * 1_000;
        if state != case.state || i64::from(limit_s) <= case.time_passed_s || at > tx.now() {
            continue;
        }
        case.time_passed_s = limit_s.into();
        if case.state_at(at) == state {
            let event = TriggerEvent {
                passed_s: Some(limit_s),
                ..TriggerEvent::of_case(&case, Event::TimePassed, at)
            };
            triggers::raise(&mut tx, event).await?;
        }
    }
    changes::save(&tx, &mut case).await?;
    tx.commit().await
}
