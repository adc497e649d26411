//! A client that changes decline reasons. It has its own random stream, so it does not affect the choices of other
//! clients.

use super::caller::{Caller, Tries, change};
use super::domain::Domain;
use crate::determinism::Draw;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use std::sync::Arc;
use std::time::Duration;

/// Who acts.
const NAME: &str = "declines@example.org";
/// Of domains: those that list reasons.
const LISTING: f64 = 0.5;
/// Mean time between two acts.
const EVERY: Duration = Duration::from_secs(10);

/// Acts until everybody is to finish. What was set stays then: it excludes nobody for long.
pub(super) async fn run(client_domain: Arc<Domain>, mut caller: Caller) {
    if !caller.draw.chance(LISTING) {
        return;
    }
    let mut tries = Tries::default();
    while tries.another(&mut caller).await && !set(&client_domain, &mut caller).await {}
    while caller.acts_again(&client_domain, EVERY).await {
        set(&client_domain, &mut caller).await;
    }
}

/// Lists other reasons; whether the domain has them.
async fn set(client_domain: &Domain, caller: &mut Caller) -> bool {
    let request = v1::SetDeclineReasonsRequest {
        mutation: None,
        supervisor: NAME.to_owned(),
        domain: client_domain.domain.to_string(),
        reasons: reasons(&mut caller.draw),
    };
    change!(caller, "set_decline_reasons", AdminClient, set_decline_reasons, request)
}

/// What desks say when they decline, and something that they never say; now and then none, or what cannot be.
fn reasons(draw: &mut Draw) -> Vec<v1::DeclineReason> {
    if draw.chance(0.15) {
        return Vec::new();
    }
    let one = |draw: &mut Draw, reason: &str| v1::DeclineReason {
        reason: reason.to_owned(),
        excluded_ms: *draw.pick(&[0, 500, 2_000, 5_000]),
    };
    let mut reasons = vec![one(draw, "not now"), one(draw, "wrong skill")];
    if draw.chance(0.05) {
        reasons.push(one(draw, "not now"));
    }
    reasons
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reasons_exclude_for_a_moment_and_are_sound_as_a_rule() {
        let all: Vec<_> = (0..400).map(|seed| reasons(&mut Draw::new(seed, "declines"))).collect();
        let none = all.iter().filter(|reasons| reasons.is_empty()).count();
        let unsound = all.iter().filter(|reasons| reasons.len() > 2).count();
        assert!((30..100).contains(&none) && (5..40).contains(&unsound), "{none} {unsound}");
        assert!(all.iter().flatten().all(|listed| listed.excluded_ms <= 5_000));
    }
}
