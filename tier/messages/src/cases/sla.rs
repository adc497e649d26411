//! A case's SLA clocks, as pure functions of its history and its policy.

use crate::cases::calendar::{Calendar, Period};
use crate::cases::policy::{Policy, TargetKind};
use crate::cases::state::State;
use serde::{Deserialize, Serialize};

/// Earlier pauses are forgotten, which can only make a deadline earlier.
const PAUSES_MAX: usize = 100;

words! {
    /// What has been announced about a deadline. Each step happens once.
    #[derive(ts_rs::TS)]
    #[ts(rename = "SlaAlert")]
    pub enum Alert { None = "none", Warned = "warned", Missed = "missed" }
}

/// The clocks of a case.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Sla {
    /// The id of the policy that applies, if any.
    pub(crate) policy: String,
    /// Whether messages update the next two fields. That costs a write, so it needs a target for replies.
    pub(crate) follows_messages: bool,
    pub(crate) has_reply: bool,
    /// The time of the customer's first message that has no reply.
    pub(crate) awaits_since: Option<i64>,
    pub(crate) pauses: Vec<Pause>,
    pub(crate) reply: Clock,
    pub(crate) resolution: Clock,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) answered: Option<Answered>,
}

/// The reply that last stopped the clock, and the clock as it was, in case that reply does not arrive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Answered {
    /// The reply's number in its thread.
    pub(crate) number: i64,
    pub(crate) at: i64,
    pub(crate) was_first: bool,
    awaits_since: i64,
    alert: Alert,
}

/// A past period in which a case was not open.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Pause {
    state: State,
    from: i64,
    until: i64,
}

/// The alert outlasts a change of the deadline.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Clock {
    pub(crate) deadline: Option<Deadline>,
    pub(crate) alert: Alert,
}

/// A target that is still to be met.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "SlaDeadline")]
#[allow(missing_docs)]
pub struct Deadline {
    pub target: TargetKind,
    /// Absent while the clock is paused.
    pub due_at: Option<i64>,
    pub warning_at: Option<i64>,
}

/// The times of a case that its deadlines depend on.
#[derive(Clone, Copy)]
pub(crate) struct History {
    pub(crate) created_at: i64,
    pub(crate) state: State,
    pub(crate) state_since: i64,
}

impl Clock {
    /// The alert that is due at a time and has not been given.
    pub(crate) fn due_alert(&self, now: i64) -> Option<Alert> {
        let Deadline { due_at, warning_at, .. } = self.deadline?;
        let has_passed = |time: Option<i64>| time.is_some_and(|time| time <= now);
        match self.alert {
            Alert::None if has_passed(warning_at) => Some(Alert::Warned),
            Alert::None | Alert::Warned if has_passed(due_at) => Some(Alert::Missed),
            _ => None,
        }
    }

    fn next_alert_at(&self) -> Option<i64> {
        let Deadline { due_at, warning_at, .. } = self.deadline?;
        match self.alert {
            Alert::None => warning_at.or(due_at),
            Alert::Warned => due_at,
            Alert::Missed => None,
        }
    }

    /// The target, and whether it is met if it is reached now. `None` if there is none, or its miss is recorded already.
    pub(crate) fn result(&self, now: i64) -> Option<(TargetKind, bool)> {
        let deadline = self.deadline.filter(|_| self.alert != Alert::Missed)?;
        Some((deadline.target, deadline.due_at.is_none_or(|due_at| now < due_at)))
    }
}

impl Sla {
    /// The targets that are still to be met.
    pub fn deadlines(&self) -> impl Iterator<Item = Deadline> {
        [self.reply.deadline, self.resolution.deadline].into_iter().flatten()
    }

    /// The earliest of those whose clock runs.
    #[must_use]
    pub fn next_deadline(&self) -> Option<Deadline> {
        self.deadlines().filter(|deadline| deadline.due_at.is_some()).min_by_key(|deadline| deadline.due_at)
    }

    pub(crate) fn next_alert_at(&self) -> Option<i64> {
        [self.reply, self.resolution].iter().filter_map(Clock::next_alert_at).min()
    }

    pub(crate) fn add_pause(&mut self, state: State, period: Period) {
        self.pauses.push(Pause { state, from: period.start, until: period.end });
        self.pauses.drain(..self.pauses.len().saturating_sub(PAUSES_MAX));
    }

    /// Nobody owes the customer a reply any more.
    pub(crate) fn stop_reply_clock(&mut self) {
        self.awaits_since = None;
        self.reply = Clock::default();
    }

    /// A person has replied with the message of this number.
    pub(crate) fn answer(&mut self, number: i64, at: i64) {
        if let Some(awaits_since) = self.awaits_since {
            let (was_first, alert) = (!self.has_reply, self.reply.alert);
            self.answered = Some(Answered { number, at, was_first, awaits_since, alert });
        }
        self.has_reply = true;
        self.stop_reply_clock();
    }

    /// Lets the clock run on if this message had stopped it, and then returns that answer.
    pub(crate) fn take_back(&mut self, number: i64) -> Option<Answered> {
        let answered = self.answered.take_if(|answered| answered.number == number)?;
        self.awaits_since = Some(answered.awaits_since);
        self.has_reply = !answered.was_first;
        self.reply.alert = answered.alert;
        // Otherwise the conversation's own count of replies would apply again.
        self.follows_messages = true;
        Some(answered)
    }

    /// Calculates the deadlines anew.
    pub(crate) fn apply(&mut self, policy: Option<(&Policy, &Calendar)>, history: History) {
        let reply = if self.has_reply { TargetKind::NextReply } else { TargetKind::FirstReply };
        self.policy = policy.map(|(policy, _)| policy.id.clone()).unwrap_or_default();
        self.follows_messages =
            policy.is_some_and(|(policy, _)| policy.target(reply).is_some() || policy.next_reply.is_some());
        let policy = policy.filter(|_| !history.state.is_finished());
        let deadline = |kind, from: Option<i64>| self.deadline(policy?, kind, from?, history);
        let deadlines =
            (deadline(reply, self.awaits_since), deadline(TargetKind::Resolution, Some(history.created_at)));
        (self.reply.deadline, self.resolution.deadline) = deadlines;
    }

    fn deadline(
        &self,
        (policy, calendar): (&Policy, &Calendar),
        kind: TargetKind,
        from: i64,
        history: History,
    ) -> Option<Deadline> {
        let target = policy.target(kind)?;
        let pauses = self.pauses.iter().filter(|pause| target.is_paused_in(pause.state));
        let pauses: Vec<Period> = pauses.map(|pause| pause.from..pause.until).collect();
        let due_at = calendar.due_at(from, target.allowance, &pauses)?;
        // A pause does not undo a deadline that had passed before it.
        if target.is_paused_in(history.state) && due_at > history.state_since {
            return Some(Deadline { target: kind, due_at: None, warning_at: None });
        }
        let warning_at = calendar.share_at(from, target.allowance, policy.warning_percent, &pauses);
        Some(Deadline { target: kind, due_at: Some(due_at), warning_at })
    }
}
