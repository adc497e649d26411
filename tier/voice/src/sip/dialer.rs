//! Implements [`Dialer`] by sending commands to the engine's task.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use async_trait::async_trait;
use audio::LocalEndpoint;
use tokio::sync::{mpsc, oneshot, watch};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::Account;
use super::engine::{Engine, Inbox, TrunkState, Trunks};
use super::input::{Command, Reply};
use super::registration::RegistrationTask;
use crate::{
    Adopted, Dialer, EVENTS_MAX, Events, Fault, Party, Prefixes, Reason, Refusal, Ring, SavedDialog, Trunk,
};

/// The commands, and the network's inputs, that may wait for the engine.
const WAITING_MAX: usize = 1_024;

#[derive(Clone, Copy)]
pub enum Purpose {
    /// It registers, and keeps its connection.
    Line,
    /// It connects to this server once, and leaves the registration alone.
    TestCall(SocketAddr),
}

pub struct SipDialer {
    commands: mpsc::Sender<Command>,
    prefixes: watch::Sender<Prefixes>,
    parties: Arc<AtomicUsize>,
    stopping: CancellationToken,
    engine: TaskTracker,
}

impl SipDialer {
    pub async fn open(mut account: Account, purpose: Purpose) -> Result<(Self, Events), Fault> {
        let (inputs, received) = mpsc::channel(WAITING_MAX);
        let (commands, commanded) = mpsc::channel(WAITING_MAX);
        let (teller, events) = mpsc::channel(EVENTS_MAX);
        let dialer = Self {
            commands,
            prefixes: watch::Sender::new(account.prefixes.clone()),
            parties: Arc::default(),
            stopping: CancellationToken::new(),
            engine: TaskTracker::new(),
        };

        let second = account.second.take();
        let first = TrunkState::open(account, Trunk::First, &inputs).await?;
        let second = match second {
            Some(account) => Some(TrunkState::open(*account, Trunk::Second, &inputs).await?),
            None => None,
        };
        let trunks = Trunks::new(first, second);
        for sockets in trunks.all() {
            match purpose {
                Purpose::Line => {
                    let task =
                        RegistrationTask::new(sockets.clone(), inputs.clone()).run(dialer.stopping.clone());
                    sockets.stack.spawn(sockets.stack.unfinished.track_future(task));
                }
                Purpose::TestCall(server) => drop(sockets.connect(server).await?),
            }
        }

        let inbox = Inbox { commands: commanded, inputs: received, stopping: dialer.stopping.clone() };
        dialer.engine.spawn(Engine::new(trunks, inputs, teller, dialer.parties.clone()).run(inbox));
        dialer.engine.close();
        Ok((dialer, events))
    }

    async fn ring_if_allowed(&self, ring: Ring, local: Option<LocalEndpoint>) -> Result<Party, Refusal> {
        if !self.prefixes.borrow().allows(&ring.to) {
            return Err(Refusal::Forbidden);
        }
        self.ask(|reply| Command::Ring(ring, local, reply)).await
    }

    async fn ask<T>(&self, command: impl FnOnce(Reply<T>) -> Command) -> Result<T, Refusal> {
        let (reply, replied) = oneshot::channel();
        self.commands.send(command(reply)).await.map_err(|_| Refusal::Gone)?;
        replied.await.unwrap_or(Err(Refusal::Gone))
    }
}

#[async_trait]
impl Dialer for SipDialer {
    async fn ring(&self, ring: Ring) -> Result<Party, Refusal> {
        self.ring_if_allowed(ring, None).await
    }

    async fn ring_with_media(&self, ring: Ring, local: LocalEndpoint) -> Result<Party, Refusal> {
        self.ring_if_allowed(ring, Some(local)).await
    }

    async fn connect_media(&self, party: Party, local: LocalEndpoint) -> Result<(), Refusal> {
        self.ask(|reply| Command::ConnectMedia(party, local, reply)).await
    }

    async fn adopt(&self, dialog: SavedDialog) -> Result<Adopted, Refusal> {
        self.ask(|reply| Command::Adopt(dialog, reply)).await
    }

    async fn join(&self, one: Party, other: Party) -> Result<(), Refusal> {
        self.ask(|reply| Command::Join([one, other], reply)).await
    }

    async fn park(&self, party: Party) -> Result<(), Refusal> {
        self.ask(|reply| Command::Park(party, reply)).await
    }

    async fn hang_up(&self, party: Party, reason: Reason) {
        self.ask(|reply| Command::HangUp(party, reason, reply)).await.ok();
    }

    async fn save(&self, party: Party) -> Option<SavedDialog> {
        self.ask(|reply| Command::Save(party, reply)).await.ok()
    }

    async fn hang_up_saved(&self, dialog: SavedDialog) {
        self.commands.send(Command::HangUpSaved(dialog)).await.ok();
    }

    fn allow(&self, prefixes: Prefixes) {
        self.prefixes.send_replace(prefixes);
    }

    fn parties(&self) -> usize {
        self.parties.load(Ordering::Relaxed)
    }

    async fn stop(&self) {
        self.stopping.cancel();
        self.engine.wait().await;
    }
}
