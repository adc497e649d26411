//! The feature level that a command needs.

use super::Command;
use crate::feature_level::{ARRIVALS, FIRST, IGNORES_CAPACITY, RELEASED, SETTINGS, STAYS_WITH_AGENT};
use crate::settings::{DomainSetting, PickPolicy, QueueSetting};

impl Command {
    /// The level at which a shard must run for this command. Below it the command is not even proposed: nodes of an earlier
    /// release would fail to read a new variant, and skip a new field.
    #[must_use]
    pub fn level(&self) -> u32 {
        match self {
            Self::ChangeDomain { settings, .. } => match settings.as_slice() {
                [one] if one.is_released() => RELEASED,
                _ => SETTINGS,
            },
            Self::ChangeQueue { settings, .. } => match settings.as_slice() {
                [QueueSetting::Policy(_) | QueueSetting::Hours(_) | QueueSetting::SimultaneousOffers(_)] => {
                    RELEASED
                }
                _ => SETTINGS,
            },
            Self::Configure { change, .. } => change.level().max(RELEASED),
            Self::Start(arrival) if arrival.stays_with_agent => STAYS_WITH_AGENT,
            Self::Start(arrival) if arrival.ignores_capacity => IGNORES_CAPACITY,
            Self::Start(arrival)
                if !arrival.queues.is_empty() || arrival.accept.is_some() || arrival.owner.is_some() =>
            {
                ARRIVALS
            }
            Self::Start(arrival) if arrival.criteria.is_some() || arrival.weight.is_some() => RELEASED,
            Self::CreateQueue { settings } | Self::UpdateQueue { settings, .. }
                if matches!(settings.pick, PickPolicy::LeastFlexible | PickPolicy::MostProficient) =>
            {
                RELEASED
            }
            Self::Transfer { criteria: Some(_), .. }
            | Self::Move(_)
            | Self::SetSkills { .. }
            | Self::SetCriteria { .. }
            | Self::ChangeCriteria { .. }
            | Self::Connected { .. }
            | Self::ConnectFailed { .. }
            | Self::SetIdle { .. }
            | Self::ExtendWrapUp { .. }
            | Self::RequestCallback { .. }
            | Self::CancelCallback { .. }
            | Self::Consult { .. }
            | Self::ConsultQueue { .. }
            | Self::EndConsult { .. }
            | Self::CompleteConsult { .. }
            | Self::ChangeWeight { .. }
            | Self::NoteActivity { .. }
            | Self::ForcePresence { .. } => RELEASED,
            _ => FIRST,
        }
    }
}

impl DomainSetting {
    /// Whether release 2d9a98c had a command for it.
    fn is_released(&self) -> bool {
        matches!(
            self,
            Self::Schedule(..)
                | Self::ChannelRules(_)
                | Self::Handling(_)
                | Self::OfferRateLimit(_)
                | Self::Callback(_)
                | Self::WeightBounds(_)
                | Self::IdleTimeout(_)
                | Self::Interruptible(_)
                | Self::Devices(_)
                | Self::DeclineReasons(_)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::QueueSettings;
    use crate::testing::supervisor;

    #[test]
    fn the_content_of_a_command_may_need_a_later_level_than_its_kind() {
        let queue =
            |pick| Command::CreateQueue { settings: QueueSettings { pick, ..QueueSettings::default() } };
        let change = |settings| Command::ChangeDomain { settings, by: supervisor() };
        let table = [
            (Command::Tick, FIRST),
            (queue(PickPolicy::LongestIdle), FIRST),
            (queue(PickPolicy::MostProficient), RELEASED),
            (change(vec![DomainSetting::OfferRateLimit(None)]), RELEASED),
            (change(vec![DomainSetting::Overdraft(true)]), SETTINGS),
            (change(vec![DomainSetting::OfferRateLimit(None), DomainSetting::Devices(2)]), SETTINGS),
        ];
        for (command, level) in table {
            assert_eq!(command.level(), level, "{command:?}");
        }
    }
}
