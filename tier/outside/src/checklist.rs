//! The report of a touchpoint's or connection's test: which checks passed, failed or could not be made.

use serde::Serialize;

words! {
    /// The result of one check.
    #[derive(ts_rs::TS)]
    pub enum CheckResult {
        /// The test cannot check this.
        NotVerified = "not_verified",
        Verified = "verified",
        /// It works, with a limitation that should be fixed before customers rely on it.
        Warning = "warning",
        Failed = "failed",
    }
}

/// One line of a test's report.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "SetupCheck")]
#[allow(missing_docs)]
pub struct Check {
    /// Pages have its statement as the text `check.NAME`, and the advice for a warning or an open check as `unverified.NAME`.
    pub name: &'static str,
    pub result: CheckResult,
    /// What was found, such as the name of the signed-in user. May be empty.
    pub detail: String,
}

/// The checks of a test, in the order in which they were made.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Checklist {
    checks: Vec<Check>,
}

impl Checklist {
    /// Records the outcome of a check, and passes it on.
    pub fn verify<T, E>(&mut self, name: &'static str, outcome: Result<T, E>) -> Result<T, E> {
        self.add(name, if outcome.is_ok() { CheckResult::Verified } else { CheckResult::Failed });
        outcome
    }

    /// Records a check that has passed.
    pub fn verified(&mut self, name: &'static str) {
        self.add(name, CheckResult::Verified);
    }

    /// Records something that this test cannot check.
    pub fn not_verified(&mut self, name: &'static str) {
        self.add(name, CheckResult::NotVerified);
    }

    /// Records a limitation that does not stop the test.
    pub fn warn(&mut self, name: &'static str) {
        self.add(name, CheckResult::Warning);
    }

    /// Adds what was found to the last check. It must hold no secret.
    pub fn found(&mut self, detail: &str) {
        if let Some(check) = self.checks.last_mut() {
            check.detail = format!("{detail:.200}");
        }
    }

    /// The checks so far.
    #[must_use]
    pub fn into_checks(self) -> Vec<Check> {
        self.checks
    }

    fn add(&mut self, name: &'static str, result: CheckResult) {
        self.checks.push(Check { name, result, detail: String::new() });
    }
}
