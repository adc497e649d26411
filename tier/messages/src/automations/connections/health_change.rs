//! The way in which outcomes change the health of a connection, or of a rule's action. Most change nothing.

use crate::DAY_MS;
use crate::automations::rule_failure::RuleFailure;
use crate::touchpoints::health_evidence::{self, Evidence};
use outside::{Cause, Fault, Retry, Scope};

/// A success is noted no more often than this.
const SUCCESS_EVERY_MS: i64 = 60_000;
/// A failure that may pass by itself is lasting after this many attempts and so much time without a success.
const LASTING_FAILURES: i64 = 3;
const LASTING_MS: i64 = 300_000;
/// An action counts as permanently failing after this many refusals in a row.
const LASTING_REFUSALS: i64 = 5;
/// A failure that comes and goes brings no more e-mails than one in this time.
const WARNED_EVERY_MS: i64 = DAY_MS;

record! {
    /// The health of a connection, or of a rule's action.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ConnectionHealth")]
    pub struct Health {
        pub succeeded_at: Option<i64>,
        pub failing_since: Option<i64>,
        #[serde(skip)]
        pub(super) failures_in_a_row: i64,
        /// Whether the failure has lasted long enough to be shown to administrators.
        pub is_lasting: bool,
        pub cause: String,
        pub detail: String,
        #[serde(skip)]
        pub(super) warned_at: Option<i64>,
        #[serde(skip)]
        pub(super) traffic_cause: String,
    }
}

/// An outcome that says something about health.
#[derive(Debug, Clone)]
pub(super) enum Observation {
    Success,
    /// A test has passed, and has shown this much.
    PassedTest(Evidence),
    /// The connection has failed at its work.
    Failure(Fault),
    /// A test has failed. The administrator sees the result, and needs no e-mail.
    FailedTest(Fault),
    /// An action was refused, and its connection works.
    Refusal(Fault),
    /// A rule has failed without a request.
    RuleFailure(RuleFailure),
    /// A look-up has succeeded, which says nothing of the right to write.
    Read,
}

impl Observation {
    /// The refusal of one request says nothing of its connection, and neither does a failure of our own.
    pub(super) fn of_work(fault: Option<&Fault>) -> Option<Self> {
        match fault {
            None => Some(Self::Success),
            Some(fault) if fault.cause.scope() != Scope::Account || fault.cause == Cause::Store => None,
            Some(fault) => Some(Self::Failure(status_only(fault))),
        }
    }

    /// A test carries no customer data, so the service's error text is kept.
    pub(super) fn of_test(outcome: Result<Evidence, &Fault>) -> Self {
        outcome.map_or_else(|fault| Self::FailedTest(fault.anonymous()), Self::PassedTest)
    }

    /// Any other error is the connection's.
    pub(super) fn of_action(fault: Option<&Fault>) -> Option<Self> {
        match fault {
            None => Some(Self::Success),
            Some(fault) => (fault.cause.retry() == Retry::Never).then(|| Self::Refusal(status_only(fault))),
        }
    }
}

/// Keeps only the status, because a service may quote the request and erasure does not cover health. The action run has
/// the whole response.
fn status_only(fault: &Fault) -> Fault {
    let first_word = fault.detail.split([' ', ':']).next().unwrap_or_default();
    let is_status = first_word.len() == 3 && first_word.bytes().all(|byte| byte.is_ascii_digit());
    fault.cause.with(if is_status { first_word } else { "" })
}

impl Health {
    /// The health after an observation. A new `warned_at` means that an e-mail is due.
    pub(super) fn after(&self, observation: &Observation, now: i64) -> Self {
        let (cause, detail) = match observation {
            Observation::Read if self.lacks_right_to_write() => return self.clone(),
            Observation::Success | Observation::Read => return self.after_success(now),
            Observation::PassedTest(evidence) => return self.after_test(*evidence, now),
            Observation::RuleFailure(rule_failure) => (rule_failure.word(), ""),
            Observation::Failure(fault) | Observation::FailedTest(fault) | Observation::Refusal(fault) => {
                (fault.cause.word(), fault.detail.as_str())
            }
        };
        let mut next = self.clone();
        if let Observation::Failure(fault) = observation {
            health_evidence::add_failure(&mut next.traffic_cause, fault.cause);
        }
        let since = *next.failing_since.get_or_insert(now);
        next.failures_in_a_row = (self.failures_in_a_row + 1).min(LASTING_REFUSALS.max(LASTING_FAILURES));
        next.is_lasting |= match observation {
            Observation::Refusal(_) | Observation::RuleFailure(_) => {
                next.failures_in_a_row >= LASTING_REFUSALS
            }
            Observation::Failure(fault) | Observation::FailedTest(fault)
                if fault.cause.retry() == Retry::Automatic && !fault.cause.alerts_at_once() =>
            {
                next.failures_in_a_row >= LASTING_FAILURES && now - since >= LASTING_MS
            }
            _ => true,
        };
        let is_test = matches!(observation, Observation::FailedTest(_));
        if is_test || self.cause != cause {
            cause.clone_into(&mut next.cause);
            detail.clone_into(&mut next.detail);
        }
        let may_warn = self.warned_at.is_none_or(|at| at < since && now - at >= WARNED_EVERY_MS);
        if next.is_lasting && may_warn && !is_test {
            next.warned_at = Some(now);
        }
        next
    }

    fn lacks_right_to_write(&self) -> bool {
        matches!(Cause::from_word(&self.cause), Some(Cause::NotAllowed | Cause::NoExternalId))
    }

    fn after_test(&self, evidence: Evidence, now: i64) -> Self {
        match evidence.leaves(&self.traffic_cause) {
            None => self.after_success(now),
            Some(cause) if self.cause == cause.word() => self.clone(),
            Some(cause) => Self { cause: cause.word().to_owned(), detail: String::new(), ..self.clone() },
        }
    }

    fn after_success(&self, now: i64) -> Self {
        let recent =
            self.succeeded_at.filter(|at| self.failing_since.is_none() && now - at < SUCCESS_EVERY_MS);
        Self { succeeded_at: recent.or(Some(now)), warned_at: self.warned_at, ..Self::default() }
    }
}
