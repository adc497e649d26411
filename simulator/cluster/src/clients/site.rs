//! A network location that hosts clients.

use super::caller::{Caller, RetryPolicy, Settled, timed};
use super::connections::Connections;
use super::customer::Customer;
use super::desk::Desk;
use super::domain::Domain;
use super::request::{mutation, request_id};
use super::supervisor::Supervisor;
use super::{
    Connector, Phase, callback, channel_rules, consult, declines, devices, final_state, handling, hours,
    offer_rate, policies, presence, setup, simultaneous_offers, submit, watcher, weights,
};
use crate::checks::{Asked, History, Opened};
use crate::determinism::Draw;
use crate::machine::Machine;
use crate::plan::Plan;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, watch};

/// Sets of lines; a line that breaks takes only some of the desks with it.
const POOLS: usize = 4;
/// Commands that wait for the backend's stream.
const JOBS_MAX: usize = 256;
/// New conversations per second of the domain that is made to panic.
const POISONED_RATE: f64 = 0.5;

/// A place where clients are, with its domains and everybody in them.
pub struct Site {
    /// From 1.
    pub id: u8,
    /// The plan.
    pub plan: Arc<Plan>,
    /// Machines of the cluster, those too whose nodes join later.
    pub machines: Vec<Machine>,
    /// The way to the nodes.
    pub reach: Arc<dyn Connector>,
    /// Randomness of this place.
    pub draw: Draw,
    /// Where everything that clients do and see is written down.
    pub history: Arc<History>,
    /// The phase.
    pub phase: watch::Receiver<Phase>,
}

/// One domain's part of a place.
struct Part {
    plan: Arc<Plan>,
    pools: Vec<Arc<Connections>>,
    draw: Draw,
    history: Arc<History>,
    phase: watch::Receiver<Phase>,
    number: u8,
    poisoned: bool,
}

/// The activities that must finish before the run can end.
struct Ends {
    set_up: Opened,
    picture: Opened,
}

impl Site {
    /// Sets the domains up, then plays everybody until the run is over.
    pub async fn run(self) {
        let pools: Vec<_> = (0..POOLS).map(|_| Connections::new(&self.machines, &*self.reach)).collect();
        let load = &self.plan.load;
        let own = (0..load.domains).filter(|number| number % load.sites == self.id - 1);
        let poisoned = (load.poison && self.id == 1).then_some(load.domains);
        for number in own.chain(poisoned) {
            let ends = Ends {
                set_up: self.history.open(format!("set-up of domain {number}")),
                picture: self.history.open(format!("last picture of domain {number}")),
            };
            let part = Part {
                plan: Arc::clone(&self.plan),
                pools: pools.clone(),
                draw: self.draw.child(&format!("domain {number}")),
                history: Arc::clone(&self.history),
                phase: self.phase.clone(),
                number,
                poisoned: Some(number) == poisoned,
            };
            tokio::spawn(part.run(ends));
        }
        let mut phase = self.phase.clone();
        // A run that nobody leads any more is over too.
        let _ = phase.wait_for(|phase| *phase == Phase::Over).await;
    }
}

impl Part {
    fn caller(&self, client_domain: Option<&Domain>, pool: usize, name: &str) -> Caller {
        Caller::new(
            Arc::clone(&self.pools[pool % self.pools.len()]),
            Arc::clone(&self.history),
            self.draw.child(name),
            self.phase.clone(),
            client_domain.map(|client_domain| client_domain.domain),
        )
    }

