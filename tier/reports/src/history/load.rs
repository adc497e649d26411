//! Stores a history in batches. An interrupted load resumes where it stopped.

use super::{CallLog, Facts, Ids, Note, Progress, Source};
use jiff::ToSpan;
use jiff::civil::Date;
use messages::{Result, Store};

/// The calls of a log that one transaction stores.
const CALLS_AT_ONCE: usize = 4_096;

/// The storing of a domain's history.
pub struct Load<'a> {
    store: &'a Store,
    domain: &'a str,
    progress: Progress,
}

impl<'a> Load<'a> {
    /// Goes on from a domain's progress.
    #[must_use]
    pub fn new(store: &'a Store, domain: &'a str, progress: Progress) -> Self {
        Self { store, domain, progress }
    }

    /// Stores simulated days, the newest first. `simulate` gives the facts of a day up to a time.
    pub async fn simulation(mut self, simulate: impl Fn(Date, i64) -> Result<Facts>) -> Result {
        let Note { source, from, to, .. } = self.progress.note;
        debug_assert_eq!(source, Source::Simulated);
        let days = to.series(-1.day()).take_while(|day| *day >= from);
        for day in days.skip(self.progress.parts_stored) {
            let facts = simulate(day, self.progress.begun_at)?;
            self.add(&facts).await?;
        }
        self.finish().await
    }

    /// Stores the calls of a log.
    pub async fn call_log(mut self, log: &CallLog, ids: &Ids) -> Result {
        debug_assert_eq!(self.progress.checksum, log.checksum());
        for (batch, calls) in log.calls().chunks(CALLS_AT_ONCE).enumerate().skip(self.progress.parts_stored) {
            let numbered = calls.iter().zip(batch * CALLS_AT_ONCE + 1..);
            let legs = numbered.map(|(call, number)| call.leg(number, ids)).collect();
            self.add(&Facts { legs, ..Facts::default() }).await?;
        }
        self.finish().await
    }

    async fn add(&mut self, part: &Facts) -> Result {
        self.progress.parts_stored += 1;
        self.commit(part).await
    }

    async fn finish(mut self) -> Result {
        self.progress.note.is_complete = true;
        self.commit(&Facts::default()).await
    }

    async fn commit(&self, facts: &Facts) -> Result {
        let tx = self.store.begin().await?;
        facts.write(&tx, self.domain).await?;
        self.progress.save(&tx, self.domain).await?;
        tx.commit().await
    }
}
