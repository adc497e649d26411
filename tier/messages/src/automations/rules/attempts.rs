//! The store's part in each attempt of an action's request: [`begin`], [`pass`] right before anything is written
//! outside, and [`settle`].
//!
//! Each locks the job and checks that this instance still owns it. So nothing is sent or stored by an instance that
//! wakes from a freeze, or for a contact that was erased meanwhile. A job's error has a cause but no text, since that
//! may quote a customer.

use super::progress::{End, Progress};
use super::{metrics, requests, ticket_links};
use crate::accounts::daily_limits::{self, Spending};
use crate::automations::connections::{self, Connection, health};
use crate::automations::rule_runs::{ActionRun, RuleFailure, State};
use crate::base::jobs::{self, JobError, throttle};
use crate::delivery::outbox::Job;
use crate::touchpoints::health::{Kind, Measurement};
use crate::{DAY_MS, Error, Result, Store};
use automations::{AttemptResult, Link, LoggedRequest, Outcome, Request};
use outside::{Cause, Fault, Retry};

/// Age at which an action run is given up while its service fails.
const RETRY_MS_MAX: i64 = 3 * DAY_MS;
/// The age at which it is given up while its connection is paused or needs an administrator.
const PAUSED_RETRY_MS_MAX: i64 = 14 * DAY_MS;
/// From this pause on, a connection that needs an administrator gets no attempts of its other action runs either.
const SHARED_PAUSE_MS_MIN: i64 = 60_000;

/// An attempt that is ready to be sent.
#[allow(missing_docs)]
pub struct ReadyAttempt {
    pub connection: Connection,
    pub request: Request,
    /// The conversation's links there.
    pub links: Vec<Link>,
    /// Whether the service may have its work already.
    pub is_repeat: bool,
    /// Whether a second request could do it twice.
    pub is_unrepeatable: bool,
    /// Its action run's attempts since it was queued, with this one.
    pub tries: i64,
}

/// Starts an attempt of the action run with an id. `None` if the job has ended or was put back instead.
pub async fn begin(
    store: &Store,
    job: &Job,
    action_run: &str,
    base_url: &str,
) -> Result<Option<ReadyAttempt>> {
    let mut tx = store.begin().await?;
    let departure = match Progress::of_action_run(&mut tx, action_run, base_url).await? {
        Some((progress, action_run)) if action_run.state == State::Waiting && action_run.job == job.id => {
            if !jobs::is_own(progress.tx, job).await? {
                return Ok(None);
            }
            LockedAttempt { progress, job }.begin(action_run).await?
        }
        _ => jobs::finish(&tx, job).await.map(|()| None)?,
    };
    if departure.is_none() && job.turn_at.is_some() {
        throttle::correct(&tx, &job.place, 0).await?;
    }
    tx.commit().await.map(|()| departure)
}

/// Fails unless this instance still owns the job. A request that cannot be repeated is marked as possibly sent.
pub async fn pass(store: &Store, job: &Job, is_unrepeatable: bool) -> Result {
    if is_unrepeatable {
        let tx = store.begin().await?;
        jobs::mark_sending(&tx, job).await?;
        return tx.commit().await;
    }
    let sql = "SELECT id FROM job WHERE id = $1 AND attempts = $2";
    let is_own = store.any(sql, args![job.id, job.attempts]).await?;
    is_own.then_some(()).ok_or_else(|| Error::conflict("another instance has the job now"))
}

/// Stores the end of an attempt. A next one comes after `pause_ms`, unless the service has asked for more.
pub async fn settle(
    store: &Store,
    job: &Job,
    action_run: &str,
    performed: AttemptResult,
    pause_ms: i64,
    base_url: &str,
) -> Result {
    let mut tx = store.begin().await?;
    if let Some((progress, action_run)) = Progress::of_action_run(&mut tx, action_run, base_url).await?
        && jobs::is_own(progress.tx, job).await?
    {
        let turns = performed.turns();
        LockedAttempt { progress, job }.settle(action_run, performed, pause_ms).await?;
        throttle::correct(&tx, &job.place, turns).await?;
    }
    tx.commit().await
}

/// The identifiers of an attempt's last request, and the time of all its requests.
fn measurement(exchanges: &[LoggedRequest]) -> Measurement {
    let Some(last) = exchanges.last() else { return Measurement::default() };
    let duration_ms = exchanges.iter().map(|exchange| exchange.duration_ms).sum();
    Measurement { trace: last.trace.clone(), duration_ms: Some(duration_ms) }
}

