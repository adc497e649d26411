//! A client that changes idle timeouts and forces agents' statuses. It has its own random stream, so it does not affect
//! the choices of other clients.

use super::caller::{Caller, RetryPolicy, Settled, Tries, change, timed};
use super::domain::Domain;
use super::request::{mutation, request_id};
use crate::checks::{Asked, Opened};
use crate::determinism::Draw;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use proto::v1::intent::{Available, Intent, Unavailable};
use proto::v1::supervisor_client::SupervisorClient;
use routing::AgentId;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

/// Who acts.
const NAME: &str = "presence@example.org";
/// Of domains: those that have an idle timeout.
const WATCHED: f64 = 0.4;
/// Mean time between two acts.
const EVERY: Duration = Duration::from_secs(10);
/// Pause before agents are let go once more.
const TIDY: Duration = Duration::from_millis(1_000);

/// Runs until the finishing phase. Then no agent keeps a permanently forced status, and `free` ends. The last timeout
/// stays, since desks report user activity.
pub(super) async fn run(client_domain: Arc<Domain>, mut caller: Caller, free: Opened) {
    if !caller.draw.chance(WATCHED) {
        return;
    }
    let mut tries = Tries::default();
    while tries.another(&mut caller).await && !time_out(&client_domain, &mut caller).await {}
    let mut held: BTreeSet<AgentId> = BTreeSet::new();
    while caller.acts_again(&client_domain, EVERY).await {
        if caller.draw.chance(0.4) {
            time_out(&client_domain, &mut caller).await;
            continue;
        }
        let agent = caller.draw.pick(&client_domain.agents).id;
        // The outcome does not matter.
        held.insert(agent);
        presence(&mut caller, agent, true, RetryPolicy::ORDINARY).await;
        let wait = caller.draw.millis(500, 5_000);
        caller.sleep(wait).await;
        presence(&mut caller, agent, false, RetryPolicy::ORDINARY).await;
    }
    // A late command may force a status again, so this is checked until the end.
    let mut free = Some(free);
    while !held.is_empty() && !caller.is_over() && !client_domain.is_quarantined() {
        let mut all = true;
        for agent in &held {
            all &= presence(&mut caller, *agent, false, RetryPolicy::FOR_EVER).await;
        }
        if all {
            free = None;
        }
        caller.sleep(TIDY).await;
    }
    drop(free);
}

/// Gives the domain another timeout; whether it has it.
async fn time_out(client_domain: &Domain, caller: &mut Caller) -> bool {
    change!(
        caller,
        "set_idle_timeout",
        AdminClient,
        set_idle_timeout,
        v1::SetIdleTimeoutRequest {
            mutation: None,
            supervisor: NAME.to_owned(),
            domain: client_domain.domain.to_string(),
            after_ms: after_ms(&mut caller.draw),
        }
    )
}

/// Holds an agent to a coaching, or lets it go and work; whether that is so, or there is no such agent any more.
async fn presence(caller: &mut Caller, agent: AgentId, force: bool, retry_policy: RetryPolicy) -> bool {
    let intent = match force {
        true => Intent::Unavailable(Unavailable { reason: "coaching".to_owned() }),
        false => Intent::Available(Available {}),
    };
    let id = request_id(&mut caller.draw);
    let request = v1::SupervisorSetPresenceRequest {
        mutation: mutation(id),
        supervisor: NAME.to_owned(),
        agent: agent.to_string(),
        intent: Some(v1::Intent { intent: Some(intent) }),
        force,
    };
    let settled = caller
        .settle(&Asked::Presence(agent, !force), id, retry_policy, |line, deadline| {
            let request = request.clone();
            async move { SupervisorClient::new(line).set_presence(timed(request, deadline)).await }
        })
        .await;
    match settled {
        Settled::Done(..) => true,
        Settled::Refused(reason) => reason == "UNKNOWN_AGENT",
        Settled::Unknown => false,
    }
}

/// The shortest as a rule, so that some are idle in a run; now and then none, or what cannot be.
fn after_ms(draw: &mut Draw) -> Option<u64> {
    if draw.chance(0.1) {
        return None;
    }
    Some(if draw.chance(0.05) { 9_999 } else { *draw.pick(&[10_000, 10_000, 10_000, 15_000]) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_outs_are_short_and_sound_as_a_rule() {
        let all: Vec<_> = (0..400).map(|seed| after_ms(&mut Draw::new(seed, "presence"))).collect();
        let none = all.iter().filter(|after| after.is_none()).count();
        let unsound = all.iter().flatten().filter(|after| **after < 10_000).count();
        assert!((15..80).contains(&none) && (5..40).contains(&unsound), "{none} {unsound}");
    }
}
