//! Sends the scheduled reports that are due by e-mail.

use messages::accounts::audit;
use messages::accounts::domains::{self, Domain};
use messages::fair_pool::{Pool, Shares};
use messages::organisation::permissions::{Organisation, Permissions};
use messages::organisation::rights::Right;
use messages::staff::people;
use messages::staff::users::{self, User};
use outside::{Cause, Fault};
use reports::library::Reader;
use reports::schedules::{self, Attempt, EmailRequest, MailingFailure, Outcome, ReportEmail};
use std::sync::Arc;
use std::time::Duration;
use web_base::cluster::{Actor, changes};
use web_base::{Problem, Result, Tier};

/// The audit log's name for the mailing of rows that name customers.
const MAILED_ROWS: &str = "reports/mail";
/// An account's mailings that are under way at once at an instance.
const WORKERS_PER_ACCOUNT: usize = 2;
/// Enough for another instance to take over the events of one that has died.
const CATCH_UP_MAX: Duration = Duration::from_secs(10);
/// Mailings under way. A mail server may take minutes over each copy.
static MAILINGS: Pool =
    Pool::new(Shares { total: 8, per_account: WORKERS_PER_ACCOUNT, per_destination: WORKERS_PER_ACCOUNT });

/// Whether a schedule's owner may have a report e-mailed to a user.
pub fn may_receive(owner: Reader<'_>, organisation: &Organisation, user: &User) -> bool {
    let is_eligible = owner.permissions.has(Right::Share) || user.id == owner.user.id;
    is_eligible && !user.disabled && organisation.grants(user).has_role_in(&owner.domain.id)
}

/// Starts the work at once, for a user who waits.
pub fn hurry(tier: &Arc<Tier>) {
    spawn(tier, mail_due(Arc::clone(tier)));
}

fn spawn(tier: &Tier, work: impl Future<Output = Result> + Send + 'static) {
    tier.spawn(async {
        if let Err(problem) = work.await {
            tracing::warn!(%problem, "mailing a report failed, and will be retried");
        }
    });
}

/// Starts a worker for each account that has due mailings and room for one more. It does not wait for them.
pub(crate) async fn mail_due(tier: Arc<Tier>) -> Result {
    while schedules::queue_due(&tier.store).await? {}
    for account in Attempt::due_accounts(&tier.store).await? {
        if let Ok(slot) = tier.limiter.hold(WORKERS_PER_ACCOUNT as u32, "report mails", &account) {
            #[cfg(debug_assertions)]
            let slot = (slot, tier.tracker.start("report mails", &account));
            spawn(&tier, mail_for_account(Arc::clone(&tier), account, slot));
        }
    }
    Ok(())
}

async fn mail_for_account(tier: Arc<Tier>, account: String, _slot: impl Send) -> Result {
    loop {
        // Taken again for each mailing, so that accounts take turns.
        let _permit = MAILINGS.take(&account, "", 1).await;
        let Some(attempt) = Attempt::take(&tier.store, &account).await? else { return Ok(()) };
        let domain = domains::get(&tier.store, &attempt.schedule.domain).await?;
        let owner = users::get(&tier.store, &domain.account, &attempt.schedule.owner).await?;
        let permissions = Permissions::of(&tier.store, &owner, &domain.id).await?;
        MailingJob { tier: &tier, domain, owner, permissions, attempt }.run().await?;
    }
}

/// Returns when the aggregates include every event that the cluster has now.
async fn catch_up(tier: &Tier, domain: &Domain) -> Result {
    let cluster = tier.cluster.acting(Actor::service(&domain.account));
    changes::catch_up(&tier.store, &cluster, &domain.id, CATCH_UP_MAX).await?;
    Ok(reports::aggregates::catch_up(&tier.store, &domain.id).await?)
}

/// An attempt, with its owner's current rights.
struct MailingJob<'a> {
    tier: &'a Tier,
    domain: Domain,
    owner: User,
    permissions: Permissions,
    attempt: Attempt,
}

/// A failure of the store or the cluster is worth a retry; a refusal is not.
fn outcome_of(problem: Problem, failure: MailingFailure) -> Outcome {
    if problem.is_transient() {
        Outcome::Postponed(MailingFailure::Behind.with(problem))
    } else {
        Outcome::Failed(failure.with(problem))
    }
}

fn outcome_of_fault(Fault { cause, detail, .. }: Fault) -> Outcome {
    match cause {
        Cause::NoAnswer => Outcome::Unclear(MailingFailure::MailServer.with(detail)),
        Cause::NoRecipient => Outcome::Failed(MailingFailure::Address.with(detail)),
        _ if cause.retry() == outside::Retry::Never => {
            Outcome::Failed(MailingFailure::MailServer.with(detail))
        }
        _ => Outcome::Postponed(MailingFailure::MailServer.with(detail)),
    }
}

