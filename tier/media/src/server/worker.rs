//! The threads that run rooms. Each wakes every 20 ms and reads its rooms' sockets then, so a packet wakes nothing.

use super::metrics::Counts;
use super::outbox::Outbox;
use super::resources::Resources;
use super::room::{Controller, Room};
use super::tick::{TICKS_PER_SECOND, Tick};
use crate::protocol::{Action, Request, Snapshot};
use crate::state::{Error, RoomId};
use audio::FRAME_TIME;
use std::collections::HashMap;
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

const QUEUED_REQUESTS_MAX: usize = 4_096;
/// After a stall, this much audio is made up for. The sockets hold little more.
const CATCH_UP_MAX: Duration = Duration::from_secs(2);
/// The time that requests get between two ticks even if the thread is behind.
const REQUEST_TIME_MIN: Duration = Duration::from_millis(2);

struct Job {
    request: Request,
    outbox: Outbox,
    _place: OwnedSemaphorePermit,
}

/// A thread starts with its first request, and ends when this is dropped.
pub(super) struct Workers {
    pub resources: Arc<Resources>,
    threads: Vec<OnceLock<mpsc::Sender<Job>>>,
    places: Arc<Semaphore>,
}

impl Workers {
    pub(super) fn new(resources: Arc<Resources>) -> Self {
        let cores = || std::thread::available_parallelism().map_or(1, usize::from);
        let count = resources.settings.threads.unwrap_or_else(cores).max(1);
        Self {
            resources,
            threads: vec![OnceLock::new(); count],
            places: Arc::new(Semaphore::new(QUEUED_REQUESTS_MAX)),
        }
    }

    pub(super) async fn submit(&self, request: Request, outbox: Outbox) -> io::Result<()> {
        let place = Arc::clone(&self.places).acquire_owned().await.map_err(io::Error::other)?;
        // The ids of rooms are random, so this spreads them evenly.
        let thread = self.threads[request.room.0 as usize % self.threads.len()].get_or_init(|| {
            let (sender, jobs) = mpsc::channel();
            let resources = Arc::clone(&self.resources);
            std::thread::spawn(move || {
                Worker { resources, rooms: HashMap::new(), counts: Counts::default() }.run(&jobs)
            });
            sender
        });
        thread
            .send(Job { request, outbox, _place: place })
            .map_err(|_| io::Error::other("an audio thread has ended"))
    }
}

struct Worker {
    resources: Arc<Resources>,
    rooms: HashMap<RoomId, Room>,
    counts: Counts,
}

impl Worker {
    fn run(mut self, jobs: &mpsc::Receiver<Job>) {
        // Without rooms, the thread sleeps here.
        while let Ok(job) = jobs.recv() {
            self.answer(job);
            let mut due = Instant::now();
            while !self.rooms.is_empty() {
                due = self.tick(due);
                self.answer_until(due, jobs);
            }
            self.resources.metrics.report(&mut self.counts);
        }
    }

    fn answer_until(&mut self, due: Instant, jobs: &mpsc::Receiver<Job>) {
        let deadline = due.max(Instant::now() + REQUEST_TIME_MIN);
        while Instant::now() < deadline {
            match jobs.recv_timeout(due.saturating_duration_since(Instant::now())) {
                Ok(job) => self.answer(job),
                Err(RecvTimeoutError::Timeout) => return,
                Err(RecvTimeoutError::Disconnected) => return self.rooms.clear(),
            }
        }
    }

    /// Returns the time at which the next tick is due.
    fn tick(&mut self, mut due: Instant) -> Instant {
        let Self { resources, rooms, counts } = self;
        let now = Instant::now();
        let delay = now.saturating_duration_since(due);
        let skipped = delay.saturating_sub(CATCH_UP_MAX).div_duration_f32(FRAME_TIME) as u32;
        due += FRAME_TIME * skipped;
        let is_late = delay >= FRAME_TIME;
        counts.ticks_skipped += u64::from(skipped);
        counts.ticks_late += u64::from(is_late);
        counts.ticks_on_time += u64::from(!is_late);

        let is_draining = resources.status.borrow().is_draining;
        let mut tick = Tick::new(now, is_late, is_draining, counts);
        rooms.retain(|_, room| {
            let reason = match catch_unwind(AssertUnwindSafe(|| room.tick(&mut tick))) {
                Ok(()) if room.has_expired() => "expired",
                Ok(()) => return true,
                Err(_) => "panicked",
            };
            room.abandon(reason);
            false
        });
        if counts.ticks_on_time + counts.ticks_late >= u64::from(TICKS_PER_SECOND) {
            resources.metrics.report(counts);
        }
        due + FRAME_TIME
    }

    fn answer(&mut self, Job { request, outbox, .. }: Job) {
        let Request { room, id, .. } = request;
        let result = catch_unwind(AssertUnwindSafe(|| self.perform(request, &outbox))).unwrap_or_else(|_| {
            if let Some(mut room) = self.rooms.remove(&room) {
                room.abandon("panicked");
            }
            Err(Error::Lost)
        });
        outbox.reply(id, result);
    }

    fn perform(&mut self, request: Request, outbox: &Outbox) -> Result<Box<Snapshot>, Error> {
        if let Action::Create { account } = &request.action {
            self.rooms.insert(request.room, Room::new(&self.resources, account)?);
        }
        let room = self.rooms.get_mut(&request.room).ok_or(Error::Lost)?;
        match request.action {
            Action::Create { .. } | Action::Attach {} => {
                room.attach(Controller { id: request.controller, outbox: outbox.clone() })
            }
            _ if !room.journal.is_controller(request.controller) => return Err(Error::TakenOver),
            Action::Apply(state) => room.apply(state)?,
            Action::SendKeys { to, keys } => room.send_keys(to, &keys),
            Action::AcknowledgeEvents { through } => room.journal.acknowledge_events(through),
            Action::AcknowledgeRecording { recording, until } => {
                room.journal.acknowledge_recording(recording, until)
            }
            Action::Detach {} => room.journal.detach(),
            Action::Close {} => {
                room.close();
                self.rooms.remove(&request.room);
                return Ok(Box::default());
            }
        }
        Ok(request.id.map(|_| room.snapshot()).unwrap_or_default())
    }
}
