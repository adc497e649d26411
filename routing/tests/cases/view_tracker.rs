//! Incrementally updated views equal freshly built ones, and the incremental checks report nothing on a correct engine.

use crate::model::Model;
use crate::support::generator::Generator;
use crate::support::machine::{Engine, Machine};
use routing::invariants::{DomainHistory, Step, check_all};
use routing::view::DomainView;
use routing::{DomainId, Look, Shard, ViewTracker};
use std::collections::BTreeMap;

#[test]
fn a_tracked_view_equals_a_fresh_one() {
    for seed in 0..12 {
        let mut generator = Generator::new(seed);
        let (mut engine, mut model) = (Engine::new(), Model::default());
        let mut tracker = BTreeMap::<DomainId, ViewTracker>::new();
        let mut ghosts = BTreeMap::<DomainId, DomainHistory>::new();
        let mut last = BTreeMap::<DomainId, DomainView>::new();
        for step in 0..600 {
            let entry = generator.next(&model);
            let _ = Machine::apply(&mut model, &entry);
            let (outcome, events) = engine.apply(&entry);
            let views = engine.views();
            for (domain, view) in &views {
                let at = format!("seed {seed}, step {step}, {domain}: {entry:?}");
                let events: Vec<_> = events.iter().filter(|event| event.domain == *domain).cloned().collect();
                let followed = tracker.entry(*domain).or_insert_with(|| {
                    ViewTracker::first(&engine.shard, *domain).expect("the domain is there")
                });
                if last.contains_key(domain) {
                    followed.follow(&engine.shard, &events, Look::Live);
                }
                assert_eq!(followed.after(), view, "{at}");
                assert_eq!(followed.before(), last.get(domain), "{at}");
                assert_eq!(followed.silent(), [], "{at}");
                if step % 16 == 0 {
                    assert_nothing_differs(followed.clone(), &engine.shard, &at);
                }
                let history = ghosts.entry(*domain).or_default();
                let touched = Some(followed.touched()).filter(|_| step % 16 != 0);
                let step = Step {
                    before: followed.before(),
                    entry: &entry,
                    outcome: &outcome,
                    after: view,
                    events: &events,
                    touched,
                };
                assert_eq!(check_all(&step, history), [], "{at}");
            }
            last = views;
        }
    }
}

/// Where nothing happened, nothing may seem to have changed: it would be looked at again after every entry.
fn assert_nothing_differs(mut tracker: ViewTracker, shard: &Shard, at: &str) {
    tracker.follow(shard, &[], Look::Everything);
    assert_eq!(tracker.touched().names(), [""; 0], "{at}");
    assert_eq!(tracker.silent(), [], "{at}");
}
