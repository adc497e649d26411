//! A run, from setup to cleanup.

use super::account::{Account, Ports};
use super::figures::{Report, Stage};
use super::generators::{END, State};
use super::interrupts::Interrupts;
use super::max_rate::Search;
use super::options::Options;
use super::profile::Profile;
use super::set_up::SetUp;
use super::shared::Shared;
use super::stage::CustomerTraffic;
use super::usage::{self, Process};
use super::{audit, cleanup, open_files, threshold};
use anyhow::{Context, Result, bail};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::sleep;

/// The generators' notes make all desks read their settings again. That is over before a stage starts.
const CALM: Duration = Duration::from_secs(2);

/// Empties the account of an earlier run.
///
/// # Errors
/// The tier cannot be reached, or the link is not that of a run.
pub async fn remove(options: &Options) -> Result<()> {
    cleanup::empty(&Account::enter(&options.ports()?, &options.link, true).await?.admin).await?;
    eprintln!("the account is empty");
    Ok(())
}

/// Runs a profile, and hands its report to `publish` before the account is emptied, which can take long. The report
/// also has the processor time and memory of `processes`.
///
/// # Errors
/// The set-up, `publish` or the removal has failed.
pub async fn run(
    options: &Options,
    profile: &Profile,
    processes: &[Process],
    publish: impl FnOnce(&Report) -> Result<()>,
) -> Result<Report> {
    let (share, ports) = (&options.share, Arc::new(options.ports()?));
    let shared = Arc::new(Shared::new(share.of(profile)?, Arc::clone(&ports.meter)));
    open_files::check(&shared.profile, open_files::raise_limit())?;
    usage::check(processes)?;
    let account = Account::enter(&ports, &options.link, share.is_first()).await?;

    let interrupts = Interrupts::listen()?;
    let run = Run {
        options,
        processes,
        account: &account,
        interrupts: &interrupts,
        shared,
        ports,
        tasks: JoinSet::new(),
    };
    let outcome = run.measure().await.and_then(|report| publish(&report).map(|()| report));
    let is_whole = outcome.as_ref().is_ok_and(|report| !report.is_interrupted);
    let cleaned = interrupts.before_next(clean_up(options, &account, is_whole)).await;
    let cleaned = cleaned.context("interrupted").flatten();
    let cleaned = cleaned.context("the account was not emptied: run the command again with --remove");
    match (outcome, cleaned) {
        (Err(first), Err(second)) => bail!("{first:#}; {second:#}"),
        (outcome, cleaned) => cleaned.and(outcome),
    }
}

async fn clean_up(Options { share, keeps, .. }: &Options, account: &Account, is_whole: bool) -> Result<()> {
    share.tell(&account.admin, END, if is_whole { State::Well } else { State::Stopped }).await?;
    if !share.is_first() {
        return Ok(());
    }
    if *keeps {
        eprintln!("the account stays as it is: --remove empties it");
        eprintln!("to look at it, sign in as admin@{}, with the part of the link after the #", account.site);
        return Ok(());
    }
    if share.count > 1 {
        eprintln!("waiting for the other generators to end; Ctrl-C leaves the account as it is");
        share.hear(&account.admin, END, share.count).await?;
    }
    eprintln!("emptying the account; Ctrl-C leaves it as it is");
    cleanup::empty(&account.admin).await
}

struct Run<'a> {
    options: &'a Options,
    processes: &'a [Process],
    account: &'a Account,
    interrupts: &'a Interrupts,
    shared: Arc<Shared>,
    ports: Arc<Ports>,
    /// Desks, supervisors and providers. They end with the run.
    tasks: JoinSet<()>,
}

impl Run<'_> {
    async fn measure(mut self) -> Result<Report> {
        let interrupts = self.interrupts;
        let Self { options, account, shared, ports, tasks, .. } = &mut self;
        let set_up = SetUp { options, account, shared, ports, tasks };
        let mut traffic = interrupts.before_first(set_up.traffic()).await.context("interrupted")??;
        let (share, profile) = (&self.options.share, &self.shared.profile);
        let mut report = Report {
            run: share.run.clone(),
            generators: vec![share.index],
            generator_count: share.count,
            agents: profile.staff.agents,
            queues: profile.queues.count(),
            backlog: profile.queues.backlog,
            is_search: self.options.finds_limit,
            ..Report::default()
        };
        self.play(&mut traffic, &mut report).await?;

        traffic.customers.shutdown().await;
        let read = interrupts.before_next(audit::read_back(&traffic, &self.account.admin)).await;
        if let Err(error) = read.context("interrupted").and_then(|read| Ok(read?)) {
            eprintln!(
                "the messages of waiting conversations count as missing, since they were not read: {error}"
            );
        }
        report.delivery = self.shared.ledger.delivery();
        Ok(report)
    }

    async fn play(&self, traffic: &mut CustomerTraffic, report: &mut Report) -> Result<()> {
        let Options { thresholds, finds_limit, .. } = self.options;
        let (mut search, mut next) = (Search::default(), Some(self.options.speed));
        while let Some(speed) = next.take() {
            let number = report.stages.len() + 1;
            if self.interrupts.before_first(sleep(CALM)).await.is_none() {
                report.is_interrupted = true;
                break;
            }
            eprintln!("stage {number}, at {speed:.2} times the profile's speed");
            report.is_interrupted =
                self.interrupts.before_first(traffic.run(speed, self.processes)).await.is_none();
            let mut stage = traffic.figures();
            stage.breaches = match report.is_interrupted {
                true => vec!["the stage was cut short".to_owned()],
                false => threshold::breaches(&stage, thresholds),
            };
            if *finds_limit && !report.is_interrupted {
                match self.agree(&mut stage, number).await? {
                    State::Stopped => report.is_interrupted = true,
                    State::Clogged => {}
                    all => next = search.after(speed, all == State::Well),
                }
            }
            report.stages.push(stage);
        }
        Ok(())
    }

    /// A stage of a search has held if it has at all generators.
    async fn agree(&self, stage: &mut Stage, number: usize) -> Result<State> {
        let own = match (stage.unfinished, stage.breaches.is_empty()) {
            (1.., _) => State::Clogged,
            (0, false) => State::Broken,
            (0, true) => State::Well,
        };
        let point = format!("stage-{number}");
        let all =
            self.interrupts.before_first(self.options.share.meet(&self.account.admin, &point, own)).await;
        let all = all.unwrap_or(Ok(State::Stopped))?;
        if own == State::Well && all != State::Well {
            stage.breaches.push("another generator's part has not held".to_owned());
        }
        stage.breaches.iter().for_each(|breach| eprintln!("  {breach}"));
        Ok(all)
    }
}
