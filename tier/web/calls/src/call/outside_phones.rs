//! Counts the calls to agents' outside phones, and their minutes, towards the daily limits.

use crate::log::Entry;
use crate::shared::{Shared, with_timeout};
use channels::voice::Dialable;
use messages::accounts::daily_limits;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};
use voice::{Event, Party};
use web_base::Result;

/// The outside phones of the staff on one call.
#[derive(Default)]
pub(super) struct OutsidePhones {
    /// The numbers that are counted, and still wait for their turn to be dialled.
    admitted: BTreeSet<String>,
    /// The phones that ring, or with the time of their answer.
    live: BTreeMap<Party, Option<Instant>>,
    connected_times: Vec<Duration>,
}

impl OutsidePhones {
    /// Counts a call that is about to be dialled. False if a limit is reached.
    pub(super) async fn admit(&mut self, shared: &Shared, number: &Dialable) -> Result<bool> {
        if !number.is_outside() || self.admitted.contains(number.as_str()) {
            return Ok(true);
        }
        let is_admitted = with_timeout(async {
            let mut tx = shared.tier.store.begin().await?;
            let line = &shared.touchpoint().touchpoint_config;
            let is_admitted = daily_limits::admit_own_call(&mut tx, line, number).await?;
            tx.commit().await?;
            Ok(is_admitted)
        })
        .await?;
        if is_admitted {
            self.admitted.insert(number.as_str().to_owned());
        } else {
            let fault = outside::Cause::NoPhone.with("the line's daily limit of calls or minutes is reached");
            shared.log(Entry { kind: messages::touchpoints::health::Kind::Ring, ..Entry::failure(fault) });
        }
        Ok(is_admitted)
    }

    pub(super) fn note_dialled(&mut self, number: &Dialable, party: Party) {
        if self.admitted.remove(number.as_str()) {
            self.live.insert(party, None);
        }
    }

    pub(super) fn note(&mut self, event: &Event) {
        match event {
            Event::Answered(party) => {
                self.live.entry(*party).and_modify(|answered_at| *answered_at = Some(Instant::now()));
            }
            Event::Ended { party, .. } => {
                self.connected_times.extend(self.live.remove(party).flatten().map(|at| at.elapsed()));
            }
            _ => {}
        }
    }

    /// Counts the minutes so far, when the call ends or goes to a successor.
    pub(super) async fn count_minutes(mut self, shared: &Shared) {
        self.connected_times.extend(self.live.values().flatten().map(Instant::elapsed));
        if self.connected_times.is_empty() {
            return;
        }
        let touchpoint = &shared.touchpoint().touchpoint_config.touchpoint;
        let counting = with_timeout(async {
            let mut tx = shared.tier.store.begin().await?;
            for time in &self.connected_times {
                daily_limits::count_minutes(&mut tx, touchpoint, time.as_millis() as i64).await?;
            }
            Ok(tx.commit().await?)
        });
        if let Err(problem) = counting.await {
            tracing::warn!(touchpoint, %problem, "the minutes of an agent's phone were not counted");
        }
    }
}
