//! Runs a centre as the load for another program, which stops it and evaluates the result.

use super::account::Account;
use super::channels::sms::ProviderState;
use super::figures::Delivery;
use super::http::PAUSE;
use super::ledger::Examples;
use super::meter::Trace;
use super::options::Options;
use super::profile::Profile;
use super::responses::Row;
use super::set_up::SetUp;
use super::shared::Shared;
use super::stage::{self, CustomerTraffic};
use super::{audit, cleanup};
use anyhow::Result;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

const SETTLING_MAX: Duration = Duration::from_secs(60);

/// A centre whose agents are at their desks.
pub struct Session {
    account: Account,
    traffic: CustomerTraffic,
    /// Desks, supervisors and providers.
    tasks: JoinSet<()>,
}

/// The state of a session after its last customer.
#[derive(Debug, Clone, Default)]
pub struct Outcome {
    /// The fate of all messages.
    pub delivery: Delivery,
    /// Acknowledged messages that the store lacks, in the last 20,000 conversations.
    pub unstored: usize,
    /// Some of the messages that are counted as faults.
    pub examples: Examples,
    /// Conversations whose customer or agent still waits.
    pub unfinished: usize,
    /// The ids of the conversations that the tier has not ended, by their stage.
    pub live: BTreeMap<String, Vec<String>>,
    /// Requests that were given up, by cause.
    pub failures: BTreeMap<String, u64>,
}

impl Session {
    /// Sets the centre up. Thresholds and speed of the options are not used.
    ///
    /// # Errors
    /// The tier cannot be reached, or refuses the set-up.
    pub async fn open(options: &Options, profile: Profile) -> Result<Self> {
        let ports = Arc::new(options.ports()?);
        let shared = Arc::new(Shared::new(profile, Arc::clone(&ports.meter)));
        let account = Account::enter(&ports, &options.link, true).await?;
        let mut tasks = JoinSet::new();
        let set_up = SetUp { options, account: &account, shared: &shared, ports: &ports, tasks: &mut tasks };
        let traffic = set_up.traffic().await?;
        shared.meter.begin_stage();
        Ok(Self { account, traffic, tasks })
    }

    /// The id of its domain.
    #[must_use]
    pub fn domain(&self) -> &str {
        &self.account.domain
    }

    /// A handle for the time in which customers arrive.
    #[must_use]
    pub fn remote(&self) -> Remote {
        Remote(Arc::clone(&self.traffic.shared))
    }

    /// Lets customers arrive until the profile's duration is over, or the future is dropped.
    pub async fn serve(&mut self) {
        self.traffic.arrive(1.0).await;
    }

    /// Waits for the last conversations, until none has ended for a minute.
    pub async fn close(&self) {
        stage::close(&self.traffic.shared).await;
    }

    /// Sends the remaining customers away, and counts.
    ///
    /// # Errors
    /// The tier does not list its conversations.
    pub async fn outcome(&mut self) -> Result<Outcome> {
        let shared = Arc::clone(&self.traffic.shared);
        let unfinished = shared.ledger.open_count();
        let mut live = BTreeMap::<_, Vec<_>>::new();
        for row in self.remaining().await? {
            live.entry(row.stage).or_default().push(row.id);
        }
        self.traffic.customers.shutdown().await;
        audit::read_back(&self.traffic, &self.account.admin).await?;
        let unstored = audit::count_unstored(&self.traffic, &self.account.admin).await?;
        let (delivery, stage) = (shared.ledger.delivery(), shared.meter.end_stage());
        let examples = shared.ledger.examples();
        Ok(Outcome { delivery, unstored, examples, unfinished, live, failures: stage.failures })
    }

    /// The conversations that the tier has not ended. Where nobody waits any more, it gets time to learn of the last ends.
    async fn remaining(&self) -> Result<Vec<Row>> {
        let began = Instant::now();
        loop {
            let rows = audit::live(&self.traffic, &self.account.admin).await?;
            let has_waited = self.traffic.shared.ledger.open_count() > 0 || began.elapsed() > SETTLING_MAX;
            if rows.is_empty() || has_waited {
                return Ok(rows);
            }
            sleep(PAUSE).await;
        }
    }

    /// Empties the account.
    ///
    /// # Errors
    /// The tier refuses, or does not answer.
    pub async fn remove(mut self) -> Result<()> {
        self.traffic.customers.shutdown().await;
        self.tasks.shutdown().await;
        cleanup::empty(&self.account.admin).await
    }
}

/// Watches and steers a [`Session`].
#[derive(Clone)]
pub struct Remote(Arc<Shared>);

impl Remote {
    /// Appends the times since the last call. The first call starts their recording.
    pub fn extend_trace(&self, trace: &mut Trace) {
        self.0.meter.extend_trace(trace);
    }

    /// The counts so far. Messages on their way count as missing.
    #[must_use]
    pub fn delivery(&self) -> Delivery {
        self.0.ledger.delivery()
    }

    /// Changes the behaviour of the provider of SMS.
    pub fn set_provider(&self, state: ProviderState) {
        self.0.provider.send_replace(state);
    }
}
