//! Power is lost just before a disk operation, or after it but before its result is returned.

use super::{Begun, Context, Fault};
use consensus::NodeId;
use consensus::disk::{Area, HaltPoint, Moment, Operation};
use std::time::Duration;

/// The steps that a node performs after bootstrap.
const STEPS: [(Area, &[Operation]); 3] = [
    (
        Area::Log,
        &[
            Operation::Write,
            Operation::Sync,
            Operation::Read,
            Operation::Truncate,
            Operation::Create,
            Operation::Remove,
            Operation::SyncDir,
        ],
    ),
    (
        Area::Snapshots,
        &[
            Operation::Write,
            Operation::Sync,
            Operation::Read,
            Operation::Create,
            Operation::Rename,
            Operation::Remove,
            Operation::SyncDir,
        ],
    ),
    (
        Area::Events,
        &[
            Operation::Write,
            Operation::Sync,
            Operation::Read,
            Operation::Truncate,
            Operation::Create,
            Operation::Remove,
            Operation::SyncDir,
        ],
    ),
];
/// A step that has not come after this long is given up for another.
const PATIENCE: Duration = Duration::from_secs(8);
/// Steps that are tried.
const TRIES: u32 = 5;

/// Every point at which a disk can stand still, with its name in the counts.
pub(super) fn points() -> impl Iterator<Item = (HaltPoint, String)> {
    STEPS.iter().flat_map(|(area, operations)| {
        operations.iter().flat_map(move |operation| {
            [Moment::Before, Moment::After].map(|moment| {
                let point = HaltPoint { area: Some(*area), operation: *operation, moment, skip: 0 };
                (point, name(point))
            })
        })
    })
}

fn name(point: HaltPoint) -> String {
    let area = point.area.map_or_else(|| "any".to_owned(), |area| area.to_string());
    let moment = match point.moment {
        Moment::Before => "before",
        Moment::After => "after",
    };
    format!("{area}.{}.{moment}", point.operation)
}

/// A node that is to lose power inside a step.
pub(super) struct DiskStep {
    node: NodeId,
    point: HaltPoint,
    tries: u32,
    lasts: Duration,
    phase: Phase,
}

enum Phase {
    /// Power is to be lost between a write and its flush, up to this moment: a torn end is what a start cuts off.
    Tearing(Duration),
    /// Without power until this moment, for the step is one of a start.
    Before(Duration),
    /// The step is to come, up to this moment; whether the node was down since it was armed.
    Armed(Duration, bool),
    /// The disk stands still; power is lost at this moment.
    Standing(Duration),
    /// Without power until this moment.
    Down(Duration),
}

pub(super) fn begin(context: &mut Context<'_>, lasts: Duration) -> Begun {
    let node = context.victim()?;
    if !context.shared.disks.armed.insert(node) {
        return None;
    }
    context.hurt_disk(node);
    let point = draw_point(context);
    let mut fault = DiskStep { node, point, tries: TRIES, lasts, phase: Phase::Before(context.now()) };
    fault.prepare(context);
    Some(Box::new(fault))
}

fn draw_point(context: &mut Context<'_>) -> HaltPoint {
    let points: Vec<HaltPoint> = points().map(|(point, _)| point).collect();
    let mut point = *context.draw.pick(&points);
    let most = *context.draw.pick(&[0, 0, 3, 30]);
    point.skip = u32::try_from(context.draw.range(0, most)).unwrap_or(0);
    if is_rare(point) {
        point.skip = point.skip.min(1);
    }
    point
}

/// Steps of starts, of new files and of snapshots: they do not come by the dozen.
fn is_rare(point: HaltPoint) -> bool {
    point.area == Some(Area::Snapshots) || !matches!(point.operation, Operation::Write | Operation::Sync)
}

/// Steps that a running node seldom does, and a starting one often.
fn is_of_starts(point: HaltPoint) -> bool {
    let steps =
        [Operation::Read, Operation::Truncate, Operation::SyncDir, Operation::Remove, Operation::Create];
    steps.contains(&point.operation)
}

impl DiskStep {
    /// Arms the disk; at times before a start.
    fn prepare(&mut self, context: &mut Context<'_>) {
        if self.point.operation == Operation::Truncate && context.world.is_up(self.node) {
            let skip = u32::try_from(context.draw.range(0, 5)).unwrap_or(0);
            let torn = HaltPoint { operation: Operation::Write, moment: Moment::After, skip, ..self.point };
            context.world.disk(self.node).halt_at(torn);
            self.phase = Phase::Tearing(context.now() + PATIENCE);
        } else if is_of_starts(self.point) && context.world.is_up(self.node) && context.draw.chance(0.6) {
            context.crash(self.node);
            context.note(&format!("{} loses power, to meet a step of its start", self.node));
            self.phase = Phase::Before(context.now() + context.draw.millis(10, 2_000));
        } else {
            self.arm(context);
        }
    }

    fn arm(&mut self, context: &mut Context<'_>) {
        context.world.disk(self.node).halt_at(self.point);
        self.phase = Phase::Armed(context.now() + PATIENCE, false);
    }

    fn over(&self, context: &mut Context<'_>) -> bool {
        context.world.disk(self.node).cancel_halt();
        context.shared.disks.armed.remove(&self.node);
        context.disk_recovers(self.node);
        true
    }
}

impl Fault for DiskStep {
    fn step(&mut self, context: &mut Context<'_>) -> bool {
        let now = context.now();
        match self.phase {
            Phase::Tearing(until) => {
                if context.world.disk(self.node).halted().is_some() {
                    context.crash(self.node);
                    context.note(&format!("{} loses power between a write and its flush", self.node));
                    self.phase = Phase::Before(now + context.draw.millis(10, 2_000));
                } else if now >= until || !context.world.is_up(self.node) {
                    context.world.disk(self.node).cancel_halt();
                    self.arm(context);
                }
            }
            Phase::Before(until) if now >= until => {
                self.arm(context);
                context.release(self.node);
            }
            Phase::Armed(until, was_down) => {
                if context.world.disk(self.node).halted().is_some() {
                    context.done(&format!("{}'s disk stands still {}", self.node, self.point));
                    context.count(&name(self.point));
                    // Mostly the power is gone at once. A disk that hangs for longer is found out, too.
                    let most = if context.draw.chance(0.8) { 20 } else { 5_000 };
                    self.phase = Phase::Standing(now + context.draw.millis(0, most));
                } else if !context.world.is_up(self.node) {
                    self.phase = Phase::Armed(until, true);
                } else if was_down {
                    // The power took the plan with it.
                    context.world.disk(self.node).halt_at(self.point);
                    self.phase = Phase::Armed(until, false);
                } else if now >= until {
                    context.count("given-up");
                    context.world.disk(self.node).cancel_halt();
                    self.tries -= 1;
                    if self.tries == 0 {
                        return self.over(context);
                    }
                    self.point = draw_point(context);
                    self.prepare(context);
                }
            }
            Phase::Standing(until) if now >= until => {
                context.crash(self.node);
                context.note(&format!("{} loses power", self.node));
                self.phase = Phase::Down(now + self.lasts);
            }
            Phase::Down(until) if now >= until => {
                context.release(self.node);
                return self.over(context);
            }
            Phase::Before(_) | Phase::Standing(_) | Phase::Down(_) => {}
        }
        false
    }
}
