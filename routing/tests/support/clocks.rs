//! Generates wrong wall clocks: for a period on leaders, and for one request on clients.

use super::random::Draw;

/// What the clocks of one run show. Draws of its own, so that the rest of a run is as without it.
pub struct Clocks {
    draw: Draw,
    /// How far off the present leader's clock is, and until when it leads.
    off_ms: i64,
    until_us: u64,
    /// Runs without any leader whose clock is wrong.
    sound: bool,
    /// By how much every clock is ahead at first, and until when.
    born_ahead: Option<(u64, u64)>,
}

impl Clocks {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0x00c1_0c45);
        let sound = draw.chance(30);
        let mut birth = Draw::new(seed ^ 0xb1_47c1_0c45);
        let born_ahead = birth.chance(15).then(|| {
            let ahead_ms = birth.among([60_000, 300_000, 3_600_000, 86_400_000]);
            (ahead_ms, birth.number(2, 300) * 1_000_000)
        });
        Self { draw, off_ms: 0, until_us: 0, sound, born_ahead }
    }

    /// The wall time that the leader of now writes down.
    pub fn leader_ms(&mut self, time_us: u64, true_ms: u64) -> u64 {
        if !self.sound && time_us >= self.until_us {
            // Sound ones lead for longer, so that not most of a run is refused.
            let wrong = self.draw.chance(30);
            let off_s = self.draw.among([1, 9, 30, 300, 3_600, 86_400]);
            let sign = if self.draw.chance(60) { 1 } else { -1 };
            self.off_ms = if wrong { sign * off_s * 1_000 } else { 0 };
            self.until_us = time_us + 1_000_000 * self.draw.number(1, if wrong { 20 } else { 60 });
        }
        (true_ms + self.all_ahead_ms(time_us)).saturating_add_signed(self.off_ms)
    }

    /// By how much all clocks are ahead, those of clients too, where a world started so.
    fn all_ahead_ms(&self, time_us: u64) -> u64 {
        self.born_ahead.filter(|(_, until_us)| time_us < *until_us).map_or(0, |(ahead_ms, _)| ahead_ms)
    }

    /// By how much the clock of a client is ahead when it makes an id.
    pub fn client_ahead_ms(&mut self, time_us: u64) -> u64 {
        let all_ms = self.all_ahead_ms(time_us);
        if self.draw.chance(92) {
            return all_ms;
        }
        all_ms + self.draw.among([1, 3_000, 10_000, 10_001, 25_000, 60_000, 3_600_000, 90_000_000])
    }

    /// A request to send again though it may be long ago, by its place among those sent.
    pub fn old_retry(&mut self, sent: usize) -> Option<usize> {
        self.draw.chance(40).then(|| self.draw.below(sent))
    }
}
