//! The release's commands that have another shape today, and its hash of a request.

use super::moves::MoveStep;
use crate::callback::CallbackSettings;
use crate::channel_rules::ChannelRule;
use crate::command::{Arrival, By, TransferFallback, TransferTarget};
use crate::criteria::Criteria;
use crate::decline::DeclineReason;
use crate::deterministic_hash::Mix;
use crate::entry::Request;
use crate::handling::Handling;
use crate::hours::{Hours, Schedule};
use crate::offer_rate::Pace;
use crate::policy::Policy;
use crate::settings::{DomainSetting, DomainSettings, QueueSetting, QueueSettings};
use crate::weights::WeightBounds;
use crate::{ChannelSet, Command, ConversationId, Points, QueueId, Span, feature_level};
use codec::CodecError;
use codec::released::digest;
use serde::{Deserialize, Serialize};
use std::hash::Hasher;

/// Found by their names among the release's commands, so the order does not count.
#[derive(Serialize, Deserialize)]
#[serde(rename = "Command")]
enum Retired {
    /// Has no request id, so it is never hashed.
    #[serde(skip_serializing)]
    Move(MoveStep),
    StartWith(Arrival, Criteria),
    StartWeighing(Arrival, Option<Criteria>, Points),
    TransferAnew(ConversationId, TransferTarget, TransferFallback, Criteria, By),
    SetSchedule(String, Option<Schedule>, By),
    SetChannelRules(Vec<ChannelRule>, By),
    SetHandling(Handling, By),
    SetPace(Option<Pace>, By),
    SetCallback(Option<CallbackSettings>, By),
    SetWeightBounds(WeightBounds, By),
    SetIdleTimeout(Option<Span>, By),
    SetInterruptible(ChannelSet, By),
    SetDevices(u8, By),
    SetDeclineReasons(Vec<DeclineReason>, By),
    SetPolicy(QueueId, Policy, By),
    SetHours(QueueId, Option<Hours>, By),
    SetRing(QueueId, u8, By),
}

impl Retired {
    fn into_command(self) -> Command {
        match self {
            Self::Move(step) => Command::Move(Box::new(step.into())),
            Self::StartWith(arrival, criteria) => {
                Command::Start(Arrival { criteria: Some(criteria), ..arrival })
            }
            Self::StartWeighing(arrival, criteria, weight) => {
                Command::Start(Arrival { criteria, weight: Some(weight), ..arrival })
            }
            Self::TransferAnew(conversation, target, fallback, criteria, by) => {
                Command::Transfer { conversation, target, fallback, by, criteria: Some(criteria) }
            }
            Self::SetSchedule(name, schedule, by) => DomainSetting::Schedule(name, schedule).set(by),
            Self::SetChannelRules(value, by) => DomainSetting::ChannelRules(value).set(by),
            Self::SetHandling(value, by) => DomainSetting::Handling(value).set(by),
            Self::SetPace(value, by) => DomainSetting::OfferRateLimit(value).set(by),
            Self::SetCallback(value, by) => DomainSetting::Callback(value).set(by),
            Self::SetWeightBounds(value, by) => DomainSetting::WeightBounds(value).set(by),
            Self::SetIdleTimeout(value, by) => DomainSetting::IdleTimeout(value).set(by),
            Self::SetInterruptible(value, by) => DomainSetting::Interruptible(value).set(by),
            Self::SetDevices(value, by) => DomainSetting::Devices(value).set(by),
            Self::SetDeclineReasons(value, by) => DomainSetting::DeclineReasons(value).set(by),
            Self::SetPolicy(queue, value, by) => QueueSetting::Policy(value).set(queue, by),
            Self::SetHours(queue, value, by) => QueueSetting::Hours(value).set(queue, by),
            Self::SetRing(queue, value, by) => QueueSetting::SimultaneousOffers(value).set(queue, by),
        }
    }

    fn of(command: Command) -> Option<Self> {
        Some(match command {
            Command::Start(mut arrival) => match (arrival.criteria.take(), arrival.weight) {
                (criteria, Some(weight)) => Self::StartWeighing(arrival, criteria, weight),
                (criteria, None) => Self::StartWith(arrival, criteria?),
            },
            Command::Transfer { conversation, target, fallback, by, criteria } => {
                Self::TransferAnew(conversation, target, fallback, criteria?, by)
            }
            Command::ChangeDomain { mut settings, by } => match settings.pop()? {
                DomainSetting::Schedule(name, schedule) => Self::SetSchedule(name, schedule, by),
                DomainSetting::ChannelRules(value) => Self::SetChannelRules(value, by),
                DomainSetting::Handling(value) => Self::SetHandling(value, by),
                DomainSetting::OfferRateLimit(value) => Self::SetPace(value, by),
                DomainSetting::Callback(value) => Self::SetCallback(value, by),
                DomainSetting::WeightBounds(value) => Self::SetWeightBounds(value, by),
                DomainSetting::IdleTimeout(value) => Self::SetIdleTimeout(value, by),
                DomainSetting::Interruptible(value) => Self::SetInterruptible(value, by),
                DomainSetting::Devices(value) => Self::SetDevices(value, by),
                DomainSetting::DeclineReasons(value) => Self::SetDeclineReasons(value, by),
                _ => return None,
            },
            Command::ChangeQueue { queue, mut settings, by } => match settings.pop()? {
                QueueSetting::Policy(value) => Self::SetPolicy(queue, value, by),
                QueueSetting::Hours(value) => Self::SetHours(queue, value, by),
                QueueSetting::SimultaneousOffers(value) => Self::SetRing(queue, value, by),
                _ => return None,
            },
            _ => return None,
        })
    }
}

/// Reads a request of the release's log.
pub(crate) fn read_request(record: &[u8]) -> Result<Request, CodecError> {
    if let Ok((id, domain, expected_version, retired)) = codec::decode(record) {
        return Ok(Request { id, domain, expected_version, command: Retired::into_command(retired) });
    }
    let mut request: Request = codec::decode(record)?;
    complete_settings(&mut request.command);
    Ok(request)
}

/// The release's settings were the basic ones: the others get their defaults.
fn complete_settings(command: &mut Command) {
    match command {
        Command::CreateDomain { settings, .. } | Command::UpdateDomain { settings } => {
            *settings = DomainSettings::default().with_basics(settings);
        }
        Command::CreateQueue { settings } | Command::UpdateQueue { settings, .. } => {
            *settings = QueueSettings::default().with_basics(settings);
        }
        Command::Configure { change, .. } => complete_settings(change),
        _ => {}
    }
}

/// The hash by which the release recognised the repetition of a request; `None` for a request that it did not know.
pub(crate) fn request_hash(request: &Request) -> Option<u64> {
    let Request { id, domain, expected_version, command } = &*request.content();
    if command.level() > feature_level::RELEASED {
        return None;
    }
    let mut hasher = Mix::default();
    digest(&(id, domain, expected_version), &mut hasher);
    match Retired::of(command.clone()) {
        Some(retired) => digest(&retired, &mut hasher),
        None => digest(command, &mut hasher),
    }
    Some(hasher.finish())
}
