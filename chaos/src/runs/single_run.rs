//! One run on an installation, from the start of its load to its reports.

use super::evaluation::{self, Answers};
use super::impacts::Evidence;
use super::installation::Installation;
use super::runner::{Halt, RunLog, Runner, State};
use crate::checks::alerts::Prometheus;
use crate::checks::history::Subject;
use crate::checks::timeline::Timeline;
use crate::connection::Access;
use crate::loads::phone_calls::PhoneCalls;
use crate::loads::probes::Probes;
use crate::reports::files::Folder;
use crate::reports::text;
use crate::reports::verdict::{Status, Verdict};
use crate::scenario::Plan;
use anyhow::{Context, Result, bail, ensure};
use simulator::centre::{Options, Session, Share};
use simulator::checker;
use std::time::Duration;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

pub struct SingleRun<'a> {
    pub plan: &'a Plan,
    pub installation: &'a Installation,
    pub access: &'a Access,
    pub folder: &'a Folder,
    /// The duration of a watch.
    pub watch: Option<Duration>,
    pub stop: CancellationToken,
}

struct Loads {
    probes: Probes,
    centre: Option<Session>,
    phone_calls: Option<PhoneCalls>,
    /// The probes' domains in their order, then the centre's.
    subjects: Vec<Subject>,
}

