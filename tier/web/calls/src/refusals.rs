//! Decides whether a refused call is a problem of that phone or of the whole line.
//!
//! The status alone does not tell. A trunk answers 503 at its limit, and Asterisk does for a phone that is switched off.

use super::pbx;
use outside::{Cause, Fault, Scope};
use voice::Attempt;
use voice::decision::Role;

/// So many refusals in a row are no coincidence.
const REPEATED: u32 = 3;

/// The part that has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Culprit {
    /// The call is not repeated.
    Phone,
    /// The call is repeated a few times.
    Unknown,
    /// The call waits until the line takes it.
    Line,
}

pub(super) struct Refusal {
    pub(super) fault: Fault,
    pub(super) culprit: Culprit,
}

/// The refusals since the last call that was put through.
#[derive(Default)]
struct Streak {
    count: u32,
    first_number: String,
    has_several_numbers: bool,
    /// Whether health shows it as a lasting problem.
    is_failing: bool,
}

/// A line's recent refusals. A PBX may reach the agents while its carrier refuses every customer, so the two are apart.
#[derive(Default)]
pub(super) struct Refusals {
    of_agents: Streak,
    of_customers: Streak,
}

impl Refusals {
    pub(super) fn are_agents_failing(&self) -> bool {
        self.of_agents.is_failing
    }

    pub(super) fn are_customers_failing(&self) -> bool {
        self.of_customers.is_failing
    }

    /// Counts an attempt to ring `number`. `None` if it was put through.
    pub(super) fn classify(&mut self, role: &Role, number: &str, attempt: &Attempt) -> Option<Refusal> {
        let streak = match role {
            Role::Customer => &mut self.of_customers,
            Role::Phone(_) => &mut self.of_agents,
            Role::Music => &mut Streak::default(),
        };
        let Some(mut fault) = pbx::refusal(attempt) else {
            *streak = Streak::default();
            return None;
        };
        // A PBX adds a Q.850 cause once its dial plan has tried the extension, so it had accepted our call.
        let has_tried_extension = !number.starts_with('+') && attempt.q850_cause.is_some();
        if has_tried_extension && fault.cause != Cause::NoCommonCodec {
            fault.cause = Cause::CallRefused;
        }
        if has_tried_extension || attempt.has_rung || attempt.is_wrong_number() {
            return Some(Refusal { fault, culprit: Culprit::Phone });
        }
        streak.add(number);
        let culprit = streak.culprit(role, &fault, attempt);
        let is_repeated = streak.count >= REPEATED;
        if is_repeated && fault.cause == Cause::CallRefused {
            fault.cause = Cause::PbxRefuses;
        }
        streak.is_failing |=
            fault.cause.alerts_at_once() || is_repeated && fault.cause.scope() == Scope::Account;
        Some(Refusal { fault, culprit })
    }
}

impl Streak {
    fn add(&mut self, number: &str) {
        if self.count == 0 {
            number.clone_into(&mut self.first_number);
        }
        self.count = self.count.saturating_add(1);
        self.has_several_numbers |= self.first_number != number;
    }

    fn culprit(&self, role: &Role, fault: &Fault, attempt: &Attempt) -> Culprit {
        let has_only_status = attempt.status.is_some() && attempt.twilio_code.is_none() && fault.wait_ms == 0;
        let are_all_refused = self.has_several_numbers && self.count >= REPEATED;
        match fault.cause {
            Cause::CallLimit | Cause::PbxDown if has_only_status && !self.has_several_numbers => {
                Culprit::Unknown
            }
            Cause::CallRefused if are_all_refused && *role != Role::Customer => Culprit::Line,
            Cause::NoCommonCodec => Culprit::Phone,
            cause if cause.scope() == Scope::Account => Culprit::Line,
            _ => Culprit::Phone,
        }
    }
}
