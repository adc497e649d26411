//! The writing end of a shard's metrics, owned by the task that applies its log.

use super::ring_buffer::{Writer, ring};
use super::{Outlet, Report, Step};
use routing::{Event, QueueFigures, Shard};
use std::mem::take;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;

/// Reports of a shard that may wait for the reader.
pub(super) const REPORTS_MAX: usize = 4_096;
/// A census pauses until the next batch when it has looked at this many agents.
const LOOKS_PER_BATCH: u64 = 8_192;
/// The cost of a queue itself, in looks at agents.
const LOOKS_PER_QUEUE: u64 = 16;

pub(crate) struct Recorder {
    writer: Writer<Report>,
    outlet: Arc<Outlet>,
    steps: Vec<Step>,
    /// The census under way.
    census: Vec<QueueFigures>,
}

impl Recorder {
    pub(crate) fn new() -> (Self, Arc<Outlet>) {
        let (writer, reader) = ring(REPORTS_MAX);
        let outlet = Arc::new(Outlet::new(reader));
        (Self { writer, outlet: outlet.clone(), steps: Vec::new(), census: Vec::new() }, outlet)
    }

    /// Notes the events of one command.
    pub(crate) fn note(&mut self, events: &[Event], shard: &Shard) {
        self.outlet.changed.store(true, Relaxed);
        self.steps.extend(events.iter().filter_map(|event| Step::of(event, shard)));
    }

    /// Takes the next part of a census, if the reader wants one.
    pub(crate) fn count(&mut self, shard: &Shard) {
        if !self.outlet.wanted.load(Relaxed) {
            return;
        }
        if self.census.is_empty() {
            self.outlet.changed.store(false, Relaxed);
        }
        let mut looks = 0;
        for queue in shard.queue_figures(self.census.last().map(|last| last.id)) {
            looks += LOOKS_PER_QUEUE + queue.agents;
            self.census.push(queue);
            if looks >= LOOKS_PER_BATCH {
                return;
            }
        }
        if self.writer.push(Report::Census(take(&mut self.census))) {
            self.outlet.wanted.store(false, Relaxed);
        }
    }

    /// Ends a batch. Only the leader reports, so that neither replicas nor replays count a step again.
    pub(crate) fn report(&mut self, leading: bool, wall_ms: u64) {
        if !leading || self.steps.is_empty() {
            self.steps.clear();
        } else if !self.writer.push(Report::Steps { wall_ms, steps: take(&mut self.steps) }) {
            self.outlet.dropped.fetch_add(1, Relaxed);
        }
    }
}