impl SingleRun<'_> {
    /// Whether it has passed.
    pub async fn run(&self) -> Result<bool> {
        let prometheus = self.prometheus().await?;
        let mut loads = self.stop.run_until_cancelled(self.loads()).await.context("interrupted")??;
        let passed = self.play(&mut loads, prometheus.as_ref()).await;
        loads.probes.close().await;
        if let Some(centre) = loads.centre.filter(|_| !matches!(self.installation, Installation::Machine(_)))
        {
            eprintln!("emptying the centre's account");
            if let Err(error) = centre.remove().await {
                eprintln!(
                    "the account was not emptied: {error:#}. `centralita-sim centre --remove` does it later"
                );
            }
        }
        passed
    }

    async fn prometheus(&self) -> Result<Option<Prometheus>> {
        let Some(url) = &self.access.prometheus else {
            ensure!(
                self.plan.abort.alerts.is_empty(),
                "abort.alerts needs a Prometheus: install it, or give --prometheus"
            );
            return Ok(None);
        };
        let namespace = match self.installation {
            Installation::Kubernetes(namespace) => Some(namespace.kubectl.namespace.as_str()),
            _ => None,
        };
        let prometheus = Prometheus::open(url, namespace).await?;
        for alert in self.plan.alerts() {
            ensure!(
                alert.starts_with("Centralita") && prometheus.rules.contains_key(alert),
                "Prometheus has no alert {alert}: check the name, and that it has loaded monitoring/alerts.yaml"
            );
        }
        Ok(Some(prometheus))
    }

    async fn loads(&self) -> Result<Loads> {
        let access = self.access;
        let probes = Probes::prepare(access, &self.plan.load).await?;
        let centre = match self.plan.load.profile()? {
            Some(profile) => Some(Session::open(&self.centre_options()?, profile).await?),
            None => None,
        };
        let mut subjects = Vec::new();
        for domain in
            probes.all.iter().map(|probe| probe.domain.id.as_str()).chain(centre.iter().map(Session::domain))
        {
            subjects.push(
                Subject::note(&access.client, domain)
                    .await
                    .with_context(|| format!("the record of {domain}"))?,
            );
        }
        let phone_calls = match self.plan.load.phone_calls {
            0 => None,
            count => Some(PhoneCalls::start(access, count).await?),
        };
        Ok(Loads { probes, centre, phone_calls, subjects })
    }

    fn centre_options(&self) -> Result<Options> {
        let access = self.access;
        Ok(Options {
            link: access.link.clone().context("load.centre needs --link: the setup link of a new account")?,
            urls: access.urls.clone(),
            public_urls: access.public_urls.clone(),
            trust: access.trust.clone(),
            own_address: access.own_address,
            share: Share { run: String::new(), index: 0, count: 1 },
            thresholds: Vec::new(),
            speed: 1.0,
            finds_limit: false,
            keeps: false,
            seed: self.plan.seed.into(),
        })
    }

    async fn play(&self, loads: &mut Loads, prometheus: Option<&Prometheus>) -> Result<bool> {
        let Self { plan, installation, access, .. } = *self;
        let timeline = Timeline::new(Instant::now(), loads.probes.all.len(), loads.centre.is_some());
        let (probes, centre) = (loads.probes.all.clone(), loads.centre.as_ref().map(Session::remote));
        let (stop, state) = (self.stop.clone(), State::new(timeline));
        let runner = Runner { plan, installation, access, probes, centre, prometheus, stop, state };
        loads.probes.start(plan.load.calls);
        let serve = async {
            if let Some(centre) = &mut loads.centre {
                centre.serve().await;
            }
            std::future::pending().await
        };
        let run_log = tokio::select! {
            run_log = runner.conduct(self.watch) => run_log?,
            never = serve => never,
        };

        eprintln!("waiting for the last conversations, and judging");
        let close_centre = async {
            if let Some(centre) = &loads.centre {
                centre.close().await;
            }
        };
        tokio::join!(loads.probes.close(), close_centre);
        let mut timeline = runner.state.timeline.into_inner();
        if let Some(centre) = &runner.centre {
            timeline.extend_trace(|trace| centre.extend_trace(trace));
        }
        let verdict = self.judge(loads, &run_log, &timeline, prometheus).await;
        println!("{}", text::verdict(&verdict));
        println!("report: {}", self.folder.publish(&verdict)?.display());
        if let Some(Halt::Failed(reason)) = run_log.halt {
            bail!(reason);
        }
        Ok(verdict.passed)
    }

    async fn judge(
        &self,
        loads: &mut Loads,
        run_log: &RunLog<'_>,
        timeline: &Timeline,
        prometheus: Option<&Prometheus>,
    ) -> Verdict {
        let Self { plan, installation, .. } = *self;
        let centre = match &mut loads.centre {
            Some(centre) => Some(centre.outcome().await),
            None => None,
        };
        let activity = match prometheus {
            Some(prometheus) => Some(prometheus.activity(timeline.began).await),
            None => None,
        };
        let history = self.history(loads).await;
        let probes = &loads.probes.all;
        let starts: Vec<_> = probes.iter().flat_map(|probe| probe.seen().starts.clone()).collect();
        let failed_calls: Vec<_> = probes.iter().flat_map(|probe| probe.seen().failed.clone()).collect();
        let answers = Answers { calls: &starts, messages: &timeline.trace.acknowledged };

        let read = activity.as_ref().and_then(|activity| activity.as_deref().ok());
        let prometheus = prometheus.filter(|_| read.is_some());
        let evidence = Evidence {
            plan,
            installation,
            run_log,
            timeline,
            prometheus,
            activity: read.unwrap_or_default(),
        };
        let faults = evidence.impacts();
        let mut checks = vec![
            evaluation::invariants(&history),
            evaluation::messages(&centre),
            evaluation::stuck(&centre),
            evaluation::durability(run_log, &installation.layout(), &answers),
            evaluation::requests(&centre, &failed_calls, &plan.bounds),
            evaluation::bounds(&faults, &plan.bounds, run_log.halt.as_ref()),
            evaluation::steady_state(run_log),
            evaluation::alerts(&faults, activity.as_ref().map(|activity| activity.as_ref().map(drop))),
            evaluation::run_log(run_log),
        ];
        if let Some(phone_calls) = &loads.phone_calls {
            checks.push(evaluation::phone_calls(&phone_calls.finish().await, &plan.bounds));
        }
        Verdict {
            name: plan.name.clone(),
            question: plan.question.clone(),
            seed: plan.seed,
            passed: checks.iter().all(|check| check.status != Status::Failed),
            calls_acknowledged: starts.len(),
            messages_acknowledged: centre.and_then(Result::ok).map(|outcome| outcome.delivery.acknowledged),
            checks,
            faults,
            troubles: evidence.troubles(),
            alerts: evidence.alerts(),
            samples: evidence.samples(),
        }
    }

    async fn history(&self, loads: &Loads) -> Result<checker::Verdict> {
        let mut all = checker::Verdict::default();
        for (place, subject) in loads.subjects.iter().enumerate() {
            let calls = loads.probes.all.get(place).map(|probe| std::mem::take(&mut probe.seen().calls));
            all.merge(subject.judge(&self.access.client, calls.unwrap_or_default()).await?);
        }
        Ok(all)
    }
}
