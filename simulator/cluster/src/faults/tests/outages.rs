//! Tests of which nodes may fail, and which are restarted.

use super::{FakeWorld, STEP, Scheduler, plan, run};
use crate::faults::Context;
use crate::plan::FaultKind;
use crate::world::World;
use consensus::NodeId;
use std::time::Duration;

const NODE: NodeId = NodeId(1);

fn quiet() -> (Scheduler, FakeWorld) {
    let plan = plan(1, &[]);
    (Scheduler::new(&plan), FakeWorld::new(plan.nodes))
}

fn on_stage(scheduler: &mut Scheduler, world: &mut FakeWorld, act: impl FnOnce(&mut Context<'_>)) {
    let Scheduler { shared, draw, .. } = scheduler;
    act(&mut Context { world, shared, draw, kind: FaultKind::Crash });
}

#[test]
fn a_node_that_fails_for_no_reason_breaks_its_promise_once_and_starts_again() {
    let (mut scheduler, mut world) = quiet();
    world.fail(NODE, "for no reason");
    run(&mut scheduler, &mut world, Duration::from_millis(900));
    assert!(!world.is_up(NODE), "not at once");
    run(&mut scheduler, &mut world, Duration::from_millis(2_200));
    assert!(world.is_up(NODE));
    assert_eq!(scheduler.broken().len(), 1);
    assert_eq!(scheduler.broken()[0].promise, "node");
}

#[test]
fn a_node_that_ends_without_a_word_breaks_its_promise() {
    let (mut scheduler, mut world) = quiet();
    world.up.remove(&NODE);
    run(&mut scheduler, &mut world, Duration::from_secs(4));
    assert!(world.is_up(NODE));
    assert_eq!(scheduler.broken().len(), 1);
}

#[test]
fn a_disk_excuses_its_node_until_the_next_start_after_it_recovered() {
    let (mut scheduler, mut world) = quiet();
    on_stage(&mut scheduler, &mut world, |context| drop(context.hurt_disk(NODE)));
    for _ in 0..2 {
        world.fail(NODE, "its disk");
        run(&mut scheduler, &mut world, Duration::from_secs(4));
        assert!(world.is_up(NODE));
        assert!(scheduler.broken().is_empty(), "{:?}", scheduler.broken());
    }
    on_stage(&mut scheduler, &mut world, |context| context.disk_recovers(NODE));
    world.fail(NODE, "what its disk did before");
    run(&mut scheduler, &mut world, Duration::from_secs(4));
    assert!(scheduler.broken().is_empty());
    world.fail(NODE, "for no reason");
    run(&mut scheduler, &mut world, Duration::from_secs(4));
    assert_eq!(scheduler.broken().len(), 1);
}

#[test]
fn a_node_starts_when_the_last_fault_lets_it() {
    let (mut scheduler, mut world) = quiet();
    on_stage(&mut scheduler, &mut world, |context| {
        context.crash(NODE);
        context.crash(NODE);
        context.release(NODE);
    });
    run(&mut scheduler, &mut world, Duration::from_secs(10));
    assert!(!world.is_up(NODE));
    on_stage(&mut scheduler, &mut world, |context| context.release(NODE));
    run(&mut scheduler, &mut world, STEP);
    assert!(world.is_up(NODE));
    assert!(scheduler.broken().is_empty());
}

#[test]
fn a_crash_leaves_a_full_disk_full() {
    let (mut scheduler, mut world) = quiet();
    on_stage(&mut scheduler, &mut world, |context| {
        context.hurt_disk(NODE);
        context.shared.disks.fill(context.world, NODE);
        context.crash(NODE);
    });
    let kind = world.disk_takes(NODE).map_err(|error| error.kind());
    assert_eq!(kind, Err(std::io::ErrorKind::StorageFull));
    on_stage(&mut scheduler, &mut world, |context| context.shared.disks.free(context.world, NODE));
    assert!(world.disk_takes(NODE).is_ok());
}

#[test]
fn a_node_that_does_not_stop_is_killed() {
    let plan = plan(1, &[FaultKind::Restart]);
    let mut scheduler = Scheduler::new(&plan);
    let mut world = FakeWorld::new(plan.nodes);
    world.obedient = false;
    run(&mut scheduler, &mut world, Duration::from_secs(60));
    assert!(scheduler.counts()["fault.restart.killed"] > 0);
    assert!(world.has("crash"));
    assert!(scheduler.broken().is_empty());
}
