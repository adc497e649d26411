//! A client that changes how many devices an agent may use. It has its own random stream, so it does not affect the
//! choices of other clients. The extra devices are the desks' second tabs.

use super::caller::{Caller, Tries, change};
use super::domain::Domain;
use crate::determinism::Draw;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use std::sync::Arc;
use std::time::Duration;

/// Who acts.
const NAME: &str = "devices@example.org";
/// Of domains: those whose agents may be on several.
const SEVERAL: f64 = 0.5;
/// Mean time between two acts.
const EVERY: Duration = Duration::from_secs(15);

/// Acts until everybody is to finish. What holds then holds to the end.
pub(super) async fn run(client_domain: Arc<Domain>, mut caller: Caller) {
    if !caller.draw.chance(SEVERAL) {
        return;
    }
    let mut tries = Tries::default();
    while tries.another(&mut caller).await && !set(&client_domain, &mut caller).await {}
    while caller.acts_again(&client_domain, EVERY).await {
        set(&client_domain, &mut caller).await;
    }
}

/// Lets agents be on another number of devices; whether they may.
async fn set(client_domain: &Domain, caller: &mut Caller) -> bool {
    let request = v1::SetDevicesRequest {
        mutation: None,
        supervisor: NAME.to_owned(),
        domain: client_domain.domain.to_string(),
        most: most(&mut caller.draw),
    };
    change!(caller, "set_devices", AdminClient, set_devices, request)
}

/// Now and then one, or what cannot be.
fn most(draw: &mut Draw) -> u32 {
    if draw.chance(0.05) { 5 } else { *draw.pick(&[1, 2, 2, 3, 4]) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_are_several_as_a_rule_and_seldom_too_many() {
        let all: Vec<u32> = (0..400).map(|seed| most(&mut Draw::new(seed, "devices"))).collect();
        let of = |least: u32, most: u32| all.iter().filter(|one| (least..=most).contains(one)).count();
        assert!(of(2, 4) > 250 && (40..130).contains(&of(1, 1)) && (5..40).contains(&of(5, 5)));
    }
}
