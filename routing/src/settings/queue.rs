//! The settings of a queue. Their ranges are in `commands/validate.rs`.

use super::PickPolicy;
use super::declare::settings;
use crate::command::By;
use crate::hours::Hours;
use crate::policy::Policy;
use crate::{Command, QueueId, Span};

settings! {
    /// Settings of a queue.
    struct QueueSettings;
    /// One setting of a queue, with its value.
    enum QueueSetting;
    attached {
        /// Waiting rules and service target; an empty policy removes both. Waiting conversations keep their version of it.
        policy => Policy(Policy),
        /// Opening hours; `None` is always open.
        hours => Hours(Option<Hours>),
    }
    basic {
        /// Name for people.
        name: String = String::new() => Name,
        /// How agents are picked.
        pick: PickPolicy = PickPolicy::LongestIdle => Pick,
        /// How long a wrap-up may take; then it ends by itself. Zero: no wrap-up, contacts end closed.
        wrap_up_max: Span = Span::ZERO => WrapUpMax,
        /// Dispositions agents may choose from; empty means free text.
        dispositions: Vec<String> = Vec::new() => Dispositions,
        /// Whether a wrap-up needs a disposition (a timeout closes with none all the same).
        disposition_required: bool = false => DispositionRequired,
        /// Conversations that may wait at once; more are refused with `Full`.
        waiting_max: u64 = 100_000 => WaitingMax,
    }
    further {
        /// Agents that are offered a conversation at once, 1 to 10; the first to accept has it.
        simultaneous_offers: u8 = 1 => SimultaneousOffers,
        /// A customer who leaves sooner than this is not counted in the queue's service. Zero counts all.
        short_abandon: Span = Span::ZERO => ShortAbandon,
        /// Interval, at least 1 s, at which waiting rules with a condition on `signed_on`, `available` or `open` are decided
        /// again. Zero decides each rule once.
        recheck_rules: Span = Span::ZERO => RecheckRules,
    }
}

impl QueueSetting {
    /// The command that changes this setting alone.
    #[must_use]
    pub fn set(self, queue: QueueId, by: By) -> Command {
        Command::ChangeQueue { queue, settings: vec![self], by }
    }
}
