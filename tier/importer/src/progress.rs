//! Lines that tell how far a large set has come, and how long the rest will take.

use crate::records::Thing;
use crate::state::Position;
use std::time::Duration;
use tokio::time::Instant;

const INTERVAL: Duration = Duration::from_secs(5);

pub(crate) struct Progress {
    thing: Thing,
    /// Nobody knows how many changes await a later run.
    total: Option<u64>,
    in_earlier_runs: u64,
    in_this_run: u64,
    began: Instant,
    last_line: Option<Instant>,
}

impl Progress {
    pub(crate) fn new(thing: Thing, total: u64, position: &Position) -> Self {
        Self {
            thing,
            total: (!position.has_caught_up).then_some(total),
            in_earlier_runs: position.count,
            in_this_run: 0,
            began: Instant::now(),
            last_line: None,
        }
    }

    pub(crate) fn add(&mut self, records: usize) {
        self.in_this_run += records as u64;
        if records == 0 || self.last_line.is_some_and(|last| last.elapsed() < INTERVAL) {
            return;
        }
        self.last_line = Some(Instant::now());
        let (_, things) = self.thing.words();
        let done = self.in_earlier_runs + self.in_this_run;
        match self.total {
            None => eprintln!("{things}: {} read so far.", self.in_this_run),
            Some(total) if done >= total => eprintln!("{things}: {done} so far."),
            Some(total) => {
                let rest = self.began.elapsed().mul_f64((total - done) as f64 / self.in_this_run as f64);
                eprintln!("{things}: {done} of {total}, about {} left.", in_words(rest));
            }
        }
    }
}

pub(crate) fn in_words(time: Duration) -> String {
    match time.as_secs() {
        seconds @ ..120 => format!("{} s", seconds.max(1)),
        seconds @ ..7_200 => format!("{} min", seconds / 60),
        seconds => format!("{} h {} min", seconds / 3_600, seconds / 60 % 60),
    }
}