    async fn run(self, ends: Ends) {
        let Ends { set_up, picture } = ends;
        let load = self.plan.load.clone();
        let mut caller = self.caller(None, 0, "set-up");
        let Some(client_domain) = setup::domain(&mut caller, &load, self.number, self.poisoned).await else {
            return;
        };
        let domain = client_domain.domain;
        let clean_up = self.history.open(format!("clean-up of {domain}"));
        for number in 0..load.watchers {
            let caller = self.caller(Some(&client_domain), usize::from(number), &format!("watcher {number}"));
            tokio::spawn(watcher::run(domain, caller));
        }
        for (place, member) in client_domain.agents.iter().enumerate() {
            let caller = self.caller(Some(&client_domain), place, &format!("desk {place}"));
            tokio::spawn(Desk::new(Arc::clone(&client_domain), member.id, caller, load.clone()).run());
        }
        let caller = self.caller(Some(&client_domain), 1, "supervisor");
        let supervisor = Supervisor {
            client_domain: Arc::clone(&client_domain),
            caller,
            load: load.clone(),
            left_behind: BTreeMap::new(),
        };
        tokio::spawn(supervisor.run(clean_up));
        let caller = self.caller(Some(&client_domain), 2, "policies");
        tokio::spawn(policies::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 3, "channel rules");
        tokio::spawn(channel_rules::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 3, "handling");
        tokio::spawn(handling::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 2, "pace");
        tokio::spawn(offer_rate::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 2, "callback");
        tokio::spawn(callback::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 2, "ring");
        tokio::spawn(simultaneous_offers::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 2, "consult");
        tokio::spawn(consult::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 2, "weights");
        tokio::spawn(weights::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 2, "devices");
        tokio::spawn(devices::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 2, "declines");
        tokio::spawn(declines::run(Arc::clone(&client_domain), caller));
        let caller = self.caller(Some(&client_domain), 2, "hours");
        let until_open = self.history.open(format!("hours of {domain}"));
        tokio::spawn(hours::run(Arc::clone(&client_domain), caller, until_open));
        let caller = self.caller(Some(&client_domain), 2, "presence");
        let until_free = self.history.open(format!("presence of {domain}"));
        tokio::spawn(presence::run(Arc::clone(&client_domain), caller, until_free));
        let caller = self.caller(Some(&client_domain), 2, "auditor");
        tokio::spawn(final_state::run(domain, caller, picture));
        drop(set_up);
        if self.poisoned {
            let caller = self.caller(Some(&client_domain), 3, "poison");
            tokio::spawn(poison(Arc::clone(&client_domain), caller, self.plan.safety));
        }
        self.arrivals(&client_domain).await;
    }

    /// Customers come, whether or not the cluster keeps up.
    async fn arrivals(self, client_domain: &Arc<Domain>) {
        let load = &self.plan.load;
        let rate = if self.poisoned { POISONED_RATE } else { load.rate / f64::from(load.domains) };
        let every = Duration::from_secs_f64(1.0 / rate);
        let (jobs, waiting) = mpsc::channel(JOBS_MAX);
        if load.submit > 0.0 {
            tokio::spawn(submit::run(self.caller(Some(client_domain), 0, "submit"), waiting));
        }
        let mut caller = self.caller(Some(client_domain), 0, "arrivals");
        let mut number = 0;
        while caller.plays() && !client_domain.is_quarantined() {
            let pause = caller.draw.exponential(every);
            if caller.sleep(pause).await {
                continue;
            }
            number += 1;
            let customer = Customer {
                client_domain: Arc::clone(client_domain),
                caller: self.caller(
                    Some(client_domain),
                    usize::try_from(number).unwrap_or(0),
                    &format!("customer {number}"),
                ),
                load: load.clone(),
                number,
                submit: caller.draw.chance(load.submit).then(|| jobs.clone()),
            };
            tokio::spawn(customer.run());
        }
    }
}

/// Makes the domain panic, in the midst of it all.
async fn poison(client_domain: Arc<Domain>, mut caller: Caller, safety: Duration) {
    let after = safety.mul_f64(0.2 + 0.4 * caller.draw.unit());
    if caller.sleep(after).await {
        return;
    }
    let id = request_id(&mut caller.draw);
    let request = v1::PanicDomainRequest {
        mutation: mutation(id),
        domain: client_domain.domain.to_string(),
        message: "made to panic".to_owned(),
    };
    let settled = caller
        .settle(&Asked::Configure("panic_domain"), id, RetryPolicy::ORDINARY, |line, deadline| {
            let request = request.clone();
            async move { AdminClient::new(line).panic_domain(timed(request, deadline)).await }
        })
        .await;
    if let Settled::Refused(reason) = settled
        && reason == "FAULTS_NOT_ALLOWED"
    {
        caller.history.found("node", "the nodes refuse faults on purpose".to_owned());
    }
}
