//! The simulated network, with latency, partitions and broken connections.

use super::endpoint::Endpoint;
use crate::determinism::Draw;
use crate::plan::{NetPlan, Plan};
use crate::world::Place;
use consensus::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;

/// The network.
pub(super) struct Network {
    state: Mutex<State>,
    /// Moves with every change that what is under way must notice.
    changed: watch::Sender<u64>,
}

struct State {
    net: NetPlan,
    draw: Draw,
    cuts: BTreeSet<(Place, Place)>,
    extra: BTreeMap<(Place, Place), Duration>,
    /// By direction.
    lags: BTreeMap<(Place, Place), Duration>,
    /// How often the connections of a pair were broken.
    breaks: BTreeMap<(Place, Place), u64>,
    /// How often a node's endpoint was opened or closed, and the endpoint.
    endpoints: BTreeMap<NodeId, (u64, Option<Endpoint>)>,
}

fn pair(a: Place, b: Place) -> (Place, Place) {
    (a.min(b), a.max(b))
}

/// A direction.
#[derive(Debug, Clone, Copy)]
pub(super) struct Direction {
    pub(super) from: Place,
    pub(super) to: Place,
}

impl Direction {
    pub(super) fn back(self) -> Direction {
        Direction { from: self.to, to: self.from }
    }
}

/// A connection, valid until it is broken or one of its ends stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Ticket {
    ends: (Place, Place),
    breaks: u64,
    lives: (u64, u64),
}

impl Network {
    pub(super) fn new(plan: &Plan) -> Self {
        let state = State {
            net: plan.net,
            draw: Draw::new(plan.seed, "fabric"),
            cuts: BTreeSet::new(),
            extra: BTreeMap::new(),
            lags: BTreeMap::new(),
            breaks: BTreeMap::new(),
            endpoints: BTreeMap::new(),
        };
        Self { state: Mutex::new(state), changed: watch::Sender::new(0) }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn change(&self, change: impl FnOnce(&mut State)) {
        change(&mut self.state());
        self.changed.send_modify(|version| *version += 1);
    }

    /// Notified of every change.
    pub(super) fn changes(&self) -> watch::Receiver<u64> {
        self.changed.subscribe()
    }

    /// Sets or removes a node's endpoint, which breaks its connections.
    pub(super) fn set_endpoint(&self, node: NodeId, endpoint: Option<Endpoint>) {
        self.change(|state| {
            let entry = state.endpoints.entry(node).or_default();
            // Connections that a starting node dialled before it answered are its own still.
            if endpoint.is_none() {
                entry.0 += 1;
            }
            entry.1 = endpoint;
        });
    }

    pub(super) fn cut(&self, from: Place, to: Place) {
        self.change(|state| {
            state.cuts.insert((from, to));
        });
    }

    pub(super) fn repair(&self, from: Place, to: Place) {
        self.change(|state| {
            state.cuts.remove(&(from, to));
        });
    }

    pub(super) fn delay(&self, a: Place, b: Place, extra: Duration) {
        let mut state = self.state();
        if extra.is_zero() {
            state.extra.remove(&pair(a, b));
        } else {
            state.extra.insert(pair(a, b), extra);
        }
    }

    pub(super) fn lag(&self, from: Place, to: Place, lag: Duration) {
        self.state().lags.insert((from, to), lag);
    }

    pub(super) fn break_connections(&self, a: Place, b: Place) {
        self.change(|state| *state.breaks.entry(pair(a, b)).or_default() += 1);
    }

    /// Connects, as far as that is known at the connecting end: the node runs.
    pub(super) fn connect(&self, from: Place, to: NodeId) -> Option<(Ticket, Endpoint)> {
        let state = self.state();
        let endpoint = state.endpoints.get(&to)?.1.clone()?;
        Some((state.ticket(from, Place::Node(to)), endpoint))
    }

    /// Whether a connection is still there.
    pub(super) fn holds(&self, ticket: Ticket) -> bool {
        let state = self.state();
        state.ticket(ticket.ends.0, ticket.ends.1) == ticket
    }

    /// Whether anything passes.
    pub(super) fn is_open(&self, way: Direction) -> bool {
        !self.state().cuts.contains(&(way.from, way.to))
    }

    /// How long the next message takes.
    pub(super) fn latency(&self, way: Direction) -> Duration {
        let mut state = self.state();
        let (low, high) = (state.net.latency_min, state.net.latency_max);
        let extra = state.extra.get(&pair(way.from, way.to)).copied().unwrap_or_default();
        let micros = |time: Duration| u64::try_from(time.as_micros()).unwrap_or(u64::MAX);
        let usual = state.draw.range(micros(low), micros(high.max(low)));
        let more = state.draw.range(0, 2 * micros(extra));
        let lag = state.lags.get(&(way.from, way.to)).copied().unwrap_or_default();
        Duration::from_micros(usual + more) + lag
    }
}

impl State {
    fn life(&self, place: Place) -> u64 {
        match place {
            Place::Node(node) => self.endpoints.get(&node).map_or(0, |endpoint| endpoint.0),
            Place::Site(_) => 0,
        }
    }

    fn ticket(&self, from: Place, to: Place) -> Ticket {
        let breaks = self.breaks.get(&pair(from, to)).copied().unwrap_or_default();
        Ticket { ends: (from, to), breaks, lives: (self.life(from), self.life(to)) }
    }
}
