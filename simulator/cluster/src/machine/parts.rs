//! The parts of a machine that survive a crash, and the status of its current process.

use super::SimClock;
use crate::determinism::Draw;
use crate::plan::Plan;
use crate::world::Order;
use actors::{ClusterState, Engine, Joined};
use consensus::NodeId;
use consensus::disk::MemDisk;
use routing::feature_level;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::mpsc;

/// One machine of the cluster.
#[derive(Clone)]
pub struct Machine {
    /// Its node.
    pub node: NodeId,
    /// The disk in it.
    disk: Arc<Mutex<MemDisk>>,
    /// Its clock.
    pub clock: Arc<SimClock>,
    /// Its randomness; every life takes a child of it.
    pub draw: Draw,
    /// The highest feature level that the release on it knows.
    knows: Arc<AtomicU32>,
    state: Arc<Mutex<State>>,
    bootstrap: Arc<Mutex<Bootstrap>>,
}

/// How a node became a member of the cluster. A real node stores this in its data folder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Bootstrap {
    /// It is among the founders.
    Founder,
    /// It has not joined yet.
    Spare,
    /// It has joined, with this response.
    Joined(Joined),
    /// It was removed.
    Retired,
}

/// The status of the machine's current or last process.
#[derive(Debug, Default)]
pub struct State {
    /// Starts so far; the number of the present life.
    pub life: u64,
    /// Whether the process runs.
    pub running: bool,
    /// The engine, from when it has started.
    pub engine: Option<Engine>,
    /// Tells the process what to do.
    pub orders: Option<mpsc::Sender<Order>>,
    /// Why it did not start, or stopped by itself.
    pub failure: Option<String>,
}

impl State {
    /// The cluster as the running node sees it.
    #[must_use]
    pub fn seen(&self) -> Option<ClusterState> {
        self.engine.as_ref().filter(|_| self.running).map(Engine::cluster)
    }

    /// Sends an order to the running node. Orders beyond its queue's capacity are dropped.
    pub fn order(&self, order: Order) {
        if let Some(orders) = &self.orders {
            let _ = orders.try_send(order);
        }
    }
}

impl Machine {
    /// A machine with an empty disk.
    #[must_use]
    pub fn new(plan: &Plan, node: NodeId) -> Self {
        let mut draw = Draw::new(plan.seed, "machine").child(&node.to_string());
        let clock = Arc::new(SimClock::new(draw.range(1, 1 << 40)));
        clock.jump(plan.clocks_at_birth.map_or(0, |wrong| wrong.off_ms(node)));
        let bootstrap = if node.0 <= plan.nodes { Bootstrap::Founder } else { Bootstrap::Spare };
        let bootstrap = Arc::new(Mutex::new(bootstrap));
        let knows = Arc::new(AtomicU32::new(feature_level::LATEST));
        Self { node, disk: Arc::default(), clock, draw, knows, state: Arc::default(), bootstrap }
    }

    /// The disk in it.
    #[must_use]
    pub fn disk(&self) -> MemDisk {
        self.disk.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Replaces the disk for the next start. The previous process must have lost its disk already.
    pub fn replace_disk(&self, disk: MemDisk) {
        *self.disk.lock().unwrap_or_else(PoisonError::into_inner) = disk;
    }

    /// How its node belongs to the cluster.
    #[must_use]
    pub fn bootstrap(&self) -> Bootstrap {
        self.bootstrap.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Its node has joined, unless it has before.
    pub fn joined(&self, joined: Joined) {
        let mut bootstrap = self.bootstrap.lock().unwrap_or_else(PoisonError::into_inner);
        if *bootstrap == Bootstrap::Spare {
            *bootstrap = Bootstrap::Joined(joined);
        }
    }

    /// The highest feature level that the release on it knows.
    #[must_use]
    pub fn knows(&self) -> u32 {
        self.knows.load(Ordering::Relaxed)
    }

    /// From its next start on it runs a release that knows levels up to this.
    pub fn install(&self, level: u32) {
        self.knows.store(level, Ordering::Relaxed);
    }

    /// Its node was removed.
    pub fn retire(&self) {
        *self.bootstrap.lock().unwrap_or_else(PoisonError::into_inner) = Bootstrap::Retired;
    }

    /// Whether its node is of the cluster now.
    #[must_use]
    pub fn is_member(&self) -> bool {
        matches!(self.bootstrap(), Bootstrap::Founder | Bootstrap::Joined(_))
    }

    /// What is known of its process.
    pub fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A process starts to run.
    #[must_use]
    pub fn begin(&self) -> Life {
        let mut state = self.state();
        let life = state.life + 1;
        *state = State { life, running: true, ..State::default() };
        Life { machine: self.clone(), number: life }
    }

    /// Powers off. The process loses its disk and all unflushed writes. The engine is returned for stacks that must
    /// clean it up.
    pub fn power_off(&self, seed: u64) -> Option<Engine> {
        self.disk().crash(seed);
        self.gone()
    }

    /// The process is killed: it loses its disk, which keeps what was written. The engine is returned, as for
    /// [`Machine::power_off`].
    pub fn kill(&self) -> Option<Engine> {
        self.disk().kill();
        self.gone()
    }

    fn gone(&self) -> Option<Engine> {
        let mut state = self.state();
        state.running = false;
        state.orders = None;
        state.engine.take()
    }
}

/// One process, from its start to its end.
#[derive(Clone)]
pub struct Life {
    machine: Machine,
    number: u64,
}

impl Life {
    /// Its number, from 1.
    #[must_use]
    pub fn number(&self) -> u64 {
        self.number
    }

    /// Whether this is the process that runs on the machine now.
    #[must_use]
    pub fn is_present(&self) -> bool {
        let state = self.machine.state();
        state.running && state.life == self.number
    }

    /// Its engine has started.
    pub fn started(&self, engine: Engine, orders: mpsc::Sender<Order>) {
        let mut state = self.machine.state();
        if state.running && state.life == self.number {
            state.engine = Some(engine);
            state.orders = Some(orders);
        }
    }

    /// The process ends, by itself if there is a reason.
    pub fn end(self, why: Option<String>) {
        let mut state = self.machine.state();
        if state.running && state.life == self.number {
            if let Some(why) = &why {
                tracing::info!(node = %self.machine.node, why, "the node stops by itself");
            }
            state.running = false;
            state.engine = None;
            state.orders = None;
            state.failure = why;
        }
    }
}
