//! Creates a centre in a run's account: queues, touchpoints, users and their desks.

use super::account::{Account, Ports};
use super::customer::TouchpointLoad;
use super::desk::{Desk, DeskHandle};
use super::generators::State;
use super::layout::{self, Assignment, Hiring, Person};
use super::options::Options;
use super::shared::Shared;
use super::stage::CustomerTraffic;
use super::table::counted;
use super::{cleanup, supervisor, touchpoints};
use anyhow::{Result, bail, ensure};
use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::oneshot;
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout};

/// Desks that sign on at once, and the time for them.
const DESKS_AT_ONCE: usize = 50;
const SIGN_ON_MAX: Duration = Duration::from_secs(120);

pub(super) struct SetUp<'a> {
    pub(super) options: &'a Options,
    pub(super) account: &'a Account,
    pub(super) shared: &'a Arc<Shared>,
    pub(super) ports: &'a Arc<Ports>,
    /// Takes desks, supervisors and providers.
    pub(super) tasks: &'a mut JoinSet<()>,
}

impl SetUp<'_> {
    /// A centre that is ready for its customers.
    pub(super) async fn traffic(mut self) -> Result<CustomerTraffic> {
        let (touchpoint_loads, desks) = self.build().await?;
        let Options { share, seed, .. } = self.options;
        Ok(CustomerTraffic {
            shared: Arc::clone(self.shared),
            ports: Arc::clone(self.ports),
            share: Arc::new(share.clone()),
            touchpoint_loads: touchpoint_loads.into_iter().map(Arc::new).collect(),
            random: ChaCha8Rng::seed_from_u64(share.number(*seed)),
            desks,
            customers: JoinSet::new(),
            arrivals: 0,
            began: Instant::now(),
        })
    }

    async fn build(&mut self) -> Result<(Vec<TouchpointLoad>, Vec<DeskHandle>)> {
        let (Options { share, own_address, .. }, admin) = (self.options, &self.account.admin);
        let (shared, ports) = (self.shared, self.ports);
        let profile = &shared.profile;
        self.prepare_account().await?;

        eprintln!("making {}, with touchpoints", counted(profile.queues.count(), "queue"));
        let queues = layout::add_queues(admin, profile, share).await?;
        let tasks = &mut *self.tasks;
        let mut builder =
            touchpoints::Builder { shared, admin, ports, share, own_address: *own_address, tasks };
        let mut touchpoint_loads = builder.touchpoint_loads(&queues).await?;
        let mut common_queues = Vec::new();
        if profile.arrivals.call > 0.0 {
            let queue =
                layout::add_queue(admin, format!("Calls {}", share.index + 1), Assignment::Offers).await?;
            touchpoint_loads.push(builder.phone_line(&queue).await?);
            common_queues.push(queue);
        }
        if profile.queues.backlog > 0 {
            eprintln!("making a backlog of {}", profile.queues.backlog);
            let queue =
                layout::add_queue(admin, format!("Backlog {}", share.index + 1), Assignment::Inbox).await?;
            builder.backlog(&queue).await?;
            common_queues.push(queue);
        }

        eprintln!("signing in {}", counted(profile.staff.agents + profile.staff.supervisors, "user"));
        let hiring = Hiring::new(self.account, ports, share).await?;
        let agents = hiring.agents(profile, &queues, &common_queues).await?;
        let supervisors = hiring.supervisors(profile).await?;
        // Each change of the set-up would make every open desk read its settings again.
        self.meet("made").await?;
        eprintln!("opening the desks");
        let screens: Vec<_> =
            agents.iter().take(profile.staff.cases_screens).map(|agent| agent.number).collect();
        let desks = self.open_desks(agents, &screens).await?;
        for person in supervisors {
            self.tasks.spawn(supervisor::run(person.caller));
        }
        self.meet("ready").await?;
        Ok((touchpoint_loads, desks))
    }

    /// The first generator clears what an earlier run has left.
    async fn prepare_account(&self) -> Result<()> {
        let (share, admin) = (&self.options.share, &self.account.admin);
        if !share.is_first() {
            eprintln!("waiting for the first generator");
            ensure!(share.hear(admin, "clear", 1).await? == State::Well, "another generator has stopped");
            return Ok(());
        }
        self.account.check_proxy().await?;
        cleanup::empty(admin).await?;
        layout::configure_domain(self.account, &self.shared.profile).await?;
        share.tell(admin, "clear", State::Well).await
    }

    async fn meet(&self, point: &str) -> Result<()> {
        let all = self.options.share.meet(&self.account.admin, point, State::Well).await?;
        ensure!(all == State::Well, "another generator has stopped");
        Ok(())
    }

    async fn open_desks(
        &mut self,
        mut agents: Vec<Person>,
        cases_screens: &[u64],
    ) -> Result<Vec<DeskHandle>> {
        let mut handles = Vec::new();
        while !agents.is_empty() {
            let mut signs = Vec::new();
            for person in agents.drain(agents.len().saturating_sub(DESKS_AT_ONCE)..) {
                let (ready, sign) = oneshot::channel();
                let shows_cases = cases_screens.contains(&person.number);
                let (mut desk, handle) = Desk::new(self.shared, person, self.options.seed, ready);
                if shows_cases {
                    desk.open_cases_screen();
                }
                self.tasks.spawn(desk.run());
                handles.push(handle);
                signs.push(sign);
            }
            if !matches!(timeout(SIGN_ON_MAX, futures::future::try_join_all(signs)).await, Ok(Ok(_))) {
                let tried = self.shared.meter.end_stage();
                let causes: Vec<String> =
                    tried.failures.into_keys().chain(tried.retries.into_keys()).collect();
                bail!("a desk could not sign on: {}", causes.join("; "));
            }
        }
        Ok(handles)
    }
}
