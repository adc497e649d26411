//! Moves a call to another media server when its own is lost or drains.

use super::RoomTask;
use crate::Metrics;
use crate::metrics::MoveReason;
use crate::room::{Loss, MOVING_WAIT_MAX, placement};
use crate::shared::PAUSE;
use media::Room;
use std::time::Duration;
use tokio::time::Instant;

/// A line's calls leave a draining server this far apart, so that its trunk gets no burst of requests.
const DRAIN_EVERY: Duration = Duration::from_millis(20);

#[derive(Clone, Copy)]
pub(in crate::room) struct PlannedMove {
    /// The time of the next attempt.
    pub(super) at: Instant,
    since: Instant,
    reason: MoveReason,
}

impl RoomTask {
    pub(super) fn note_error(&mut self, error: media::Error) {
        match error {
            _ if self.is_lost() => {}
            media::Error::TakenOver => self.give_up(Loss::TakenOver),
            media::Error::Lost | media::Error::Unreachable => self.plan_move(MoveReason::Lost),
            media::Error::Draining => self.plan_move(MoveReason::Draining),
            media::Error::NoPort => {}
            // The room would go on with its previous settings, in which the wrong people may hear each other.
            error => {
                placement::report(&self.shared, error);
                self.give_up(Loss::NoServer);
            }
        }
    }

    fn plan_move(&mut self, reason: MoveReason) {
        if self
            .planned_move
            .is_some_and(|planned| planned.reason == reason || planned.reason == MoveReason::Lost)
        {
            return;
        }
        let now = Instant::now();
        let at = match reason {
            MoveReason::Lost => now,
            MoveReason::Draining => {
                let mut last_move_at = self.shared.last_move_at();
                *last_move_at = now.max(*last_move_at + DRAIN_EVERY);
                *last_move_at
            }
        };
        self.planned_move = Some(PlannedMove { at, since: now, reason });
    }

    pub(super) async fn move_if_due(&mut self) {
        let Some(planned) = self.planned_move.filter(|planned| planned.at <= Instant::now()) else { return };
        // To an instance that wakes from a freeze, every server seems lost. It must leave its successor's calls alone.
        let lease = self.shared.await_valid_lease();
        if self.shared.stop.run_until_cancelled(lease).await.is_none() || self.shared.stop.is_cancelled() {
            self.planned_move = Some(PlannedMove { at: Instant::now() + PAUSE, ..planned });
            return;
        }
        match placement::create(&self.shared).await {
            Ok(room) => self.move_to(room, planned.reason).await,
            Err(error)
                if planned.reason == MoveReason::Lost && planned.since.elapsed() >= MOVING_WAIT_MAX =>
            {
                placement::report(&self.shared, error);
                self.give_up(Loss::NoServer);
            }
            Err(_) => self.planned_move = Some(PlannedMove { at: Instant::now() + PAUSE, ..planned }),
        }
    }

    /// The phones learn their new ports when the state is next applied.
    async fn move_to(&mut self, room: Room, reason: MoveReason) {
        let previous = std::mem::replace(&mut self.room, room);
        match reason {
            MoveReason::Draining => self.sources.close(previous, &mut self.audio_check).await,
            // The server may only be frozen, and is not waited for.
            MoveReason::Lost => drop(tokio::spawn(previous.close())),
        }
        self.planned_move = None;
        self.generation += 1;
        self.members.forget_offers();
        self.browsers.reconnect();
        self.shared.tier.state::<Metrics>().moved(reason);
    }
}
