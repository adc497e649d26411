//! One attempt to send a scheduled e-mail to its recipients, with its lease and retries.

use super::mailing::{self, COLUMNS, MailCopy, MailState, Mailing, MailingFailure};
use super::schedule::{self, Schedule};
use messages::maintenance::restore;
use messages::sql::Json;
use messages::{Error, Result, Store, Write, args, values};
use std::fmt::Display;

/// After this long without progress, another instance takes over the mailing.
const LEASE_MS: i64 = 360_000;
/// The pause after the first attempt. Each further one is twice as long.
const FIRST_PAUSE_MS: i64 = 60_000;
const ATTEMPTS_MAX: i64 = 11;
/// An error's detail is truncated to this many characters.
const DETAIL_MAX: usize = 300;
/// The mailings that are due at the time `$1`, with their domains.
const DUE: &str =
    "report_mailing m JOIN report_schedule s ON s.id = m.schedule JOIN domain d ON d.id = s.domain
    WHERE m.due_at <= $1";

// The last attempt comes before the next daily e-mail.
const _: () = assert!(FIRST_PAUSE_MS << (ATTEMPTS_MAX - 1) < messages::DAY_MS);

/// Why a copy was not sent, or may not have been.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailingError {
    failure: MailingFailure,
    detail: String,
}

impl MailingFailure {
    /// Adds the mail server's response or another error message.
    pub fn with(self, detail: impl Display) -> MailingError {
        MailingError { failure: self, detail: format!("{:.DETAIL_MAX$}", detail.to_string()) }
    }
}

impl From<MailingFailure> for MailingError {
    fn from(failure: MailingFailure) -> Self {
        failure.with("")
    }
}

/// The result of trying to send one copy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// The mail server has accepted it.
    Sent,
    /// It was not sent, and a later attempt may succeed.
    Postponed(MailingError),
    /// It may have been sent, so it is not sent again.
    Unclear(MailingError),
    /// It was not sent, and will not be retried.
    Failed(MailingError),
}

/// A mailing while one instance works on it.
#[derive(Debug)]
pub struct Attempt {
    /// The schedule as it is now.
    pub schedule: Schedule,
    /// The mailing, with the outcomes of this attempt so far.
    pub mailing: Mailing,
    number: i64,
}

impl Attempt {
    /// The accounts that have a mailing to take.
    pub async fn due_accounts(store: &Store) -> Result<Vec<String>> {
        store.all(&format!("SELECT DISTINCT d.account FROM {DUE}"), args![store.now()]).await
    }

    /// Claims the account's most overdue mailing. Tests come first, because a user is waiting for them.
    pub async fn take(store: &Store, account: &str) -> Result<Option<Self>> {
        let due = format!(
            "SELECT m.schedule, m.occasion FROM {DUE} AND d.account = $2 ORDER BY m.is_trial DESC, m.due_at LIMIT 1"
        );
        let Some((schedule, mailing_id)): Option<(String, String)> =
            store.one(&due, args![store.now(), account]).await?
        else {
            return Ok(None);
        };
        let tx = store.begin().await?;
        let update = Write::update(
            "report_mailing",
            values![schedule, occasion = mailing_id],
            values![due_at = tx.now() + LEASE_MS],
        )
        .set("attempts = attempts + 1")
        .only_if("due_at <= $now")
        .bind(values![now = tx.now()])
        .returning(&format!("attempts, {COLUMNS}"));
        let taken = update.one(&tx).await?;
        let schedule = schedule::find(&tx, &schedule).await?;
        let restored_at = restore::last_at(&tx).await?;
        tx.commit().await?;
        let Some(((number, mailing), schedule)) = taken.zip(schedule) else { return Ok(None) };

        let mut attempt = Self { schedule, mailing, number };
        attempt.set_outcomes(MailState::Sending, &Outcome::Unclear(MailingFailure::Interrupted.into()));
        if restored_at.is_some_and(|restored_at| restored_at > attempt.mailing.made_at) {
            attempt.set_outcomes(MailState::Waiting, &Outcome::Unclear(MailingFailure::Restored.into()));
        }
        if number > ATTEMPTS_MAX {
            attempt.set_outcomes(MailState::Waiting, &Outcome::Failed(MailingFailure::Interrupted.into()));
        }
        Ok(Some(attempt))
    }

    /// The addresses whose copies wait.
    #[must_use]
    pub fn waiting(&self) -> Vec<String> {
        let waiting = self.mailing.copies.iter().filter(|copy| copy.state == MailState::Waiting);
        waiting.map(|copy| copy.address.clone()).collect()
    }

    /// Records that a copy is about to be sent. Do not send it if this fails.
    pub async fn note_sending(&mut self, store: &Store, address: &str) -> Result {
        for copy in self.mailing.copies.iter_mut().filter(|copy| copy.address == address) {
            copy.state = MailState::Sending;
        }
        self.store(store, Some(store.now() + LEASE_MS)).await
    }

    /// Records the outcome of a copy.
    pub async fn note(&mut self, store: &Store, address: &str, outcome: &Outcome) -> Result {
        let is_last = self.is_last();
        for copy in self.mailing.copies.iter_mut().filter(|copy| copy.address == address) {
            set_outcome(copy, outcome, is_last);
        }
        self.store(store, Some(store.now() + LEASE_MS)).await
    }

    /// Ends the attempt with one outcome for all copies that wait.
    pub async fn finish_with(mut self, store: &Store, outcome: &Outcome) -> Result {
        self.set_outcomes(MailState::Waiting, outcome);
        self.finish(store).await
    }

    /// Ends the attempt. The copies that still wait get another after a pause.
    pub async fn finish(self, store: &Store) -> Result {
        let pause_ms = FIRST_PAUSE_MS << (self.number.min(ATTEMPTS_MAX) - 1);
        let has_more = !self.waiting().is_empty();
        self.store(store, has_more.then_some(store.now() + pause_ms)).await
    }

    /// A test has only one attempt, so that its user sees the outcome immediately.
    fn is_last(&self) -> bool {
        self.mailing.is_trial || self.number >= ATTEMPTS_MAX
    }

    fn set_outcomes(&mut self, state: MailState, outcome: &Outcome) {
        let is_last = self.is_last();
        for copy in self.mailing.copies.iter_mut().filter(|copy| copy.state == state) {
            set_outcome(copy, outcome, is_last);
        }
    }

    async fn store(&self, store: &Store, due_at: Option<i64>) -> Result {
        let Self { schedule, mailing, number } = self;
        let tx = store.begin().await?;
        let changes = values![copies = Json(&mailing.copies), due_at];
        let update = Write::update(
            "report_mailing",
            values![schedule = schedule.id, occasion = mailing.id, attempts = number],
            changes,
        )
        .returning("attempts");
        if !update.any(&tx).await? {
            return Err(Error::conflict(
                "another instance has taken over this e-mail, or its schedule is deleted",
            ));
        }
        tx.commit().await
    }
}

fn set_outcome(copy: &mut MailCopy, outcome: &Outcome, is_last_attempt: bool) {
    let (state, error) = match outcome {
        Outcome::Sent => (MailState::Sent, None),
        Outcome::Postponed(error) if !is_last_attempt => (MailState::Waiting, Some(error)),
        Outcome::Postponed(error) | Outcome::Failed(error) => (MailState::Failed, Some(error)),
        Outcome::Unclear(error) => (MailState::Unclear, Some(error)),
    };
    copy.state = state;
    copy.failure = error.map(|error| error.failure);
    copy.detail = error.map(|error| error.detail.clone()).unwrap_or_default();
    mailing::count(state, 1);
}
