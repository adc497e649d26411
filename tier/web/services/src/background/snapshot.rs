//! Reconciles the store with a snapshot of a domain: at first, after lost events, and after a restore of the cluster.

use super::events::{arrival, is_in_hours, wall_time};
use client::Picture;
use messages::accounts::cluster_config::{self, Kind};
use messages::accounts::domains::Domain;
use messages::conversations::conversation::{Conversation, Origin, Stage};
use messages::conversations::routing_events::{self, Arrival, Change, Wait};
use messages::reporting::facts::{self, closed_hours, legs, presence};
use messages::voice::calls::{self, Decision};
use messages::{Result, Tx};
use proto::v1;
use std::collections::{HashMap, HashSet};
use web_base::cluster::directory;
use workforce::configuration::criteria;

pub(super) async fn apply(tx: &mut Tx, domain: &Domain, snapshot: Picture) -> Result {
    let at = tx.now();
    tx.set_replay(None);
    messages::maintenance::restore::note_lost_events(tx, &domain.id).await?;
    facts::mark_gap(tx, &domain.id, at).await?;
    for queue in &snapshot.queues {
        let is_open = queue.hours.as_ref().is_none_or(|hours| is_in_hours(hours.state()));
        closed_hours::set_open(tx, &domain.id, &queue.id, is_open, at).await?;
    }
    let mut present: Vec<_> = snapshot.queues.into_iter().map(directory::queue).collect();
    present.extend(snapshot.agents.into_iter().map(directory::agent));
    present.extend(snapshot.touchpoints.into_iter().map(directory::touchpoint));
    replace_resources(tx, &domain.id, &present, at).await?;

    let wall = |log_us| wall_time(log_us, snapshot.header.now_us, at);
    let live: HashMap<&str, &v1::Conversation> =
        snapshot.conversations.iter().map(|live| (live.id.as_str(), live)).collect();
    let mut kept = HashMap::new();
    for stored in routing_events::all_live(tx, &domain.id).await? {
        routing_events::apply(tx, &stored.id, Change::Event("gap", String::new()), at).await?;
        // A restored cluster reuses ids.
        if live
            .get(stored.routing.as_str())
            .is_some_and(|live| live.reference == *stored.id || stored.origin == Origin::External)
        {
            kept.insert(stored.routing.clone(), stored);
        } else {
            routing_events::lose(tx, &stored.id, at).await?;
        }
    }
    for live in &snapshot.conversations {
        let stored = match kept.remove(&live.id) {
            Some(stored) => stored,
            None => {
                let id = routing_events::arrive(
                    tx,
                    domain,
                    &arrival!(live, id, live.hops),
                    wall(live.arrived_at_us),
                )
                .await?;
                let Some(id) = id else { continue };
                messages::conversations::conversation::get(tx, &id).await?
            }
        };
        for change in changes(&stored, live, live.deadline_us.map_or(at, wall)) {
            routing_events::apply(tx, &stored.id, change, at).await?;
        }
        if stored.is_call {
            for decision in call_decisions(live) {
                calls::follow(tx, &live.id, decision).await?;
            }
        }
    }
    // The true start of the segments that were opened here is unknown.
    legs::mark_all_gaps(tx, &domain.id).await
}

async fn replace_resources(
    tx: &mut Tx,
    domain: &str,
    present: &[cluster_config::Resource],
    at: i64,
) -> Result {
    let ids: HashSet<&String> = present.iter().map(|resource| &resource.id).collect();
    for kind in [Kind::Queue, Kind::Agent, Kind::Touchpoint] {
        for stored in cluster_config::list(tx, domain, kind).await? {
            if !stored.deleted && !ids.contains(&stored.id) {
                routing_events::delete_resource(tx, domain, &stored.id, at).await?;
            }
        }
    }
    for resource in present {
        messages::automations::rules::follow_rename(tx, resource).await?;
        cluster_config::save(tx, resource).await?;
        if resource.kind == Kind::Agent {
            let change =
                presence::Change { online: Some(resource.online), presence: Some(&resource.presence) };
            presence::record(tx, domain, &resource.id, change, at).await?;
        }
    }
    Ok(())
}

fn call_decisions(live: &v1::Conversation) -> Vec<Decision> {
    let offers = live.offer.iter().chain(&live.also_offered).map(|offer| offer.id.clone());
    let mut decisions = vec![Decision::Offers(offers.collect())];
    decisions.extend(live.callback.iter().map(|callback| Decision::Booked(callback.contact.clone())));
    decisions
}

fn changes(stored: &Conversation, live: &v1::Conversation, deadline: i64) -> Vec<Change> {
    let waiting = |stage| Change::Waiting(Wait { stage, queues: live.queues.clone(), ..Wait::default() });
    let mut changes = match live.stage() {
        v1::Stage::Assigned | v1::Stage::Wrapping if stored.owner == live.agent => Vec::new(),
        v1::Stage::Assigned | v1::Stage::Wrapping => {
            vec![Change::CameFrom(live.queues.clone()), Change::Assigned(live.agent.clone())]
        }
        v1::Stage::InInbox => vec![waiting(Stage::Inbox)],
        v1::Stage::Transferring => vec![Change::Released],
        _ => vec![waiting(Stage::Queued)],
    };
    // The criteria come first, because a new segment copies them.
    if let Some(asked) = live.seeking.as_ref().and_then(|seeking| seeking.criteria.clone()) {
        changes.insert(0, Change::Criteria(criteria::from_api(asked)));
    }
    if live.stage() == v1::Stage::Wrapping {
        changes.extend([Change::ContactEnded, Change::Wrapping(deadline)]);
    }
    changes.push(Change::Priority(live.priority.into()));
    changes
}
