//! The feature level that each command needs.

use routing::Command;
use routing::feature_level::{ARRIVALS, FIRST, IGNORES_CAPACITY, RELEASED, SETTINGS, STAYS_WITH_AGENT};
use routing::settings::PickPolicy;

/// Settings that the release changed with a command each.
const ALONE: [&str; 13] = [
    "schedules",
    "channel_rules",
    "handling",
    "offer_rate_limit",
    "callback",
    "weight_bounds",
    "idle_timeout",
    "interruptible",
    "devices",
    "decline_reasons",
    "policy",
    "hours",
    "simultaneous_offers",
];

pub fn needed(command: &Command) -> u32 {
    let change =
        |names: Vec<&str>| if names.len() == 1 && ALONE.contains(&names[0]) { RELEASED } else { SETTINGS };
    let from_the_start = match command {
        Command::ChangeDomain { settings, .. } => {
            return change(settings.iter().map(|one| one.name()).collect());
        }
        Command::ChangeQueue { settings, .. } => {
            return change(settings.iter().map(|one| one.name()).collect());
        }
        Command::Configure { change, .. } => return needed(change).max(RELEASED),
        Command::Start(arrival) if arrival.stays_with_agent => return STAYS_WITH_AGENT,
        Command::Start(arrival) if arrival.ignores_capacity => return IGNORES_CAPACITY,
        Command::Start(arrival)
            if arrival.owner.is_some() || arrival.accept.is_some() || !arrival.queues.is_empty() =>
        {
            return ARRIVALS;
        }
        Command::Start(arrival) => arrival.criteria.is_none() && arrival.weight.is_none(),
        Command::Transfer { criteria, .. } => criteria.is_none(),
        Command::CreateQueue { settings } | Command::UpdateQueue { settings, .. } => {
            matches!(
                settings.pick,
                PickPolicy::LongestIdle | PickPolicy::LeastLoaded | PickPolicy::RoundRobin
            )
        }
        Command::Tick
        | Command::Continue
        | Command::Arrive(_)
        | Command::SetLevel { .. }
        | Command::CreateDomain { .. }
        | Command::UpdateDomain { .. }
        | Command::PauseQueue { .. }
        | Command::DeleteQueue { .. }
        | Command::CreateAgent { .. }
        | Command::UpdateAgent { .. }
        | Command::DeleteAgent { .. }
        | Command::CreateTouchpoint { .. }
        | Command::UpdateTouchpoint { .. }
        | Command::DeleteTouchpoint { .. }
        | Command::OpenSession { .. }
        | Command::CloseSession { .. }
        | Command::LoseLease { .. }
        | Command::SetPresence { .. }
        | Command::LogOut { .. }
        | Command::Abandon { .. }
        | Command::Accept { .. }
        | Command::Reject { .. }
        | Command::Assign { .. }
        | Command::EndContact { .. }
        | Command::Complete { .. }
        | Command::Close { .. }
        | Command::ForceClose { .. }
        | Command::Reprioritise { .. }
        | Command::Panic { .. }
        | Command::Withdraw { .. }
        | Command::Settle { .. } => true,
        _ => false,
    };
    if from_the_start { FIRST } else { RELEASED }
}
