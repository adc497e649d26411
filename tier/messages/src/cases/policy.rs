//! An SLA policy: the cases that it applies to, and its targets.

use crate::base::limits::Fields;
use crate::cases::calendar::Allowance;
use crate::cases::state::State;
use channels::Channel;
use serde::{Deserialize, Serialize};

words! {
    /// What has to happen in time.
    #[derive(ts_rs::TS)]
    #[ts(rename = "SlaTargetKind")]
    pub enum TargetKind { FirstReply = "first_reply", NextReply = "next_reply", Resolution = "resolution" }
}

/// A promise of response and resolution times.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SlaPolicy")]
#[allow(missing_docs)]
pub struct Policy {
    /// Empty for a new one.
    pub id: String,
    pub name: String,
    pub applies_to: Conditions,
    /// The name of the schedule that opening hours and working days follow.
    pub schedule: String,
    pub first_reply: Option<Target>,
    pub next_reply: Option<Target>,
    pub resolution: Option<Target>,
    /// The warning comes when this share of a target's time is used up.
    pub warning_percent: u8,
    /// A warning raises a lower priority to this one.
    pub warning_priority: Option<u8>,
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            id: String::new(),
            name: String::new(),
            applies_to: Conditions::default(),
            schedule: String::new(),
            first_reply: None,
            next_reply: None,
            resolution: None,
            warning_percent: 80,
            warning_priority: None,
        }
    }
}

/// All must hold. An empty one always does.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SlaConditions")]
#[allow(missing_docs)]
pub struct Conditions {
    pub queues: Vec<String>,
    pub channels: Vec<Channel>,
    pub priority_min: u8,
    pub companies: Vec<String>,
    /// Values of the case's choice and yes/no fields.
    pub case_fields: Fields,
    /// The same of its company.
    pub company_fields: Fields,
}

/// The time that is allowed for one kind of target.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "SlaTarget")]
#[allow(missing_docs)]
pub struct Target {
    pub allowance: Allowance,
    /// Pending, on hold, or both. With neither, the clock never pauses, not even while the case is solved.
    #[serde(default)]
    pub pauses_in: Vec<State>,
}

/// What the conditions read of a case.
#[derive(Clone, Copy)]
pub(crate) struct Subject<'a> {
    pub(crate) queue: &'a String,
    pub(crate) channel: Channel,
    pub(crate) priority: i64,
    pub(crate) company: &'a String,
    pub(crate) case_fields: &'a Fields,
    pub(crate) company_fields: &'a Fields,
}

impl Conditions {
    pub(crate) fn hold_for(&self, case: Subject<'_>) -> bool {
        let are_among =
            |wanted: &Fields, own: &Fields| wanted.iter().all(|(name, value)| own.get(name) == Some(value));
        (self.queues.is_empty() || self.queues.contains(case.queue))
            && (self.channels.is_empty() || self.channels.contains(&case.channel))
            && (self.companies.is_empty() || self.companies.contains(case.company))
            && case.priority >= self.priority_min.into()
            && are_among(&self.case_fields, case.case_fields)
            && are_among(&self.company_fields, case.company_fields)
    }
}

impl Policy {
    pub(crate) fn target(&self, kind: TargetKind) -> Option<&Target> {
        match kind {
            TargetKind::FirstReply => self.first_reply.as_ref(),
            TargetKind::NextReply => self.next_reply.as_ref(),
            TargetKind::Resolution => self.resolution.as_ref(),
        }
    }

    pub(crate) fn targets(&self) -> impl Iterator<Item = &Target> {
        [&self.first_reply, &self.next_reply, &self.resolution].into_iter().flatten()
    }
}

impl Target {
    pub(crate) fn is_paused_in(&self, state: State) -> bool {
        self.pauses_in.contains(&state) || state.is_finished() && !self.pauses_in.is_empty()
    }
}
