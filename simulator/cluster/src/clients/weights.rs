//! A client that changes per-conversation weights and interruptible channels. It has its own random stream, so it does
//! not affect the choices of other clients.

use super::caller::{Caller, RetryPolicy, Tries, change, timed};
use super::domain::Domain;
use super::request::{mutation, request_id};
use crate::checks::{Asked, Stage};
use crate::determinism::Draw;
use proto::v1;
use proto::v1::Channel;
use proto::v1::admin_client::AdminClient;
use proto::v1::routing_client::RoutingClient;
use proto::v1::supervisor_client::SupervisorClient;
use std::sync::Arc;
use std::time::Duration;

/// Who acts.
const NAME: &str = "weights@example.org";
/// Of domains: those whose conversations may have a weight of their own.
const WEIGHING: f64 = 0.5;
/// Mean time between two acts.
const EVERY: Duration = Duration::from_secs(3);

/// Acts until everybody is to finish. What was set stays then.
pub(super) async fn run(client_domain: Arc<Domain>, mut caller: Caller) {
    if !caller.draw.chance(WEIGHING) {
        return;
    }
    let mut tries = Tries::default();
    while tries.another(&mut caller).await && !set(&client_domain, &mut caller).await {}
    let mut tries = Tries::default();
    while tries.another(&mut caller).await && !interrupt(&client_domain, &mut caller).await {}
    let mut number = 0;
    while caller.acts_again(&client_domain, EVERY).await {
        match caller.draw.range(0, 10) {
            0 => drop(set(&client_domain, &mut caller).await),
            10 => drop(interrupt(&client_domain, &mut caller).await),
            1..=3 => {
                number += 1;
                arrive(&client_domain, &mut caller, number).await;
            }
            4..=6 => reweigh(&client_domain, &mut caller, Stage::Assigned).await,
            _ => reweigh(&client_domain, &mut caller, Stage::Waiting).await,
        }
    }
}

/// Gives the domain other bounds; whether it has them.
async fn set(client_domain: &Domain, caller: &mut Caller) -> bool {
    let request = v1::SetWeightBoundsRequest {
        mutation: None,
        supervisor: NAME.to_owned(),
        domain: client_domain.domain.to_string(),
        bounds: Some(bounds(&mut caller.draw)),
    };
    change!(caller, "set_weight_bounds", AdminClient, set_weight_bounds, request)
}

/// Says which work can be interrupted from now on; whether that is so.
async fn interrupt(client_domain: &Domain, caller: &mut Caller) -> bool {
    let request = v1::SetInterruptibleRequest {
        mutation: None,
        supervisor: NAME.to_owned(),
        domain: client_domain.domain.to_string(),
        channels: interruptible(&mut caller.draw).into_iter().map(Into::into).collect(),
    };
    change!(caller, "set_interruptible", AdminClient, set_interruptible, request)
}

/// A conversation arrives with its own weight. On the voice channel that is refused.
async fn arrive(client_domain: &Domain, caller: &mut Caller, number: u32) {
    let id = request_id(&mut caller.draw);
    let reference = format!("weighed {number} of {}", client_domain.domain);
    let start = v1::StartRequest {
        mutation: mutation(id),
        touchpoint: caller.draw.pick(&client_domain.touchpoints).to_string(),
        customer: "weighed".to_owned(),
        reference: reference.clone(),
        weight: weight(&mut caller.draw),
        ..Default::default()
    };
    caller
        .settle(&Asked::Start(reference), id, RetryPolicy::ORDINARY, |line, deadline| {
            let start = start.clone();
            async move { RoutingClient::new(line).start(timed(start, deadline)).await }
        })
        .await;
}

/// One of those that are at this stage by the record has another weight.
async fn reweigh(client_domain: &Domain, caller: &mut Caller, stage: Stage) {
    let found = client_domain.history.some_at(client_domain.domain, stage, caller.draw.bits());
    let Some(conversation) = found else { return };
    let request = v1::SupervisorChangeWeightRequest {
        mutation: None,
        supervisor: NAME.to_owned(),
        conversation: conversation.to_string(),
        weight: weight(&mut caller.draw),
    };
    change!(caller, "change_weight", SupervisorClient, change_weight, request);
}

/// Now and then none.
fn weight(draw: &mut Draw) -> Option<u32> {
    (!draw.chance(0.1)).then(|| *draw.pick(&[5, 10, 15, 30, 60]))
}

/// As a rule one of those that there is much of; now and then nothing, or what cannot be.
fn interruptible(draw: &mut Draw) -> Vec<Channel> {
    if draw.chance(0.05) {
        return vec![Channel::Voice];
    }
    draw.pick(&[vec![Channel::Email], vec![Channel::Chat], vec![Channel::Chat, Channel::Email], vec![]])
        .clone()
}

fn bounds(draw: &mut Draw) -> v1::WeightBounds {
    let one = |draw: &mut Draw, channel: Channel| v1::ChannelBounds {
        channel: channel.into(),
        least: *draw.pick(&[1, 5, 10]),
        most: *draw.pick(&[30, 60, 100]),
    };
    let mut channels = vec![one(draw, Channel::Chat), one(draw, Channel::Email)];
    // Now and then it is asked for what cannot be, and refused.
    if draw.chance(0.05) {
        channels.push(one(draw, Channel::Voice));
    }
    v1::WeightBounds { channels }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bounds_leave_room_for_most_weights_and_are_sound_as_a_rule() {
        let (mut unsound, mut within) = (0, 0);
        for seed in 0..400 {
            let draw = &mut Draw::new(seed, "weights");
            let bounds = bounds(draw);
            unsound += u32::from(bounds.channels.len() > 2);
            let email = bounds.channels[1];
            within += u32::from(weight(draw).is_some_and(|own| (email.least..=email.most).contains(&own)));
        }
        assert!((5..40).contains(&unsound) && within > 200, "{unsound} {within}");
    }
}
