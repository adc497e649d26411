//! Generates random decline reasons and exclusion times.

use super::attribution::by;
use super::random::Draw;
use crate::model::ModelDomain;
use routing::command::By;
use routing::decline::DeclineReason;
use routing::settings::DomainSetting;
use routing::{Command, Span, feature_level};

/// What domains may list. Other declines give none of them.
pub const REASONS: [&str; 4] = ["busy", "Busy", "wrong skill", "not mine"];

/// Draws of its own, so that the rest of a run is as without it.
pub struct DeclineGenerator {
    draw: Draw,
    /// Domains list some from the beginning.
    begins: bool,
    /// How many in a thousand commands are about them.
    permille: u64,
}

impl DeclineGenerator {
    pub fn new(seed: u64) -> Self {
        let mut draw = Draw::new(seed ^ 0x0dec_11e5);
        let (begins, permille) = (draw.chance(60), draw.among([2, 5, 10]));
        Self { draw, begins, permille }
    }

    /// What a domain starts with, where the shard is at this level then.
    pub fn begin(&mut self, at_level: u32) -> Option<Command> {
        let begins = self.begins && at_level >= feature_level::RELEASED;
        begins.then(|| DomainSetting::DeclineReasons(self.sound()).set(By::System))
    }

    /// A command about them, if it is time for one.
    pub fn command(&mut self, dom: &ModelDomain) -> Option<Command> {
        if self.draw.number(1, 1_000) > self.permille {
            return None;
        }
        let reasons = match self.draw.number(1, 20) {
            1 => dom.settings.decline_reasons.clone(),
            2..=3 => Vec::new(),
            4..=6 => self.unsound(),
            _ => self.sound(),
        };
        Some(DomainSetting::DeclineReasons(reasons).set(by(&mut self.draw, dom)))
    }

    /// A decline may be for a reason that its domain lists.
    pub fn with_reason(&mut self, mut command: Command, dom: &ModelDomain) -> Command {
        if let Command::Reject { decline, .. } = &mut command
            && self.draw.chance(50)
            && let Some(listed) = self.draw.one(&dom.settings.decline_reasons)
        {
            decline.reason = listed.reason;
        }
        command
    }

    fn sound(&mut self) -> Vec<DeclineReason> {
        let reasons = self.draw.some(&REASONS, REASONS.len());
        reasons.into_iter().map(|reason| self.listed(reason)).collect()
    }

    fn listed(&mut self, reason: &str) -> DeclineReason {
        let excluded = Span::seconds(self.draw.among([0, 1, 5, 45]));
        DeclineReason { reason: reason.to_owned(), excluded }
    }

    fn unsound(&mut self) -> Vec<DeclineReason> {
        let mut reasons = self.sound();
        let first = reasons[0].clone();
        match self.draw.number(1, 5) {
            1 => reasons.push(first),
            2 => reasons.push(self.listed("")),
            3 => reasons.push(self.listed(&"x".repeat(65))),
            4 => reasons[0].excluded = Span::seconds(30 * 24 * 3_600 + 1),
            _ => reasons = (0..33).map(|number| self.listed(&number.to_string())).collect(),
        }
        reasons
    }
}
