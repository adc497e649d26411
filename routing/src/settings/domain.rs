//! The settings of a domain. Their ranges are in `commands/validate.rs`.

use super::declare::settings;
use super::{LeaseLoss, LeasePolicy, RankPolicy, WAIT_MAX, WAIT_MAX_WRITTEN, WrapUpHold};
use crate::callback::CallbackSettings;
use crate::channel_rules::ChannelRule;
use crate::command::By;
use crate::decline::DeclineReason;
use crate::handling::Handling;
use crate::hours::Schedule;
use crate::offer_rate::Pace;
use crate::weights::WeightBounds;
use crate::{Channel, ChannelSet, Command, Points, Span, feature_level};

settings! {
    /// Settings of a domain.
    struct DomainSettings;
    /// One setting of a domain, with its value.
    enum DomainSetting;
    attached {
        /// A schedule by its name of 1 to 64 bytes; `None` deletes it, unless a queue uses it. Queues follow at once.
        schedules => Schedule(String, Option<Schedule>),
    }
    basic {
        /// Name for people.
        name: String = String::new() => Name,
        /// Weight per channel by [`Channel::index`], 1 to 100; voice must be [`Points::VOICE`].
        /// A change never touches conversations under way.
        weights: [Points; 7] = WEIGHTS => Weights,
        /// Order among waiting conversations.
        rank: RankPolicy = RankPolicy::Priority => Rank,
        /// Room a wrap-up holds.
        wrap_up_hold: WrapUpHold = WrapUpHold::All => WrapUpHold,
        /// Whether a human (pull, direct transfer, supervisor) may exceed an agent's capacity.
        overdraft: bool = true => Overdraft,
        /// How long an agent's free points are held for a better-ranked, bigger conversation.
        /// Zero switches the rule off.
        hold_max: Span = Span::seconds(30) => HoldMax,
        /// Exclusion of an agent for a conversation it rejected, for a reason of which the domain says nothing else
        /// ([`DeclineReason`]).
        exclude_rejected: Span = Span::seconds(60) => ExcludeRejected,
        /// Exclusion of an agent for a conversation whose offer it let time out.
        exclude_missed: Span = Span::seconds(30) => ExcludeMissed,
        /// Offers missed in a row after which an agent is made unavailable; 0 means never.
        miss_limit: u32 = 3 => MissLimit,
        /// After how long an agent made unavailable by misses is available again by itself;
        /// `None` means it must say so. Either way it may say so at once.
        miss_return: Option<Span> = None => MissReturn,
        /// By [`Channel::index`].
        lease: [LeasePolicy; 7] = LEASES => Lease,
        /// How long terminal conversations stay readable in the core.
        closed_retention: Span = Span::seconds(300) => ClosedRetention,
        /// How long answers of request ids are remembered.
        request_window: Span = Span::seconds(300) => RequestWindow,
        /// Longest time a conversation may wait anywhere; then it is closed as expired. By the default, [`WAIT_MAX`],
        /// letters and messages may wait for [`WAIT_MAX_WRITTEN`]; any other value counts for all channels.
        wait_max: Span = WAIT_MAX => WaitMax,
        /// Longest time a conversation may be assigned without its contact ending; `None` is no limit.
        assigned_max: Option<Span> = None => AssignedMax,
    }
    further {
        /// Channels that an agent is not offered while it works on others: at most 32 rules, in order. Conversations under
        /// way and live offers stay.
        channel_rules: Vec<ChannelRule> = Vec::new() => ChannelRules,
        /// Two-step accepts, weights while awaiting the customer, wrap-up extensions. Work under way goes on as it
        /// started.
        handling: Handling = Handling::default() => Handling,
        /// Most offers to one agent within a time; `None` is no limit.
        offer_rate_limit: Option<Pace> = None => OfferRateLimit,
        /// Callbacks and resumed places; `None` disables both. Callbacks under way go on as they started.
        callback: Option<CallbackSettings> = None => Callback,
        /// Bounds of a conversation's own weight. Conversations that have one keep it.
        weight_bounds: WeightBounds = WeightBounds::default() => WeightBounds,
        /// Time without activity at the desk, 10 s to 24 h, after which an available agent without work is unavailable as
        /// `idle`; `None` disables it.
        idle_timeout: Option<Span> = None => IdleTimeout,
        /// Channels whose work can be interrupted, so that it takes no room from other work; never voice.
        interruptible: ChannelSet = ChannelSet::default() => Interruptible,
        /// Sessions of one agent at once, 1 to 4, from its next session on. With 1, a new session ends the former.
        devices: u8 = 1 => Devices,
        /// Exclusion times by decline reason: at most 32, each once. Running exclusions stay.
        decline_reasons: Vec<DeclineReason> = Vec::new() => DeclineReasons,
        /// Whether a step for the last agent is skipped when that agent has no session at the arrival.
        skip_absent_last_agent: bool = false => SkipAbsentLastAgent,
        /// Whether a transfer to a queue that is closed, paused or without a signed-on agent is refused. Otherwise its answer
        /// warns.
        refuse_unserved_transfers: bool = false => RefuseUnservedTransfers,
        /// Time for notes after an agent has transferred a conversation, or has not reached the customer of a callback: the agent
        /// is unavailable as `wrap_up`, and returns by itself. Zero disables it.
        transfer_wrap_up: Span = Span::ZERO => TransferWrapUp,
    }
}

// Both by channel: voice, chat, sms, email, whatsapp, messenger, digital_connect.
const WEIGHTS: [Points; 7] =
    [Points::VOICE, Points(25), Points(20), Points(20), Points(25), Points(25), Points(25)];
const LEASES: [LeasePolicy; 7] = [
    lease(20, LeaseLoss::Requeue),
    lease(60, LeaseLoss::Requeue),
    lease(300, LeaseLoss::Requeue),
    lease(3_600, LeaseLoss::Keep),
    lease(300, LeaseLoss::Requeue),
    lease(300, LeaseLoss::Requeue),
    lease(60, LeaseLoss::Requeue),
];

const fn lease(grace_s: u64, then: LeaseLoss) -> LeasePolicy {
    LeasePolicy { grace: Span::seconds(grace_s), then }
}

impl DomainSettings {
    /// The longest wait of a conversation by this channel, at this feature level.
    #[must_use]
    pub fn longest_wait(&self, channel: Channel, at_level: u32) -> Span {
        let written = at_level >= feature_level::WAITS && !channel.is_live();
        if written && self.wait_max == WAIT_MAX { WAIT_MAX_WRITTEN } else { self.wait_max }
    }
}

impl DomainSetting {
    /// The command that changes this setting alone.
    #[must_use]
    pub fn set(self, by: By) -> Command {
        Command::ChangeDomain { settings: vec![self], by }
    }
}
