//! Generates per-conversation weights and interruptible channels for a test log, from a separate random stream.

use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use routing::command::{Arrival, By};
use routing::settings::DomainSetting;
use routing::view::DomainView;
use routing::weights::{Bounds, WeightBounds};
use routing::{Channel, Command, Points};

/// The only bounds here: all channels that may have any.
const LEAST: Points = Points(5);
const MOST: Points = Points(60);

/// Draws them.
pub struct WeightGenerator {
    rng: ChaCha8Rng,
}

impl WeightGenerator {
    pub fn new(seed: u64) -> Self {
        Self { rng: ChaCha8Rng::seed_from_u64(seed ^ 0x3e16_4ed5) }
    }

    pub fn chance(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }

    /// What lets a domain's conversations have weights of their own.
    pub fn allow(by: By) -> Command {
        let mut bounds = WeightBounds::default();
        for channel in Channel::ALL.into_iter().filter(|channel| *channel != Channel::Voice) {
            bounds.own[channel.index()] = Some(Bounds { least: LEAST, most: MOST });
        }
        DomainSetting::WeightBounds(bounds).set(by)
    }

    /// Which work can be interrupted: some of what there is most of.
    pub fn aside(&mut self, by: By) -> Command {
        let channels = [Channel::Chat, Channel::Email, Channel::Sms];
        let channels = channels.into_iter().filter(|_| self.chance(50)).collect();
        DomainSetting::Interruptible(channels).set(by)
    }

    /// A fifth of those who come where it is allowed bring a weight.
    pub fn with_weight(&mut self, command: Command, view: &DomainView) -> Command {
        let Command::Start(arrival) = command else { return command };
        let weight = Points(self.rng.random_range(LEAST.0..=MOST.0));
        let channel = view.touchpoints.get(&arrival.touchpoint).map(|touchpoint| touchpoint.settings.channel);
        let allowed =
            channel.is_some_and(|channel| view.summary.settings.weight_bounds.allow(channel, weight));
        Command::Start(Arrival { weight: (allowed && self.chance(20)).then_some(weight), ..arrival })
    }
}