fn without_detail(cause: Cause) -> Fault {
    cause.with("")
}

/// A locked job of this instance, with its rule run.
struct LockedAttempt<'a> {
    progress: Progress<'a>,
    job: &'a Job,
}

impl LockedAttempt<'_> {
    async fn begin(mut self, mut action_run: ActionRun) -> Result<Option<ReadyAttempt>> {
        if self.job.replay.is_some() {
            return self.hold_after_restore(action_run).await.map(|()| None);
        }
        if self.job.may_be_sent && action_run.is_announcement() {
            let fault = Cause::NoAnswer.with("the try was cut short");
            return self.end(action_run, End::Unclear(fault.job_error())).await.map(|()| None);
        }
        if self.progress.is_cancelled().await? {
            return self.end(action_run, RuleFailure::RuleOff.into()).await.map(|()| None);
        }
        let connection = match connections::get(self.progress.tx, &action_run.connection).await {
            Err(Error::Unknown(_)) => {
                return self.end(action_run, RuleFailure::ConnectionGone.into()).await.map(|()| None);
            }
            other => other?,
        };
        if let Some(pause_ms) = connection.pause_ms(self.progress.tx.now()) {
            return self
                .put_back(action_run, &without_detail(Cause::ProviderBusy), pause_ms)
                .await
                .map(|()| None);
        }
        if !action_run.has_request() && !self.is_within_daily_limit(&action_run, &connection).await? {
            return self.end(action_run, RuleFailure::DailyLimit.into()).await.map(|()| None);
        }
        let links = ticket_links::of_action_run(self.progress.tx, &action_run).await?;
        let is_repeat = action_run.tries > 0 || action_run.has_request() || self.job.may_be_sent;
        let request = match self.request(&mut action_run, &connection).await? {
            Ok(request) => request,
            Err(fault) => return self.refuse(action_run, &fault).await.map(|()| None),
        };
        action_run.tries += 1;
        action_run.save(self.progress.tx).await?;
        let (is_unrepeatable, tries) =
            (action_run.is_announcement(), action_run.tries.min(self.job.attempts));
        Ok(Some(ReadyAttempt { connection, request, links, is_repeat, is_unrepeatable, tries }))
    }

    /// An action counts once, however often it is tried.
    async fn is_within_daily_limit(
        &mut self,
        action_run: &ActionRun,
        connection: &Connection,
    ) -> Result<bool> {
        let flows::action::Action::Mail(mail) = &*action_run.action else {
            return daily_limits::spend(self.progress.tx, Spending::request(connection)).await;
        };
        let context = self.progress.context(&action_run.action).await?;
        daily_limits::admit_mail(self.progress.tx, connection, &mail.to, &context).await
    }

    /// Leaves the request to staff. One that a service can recognise as a repeat counts as failed, so that many can be
    /// retried at once.
    async fn hold_after_restore(&mut self, mut action_run: ActionRun) -> Result {
        self.progress.tx.set_replay(self.job.replay);
        // A retry must look for the work of the attempt that the store has lost.
        action_run.tries = action_run.tries.max(1);
        let job_error = without_detail(Cause::Restored).job_error();
        let end = if action_run.is_announcement() { End::Unclear(job_error) } else { End::Failed(job_error) };
        self.end(action_run, end).await
    }

    /// The stored request, or else a new one. It is built under the thread's lock, so it cannot miss a redaction.
    async fn request(
        &self,
        action_run: &mut ActionRun,
        connection: &Connection,
    ) -> Result<std::result::Result<Request, Fault>> {
        let Progress { tx, cipher, rule_run, .. } = &self.progress;
        if let Some(stored) = action_run.request(cipher)? {
            return Ok(Ok(stored));
        }
        let (connection, context) = (connection.open(tx)?, self.progress.context(&action_run.action).await?);
        let id = action_run.request_id();
        let built =
            requests::build(tx, &connection, &action_run.action, &context, &rule_run.trigger_event, &id)
                .await?;
        Ok(built.inspect(|request| action_run.set_request(cipher, request)))
    }

    async fn settle(mut self, mut action_run: ActionRun, performed: AttemptResult, pause_ms: i64) -> Result {
        let AttemptResult { mut outcome, exchanges } = performed;
        health::record(
            self.progress.tx,
            &action_run.connection,
            Kind::Action,
            outcome.fault(),
            measurement(&exchanges),
        );
        // A redaction has removed the request meanwhile.
        if action_run.has_request() {
            action_run.log_requests(&self.progress.cipher, exchanges)?;
        } else if let Outcome::Again(fault)
        | Outcome::Partial { fault, .. }
        | Outcome::Paused(fault)
        | Outcome::Refused(fault)
        | Outcome::Unclear(fault) = &mut outcome
        {
            fault.detail.clear();
        }
        let age_ms = self.progress.tx.now() - action_run.queued_at;
        match outcome {
            Outcome::Done { link } => self.succeed(action_run, link).await,
            Outcome::Partial { link, fault } => {
                ticket_links::save(self.progress.tx, &action_run, &link).await?;
                self.refuse(action_run, &fault).await
            }
            Outcome::Unclear(fault) => self.end(action_run, End::Unclear(fault.job_error())).await,
            // An old action run may only just have got its turn, or its connection may only just have been fixed.
            Outcome::Again(fault) if age_ms < RETRY_MS_MAX || action_run.cause != fault.cause.word() => {
                metrics::count(self.progress.tx, &action_run, metrics::AGAIN);
                self.put_back(action_run, &fault, pause_ms.max(fault.wait_ms)).await
            }
            Outcome::Paused(fault) if age_ms < PAUSED_RETRY_MS_MAX => self.pause(action_run, &fault).await,
            Outcome::Refused(fault) if fault.cause.retry() != Retry::AfterFix => {
                self.refuse(action_run, &fault).await
            }
            Outcome::Refused(fault) if age_ms < PAUSED_RETRY_MS_MAX => {
                self.hold(action_run, &fault, pause_ms).await
            }
            Outcome::Again(fault) | Outcome::Paused(fault) | Outcome::Refused(fault) => {
                self.end(action_run, End::Failed(fault.job_error())).await
            }
        }
    }

    async fn succeed(&mut self, action_run: ActionRun, link: Option<Link>) -> Result {
        if let Some(link) = &link {
            ticket_links::save(self.progress.tx, &action_run, link).await?;
        }
        self.judge_action(&action_run, None);
        self.end(action_run, End::Done(link.map(|link| link.id).unwrap_or_default())).await
    }

    /// Ends an action run that no further attempt can help.
    async fn refuse(&mut self, action_run: ActionRun, fault: &Fault) -> Result {
        self.judge_action(&action_run, Some(fault));
        self.end(action_run, End::Failed(fault.job_error())).await
    }

    fn judge_action(&mut self, action_run: &ActionRun, fault: Option<&Fault>) {
        if !action_run.rule.is_empty() {
            health::record_action(self.progress.tx, &action_run.rule, action_run.position, fault);
        }
    }

    /// Pauses the whole connection. This does not count as an attempt.
    async fn pause(&mut self, mut action_run: ActionRun, fault: &Fault) -> Result {
        let (connection, until) = (action_run.connection.clone(), self.progress.tx.now() + fault.wait_ms);
        action_run.tries -= 1;
        metrics::count(self.progress.tx, &action_run, metrics::PAUSED);
        self.put_back(action_run, fault, fault.wait_ms).await?;
        jobs::postpone_all(
            self.progress.tx,
            &self.job.place,
            &without_detail(fault.cause).job_error(),
            until,
        )
        .await?;
        connections::pause(self.progress.tx, &connection, until).await
    }

    /// Keeps an action run until its connection is fixed. Saving or testing that ends the pause.
    async fn hold(&mut self, action_run: ActionRun, fault: &Fault, pause_ms: i64) -> Result {
        metrics::count(self.progress.tx, &action_run, metrics::AGAIN);
        self.put_back(action_run, fault, pause_ms).await?;
        if pause_ms >= SHARED_PAUSE_MS_MIN {
            let tx = &self.progress.tx;
            jobs::postpone_all(
                tx,
                &self.job.place,
                &without_detail(fault.cause).job_error(),
                tx.now() + pause_ms,
            )
            .await?;
        }
        Ok(())
    }

    async fn put_back(&mut self, mut action_run: ActionRun, fault: &Fault, pause_ms: i64) -> Result {
        let job_error: JobError = without_detail(fault.cause).job_error();
        jobs::retry(self.progress.tx, self.job, &job_error, pause_ms).await?;
        let is_news = action_run.cause != job_error.cause;
        action_run.set_job_error(&self.progress.cipher, fault.job_error());
        action_run.save(self.progress.tx).await?;
        if is_news { self.progress.show().await } else { Ok(()) }
    }

    async fn end(&mut self, action_run: ActionRun, end: End) -> Result {
        jobs::finish(self.progress.tx, self.job).await?;
        self.progress.end(action_run, end).await
    }
}