impl MailingJob<'_> {
    fn reader(&self) -> Reader<'_> {
        Reader { user: &self.owner, domain: &self.domain, permissions: &self.permissions }
    }

    async fn run(mut self) -> Result {
        let store = &self.tier.store;
        if self.attempt.waiting().is_empty() {
            return Ok(self.attempt.finish(store).await?);
        }
        let Some(mailer) = &self.tier.config.smtp else {
            return self.end(Outcome::Postponed(MailingFailure::NoMailServer.into())).await;
        };
        let letter = match self.prepare().await {
            Ok(letter) => letter,
            Err(outcome) => return self.end(outcome).await,
        };
        for address in self.attempt.waiting() {
            if !self.may_mail(&address).await? {
                self.attempt
                    .note(store, &address, &Outcome::Failed(MailingFailure::Recipient.into()))
                    .await?;
                continue;
            }
            match mailer.announce(&address, &letter.mail).await {
                Ok(announced) => {
                    if letter.names_customers {
                        self.audit(&address).await?;
                    }
                    self.attempt.note_sending(store, &address).await?;
                    let outcome =
                        announced.transfer().await.map_or_else(outcome_of_fault, |()| Outcome::Sent);
                    self.attempt.note(store, &address, &outcome).await?;
                }
                Err(fault) => {
                    self.attempt.note(store, &address, &outcome_of_fault(fault.repeatable())).await?;
                }
            }
        }
        Ok(self.attempt.finish(store).await?)
    }

    /// Ends the attempt for all copies that wait.
    async fn end(self, outcome: Outcome) -> Result {
        tracing::warn!(schedule = self.attempt.schedule.id, ?outcome, "a report was not mailed");
        Ok(self.attempt.finish_with(&self.tier.store, &outcome).await?)
    }

    async fn prepare(&self) -> std::result::Result<ReportEmail, Outcome> {
        if self.owner.disabled || !self.reader().has_reports() {
            return Err(Outcome::Failed(MailingFailure::Owner.into()));
        }
        let behind = |problem| Outcome::Postponed(MailingFailure::Behind.with(problem));
        catch_up(self.tier, &self.domain).await.map_err(behind)?;
        let letter = self.write().await.map_err(|problem| outcome_of(problem, MailingFailure::Report))?;
        if letter.is_complete { Ok(letter) } else { Err(Outcome::Postponed(MailingFailure::Behind.into())) }
    }

    async fn write(&self) -> Result<ReportEmail> {
        let store = &self.tier.store;
        let order = EmailRequest {
            owner: self.reader(),
            schedule: &self.attempt.schedule,
            period: &self.attempt.mailing.period,
            language: people::profile(store, &self.owner.id).await?.language().unwrap_or_default(),
            pages: &self.tier.url,
            link: self.link(),
        };
        Ok(order.write(store).await?)
    }

    /// The report's page, with the e-mail's period and filters.
    fn link(&self) -> String {
        let Attempt { schedule, mailing, .. } = &self.attempt;
        let mut query = form_urlencoded::Serializer::new(String::new());
        query.append_pair("domain", &self.domain.id);
        query.append_pair("from", &mailing.period.from.to_string());
        query.append_pair("to", &mailing.period.to.to_string());
        query.append_pair("zone", &mailing.period.zone);
        for filter in &schedule.plan.filters {
            query.extend_pairs(filter.values.iter().map(|value| (filter.dimension.word(), value)));
        }
        format!("{}/reports/{}?{}", self.tier.url, schedule.report, query.finish())
    }

    /// Whether an address may still get the e-mail. A test may go to an administrator who is not a recipient.
    async fn may_mail(&self, address: &str) -> Result<bool> {
        let (plan, is_trial) = (&self.attempt.schedule.plan, self.attempt.mailing.is_trial);
        if self.permissions.has(Right::ManageReports) && plan.addresses.iter().any(|other| other == address) {
            return Ok(true);
        }
        let Some(user) = users::find(&self.tier.store, address).await? else { return Ok(false) };
        if user.account != self.domain.account {
            return Ok(false);
        }
        let organisation = Organisation::of(&self.tier.store, &user.account).await?;
        let is_administrator =
            !user.disabled && organisation.grants(&user).has(Right::ManageReports, &self.domain.id);
        let is_chosen = plan.users.contains(&user.id) || is_trial && user.id == self.owner.id;
        Ok(is_chosen && may_receive(self.reader(), &organisation, &user) || is_trial && is_administrator)
    }

    /// Writes the audit log's entry. No customer's name is sent unless that succeeds.
    async fn audit(&self, address: &str) -> Result {
        let subject = format!("{}, {}, {address}", self.domain.id, self.attempt.schedule.report);
        let tx = self.tier.store.begin().await?;
        audit::add(&tx, &audit::Actor::of(&self.owner, ""), MAILED_ROWS, &subject, "OK").await?;
        Ok(tx.commit().await?)
    }
}
