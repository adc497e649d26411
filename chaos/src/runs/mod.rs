//! The commands `run`, `watch` and `clean`. Each returns whether it passed.

pub mod arguments;
mod evaluation;
mod impacts;
mod installation;
mod runner;
mod single_run;

use crate::experiments::nodes;
use crate::faults;
use crate::kubernetes::{Kubectl, Namespace};
use crate::machine::{self, Machine};
use crate::reports::files::Folder;
use crate::reports::text;
use crate::scenario::{Centre, Layout, Plan, Scenario};
use anyhow::{Context, Result, ensure};
use arguments::{Clean, Run, Watch};
use installation::Installation;
use single_run::SingleRun;
use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;

/// As a shell reports an end by SIGINT.
const INTERRUPTED: i32 = 130;

pub async fn run(arguments: Run) -> Result<bool> {
    let mut scenario = Scenario::read(&arguments.scenario)?;
    if !arguments.dry_run {
        Folder::clear(arguments.report.clone(), &scenario.name);
    }
    scenario.seed = arguments.seed.unwrap_or(scenario.seed);
    ensure!(!scenario.faults.is_empty(), "{} has no [[fault]]: add one", arguments.scenario.display());
    match &arguments.namespace {
        Some(namespace) => on_kubernetes(scenario, namespace, &arguments).await,
        None => on_this_machine(scenario, &arguments).await,
    }
}

async fn on_this_machine(scenario: Scenario, arguments: &Run) -> Result<bool> {
    ensure!(
        !arguments.installation.is_given(),
        "without --namespace the kit starts an installation of its own: add that flag, or use `watch`"
    );
    for alert in scenario.alerts() {
        ensure!(machine::is_shipped(alert), "{alert} is no shipped alert: see monitoring/alerts.yaml");
    }
    let layout = machine::layout(&scenario);
    let plan = Plan::new(scenario, &layout)?;
    println!("{}", text::plan(&plan));
    if arguments.dry_run {
        return Ok(true);
    }
    let program = nodes::binary(arguments.centralita.clone())?;
    let (folder, stop) = (Folder::prepare(arguments.report.clone(), &plan)?, interrupts()?);
    eprintln!("starting the installation, with its logs in {}", folder.logs().display());
    let started = stop.run_until_cancelled(Machine::start(&program, layout, folder.logs())).await;
    let (machine, access) = started.context("interrupted")??;
    let installation = Installation::Machine(Box::new(machine));
    SingleRun {
        plan: &plan,
        installation: &installation,
        access: &access,
        folder: &folder,
        watch: None,
        stop,
    }
    .run()
    .await
}

async fn on_kubernetes(scenario: Scenario, namespace: &str, arguments: &Run) -> Result<bool> {
    let kubectl = Kubectl::new(namespace, arguments.context.clone()).await?;
    let namespace = Namespace::open(kubectl, scenario.kubernetes.clone()).await?;
    let plan = Plan::new(scenario, &namespace.layout)?;
    println!("{}", text::plan(&plan));
    let context = namespace.kubectl.context.as_deref().unwrap_or("of this pod");
    println!("in the namespace {}, context {context}:", namespace.kubectl.namespace);
    namespace.describe().iter().for_each(|line| println!("  {line}"));
    for fault in &plan.faults {
        if !arguments.dry_run {
            faults::kubernetes::rehearse(&namespace, fault).await?;
        } else if let Some(resource) = faults::kubernetes::resource(&namespace, fault).await? {
            println!("---\n{resource:#}");
        }
    }
    if arguments.dry_run {
        return Ok(true);
    }
    let (access, folder) =
        (arguments.installation.access()?, Folder::prepare(arguments.report.clone(), &plan)?);
    let installation = Installation::Kubernetes(Box::new(namespace));
    SingleRun {
        plan: &plan,
        installation: &installation,
        access: &access,
        folder: &folder,
        watch: None,
        stop: interrupts()?,
    }
    .run()
    .await
}

pub async fn watch(arguments: Watch) -> Result<bool> {
    let mut scenario = match &arguments.scenario {
        Some(path) => Scenario::read(path)?,
        None => Scenario { name: "watch".to_owned(), ..Scenario::default() },
    };
    Folder::clear(arguments.report.clone(), &scenario.name);
    let access = arguments.installation.access()?;
    if arguments.scenario.is_none() && access.link.is_some() {
        scenario.load.centre = Some(Centre::Named("small-centre".into()));
    }
    scenario.faults.clear();
    let plan = Plan::new(scenario, &Layout::default())?;
    let (folder, watch) = (Folder::prepare(arguments.report, &plan)?, Some(arguments.duration));
    SingleRun {
        plan: &plan,
        installation: &Installation::Watched,
        access: &access,
        folder: &folder,
        watch,
        stop: interrupts()?,
    }
    .run()
    .await
}

pub async fn clean(Clean { namespace, context }: Clean) -> Result<bool> {
    let undone = faults::kubernetes::clean(&Kubectl::new(&namespace, context).await?).await?;
    println!("{}", if undone.is_empty() { "no fault was left".to_owned() } else { undone.join("\n") });
    Ok(true)
}

/// The first signal cancels the token. The second ends the process, and leaves the rest to the guards.
fn interrupts() -> Result<CancellationToken> {
    let stop = CancellationToken::new();
    let mut signals = [signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?];
    let interrupted = stop.clone();
    tokio::spawn(async move {
        let mut next = async || {
            let [interrupt, terminate] = &mut signals;
            tokio::select! {
                _ = interrupt.recv() => {}
                _ = terminate.recv() => {}
            }
        };
        next().await;
        eprintln!("ending the run; Ctrl-C again skips its verdict");
        interrupted.cancel();
        next().await;
        std::process::exit(INTERRUPTED);
    });
    Ok(stop)
}
