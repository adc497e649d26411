//! A customer's side of a conversation.

use super::account::Ports;
use super::channels::{Visit, app, chat, mail, sms};
use super::figures::Measure;
use super::generators::Share;
use super::http::Fault;
use super::ledger::{Heard, Timing};
use super::message_marker::{Cue, Customer, Side};
use super::shared::{Scene, type_until};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use std::sync::Arc;
use tokio::sync::mpsc::UnboundedReceiver;
use tokio::time::Instant;

pub(super) enum Entrance {
    Chat(chat::Entrance),
    App(app::Entrance),
    Sms(sms::Entrance),
    Mail(Box<mail::Entrance>),
}

/// A touchpoint, and its arrivals.
pub(super) struct Door {
    pub(super) entrance: Entrance,
    pub(super) has_flow: bool,
    pub(super) arrivals_per_s: f64,
}

impl Door {
    pub(super) fn touchpoint(&self) -> &str {
        match &self.entrance {
            Entrance::Chat(entrance) => &entrance.touchpoint,
            Entrance::App(entrance) => &entrance.touchpoint,
            Entrance::Sms(entrance) => &entrance.touchpoint,
            Entrance::Mail(entrance) => &entrance.touchpoint,
        }
    }
}

pub(super) struct Conversation {
    scene: Arc<Scene>,
    door: Arc<Door>,
    customer: Customer,
    heard: UnboundedReceiver<Heard>,
    /// The moment at which its next message is due.
    due: Instant,
    random: ChaCha8Rng,
}

impl Conversation {
    pub(super) fn new(scene: &Arc<Scene>, door: &Arc<Door>, due: Instant, random: ChaCha8Rng) -> Self {
        let (customer, heard) = scene.ledger.begin();
        Self { scene: Arc::clone(scene), door: Arc::clone(door), customer, heard, due, random }
    }

    pub(super) async fn run(mut self, ports: Arc<Ports>, share: Arc<Share>) {
        if let Err(fault) = self.enter(&ports, &share).await {
            self.scene.meter.note_failure(fault);
        }
        self.scene.ledger.leave(self.customer);
    }

    async fn enter(&mut self, ports: &Ports, share: &Share) -> Result<(), Fault> {
        let door = Arc::clone(&self.door);
        match &door.entrance {
            Entrance::Chat(entrance) => {
                let stranger = ports.of_customer(share.number(self.customer));
                let visitor = entrance.visit(&self.scene, stranger, self.customer).await?;
                self.converse(&visitor).await
            }
            Entrance::App(entrance) => self.converse(&entrance.visit(self.customer).await?).await,
            Entrance::Sms(entrance) => self.converse(entrance).await,
            Entrance::Mail(entrance) => {
                self.write(&**entrance, Cue::Bye, Some(Measure::Wait)).await?;
                self.heard.recv().await;
                Ok(())
            }
        }
    }

    async fn converse(&mut self, visit: &impl Visit) -> Result<(), Fault> {
        let habits = self.scene.profile.conversations.clone();
        if self.door.has_flow {
            self.write(visit, Cue::More, None).await?;
            self.heard.recv().await;
            self.scene.meter.record(Measure::FlowQuestion, self.due);
            self.type_next(visit).await;
        }
        let turns = self.random.random_range(1..2 * habits.turns);
        for turn in 1..=turns {
            // Only the first turn waits for an agent.
            let mut measure = Some(if turn == 1 { Measure::Wait } else { Measure::ToDesk });
            if self.random.random_bool(habits.double_share) {
                self.write(visit, Cue::More, measure).await?;
                measure = measure.filter(|measure| *measure != Measure::Wait);
                self.due = Instant::now();
            }
            let is_last = turn == turns || self.scene.pace.borrow().is_closing;
            self.write(visit, if is_last { Cue::Bye } else { Cue::Over }, measure).await?;
            if self.answer().await != Some(Cue::Over) {
                break;
            }
            self.type_next(visit).await;
        }
        Ok(())
    }

    async fn write(&self, visit: &impl Visit, cue: Cue, measure: Option<Measure>) -> Result<(), Fault> {
        let timing = measure.map(|measure| Timing { measure, since: self.due });
        let mark = self.scene.ledger.write(self.customer, Side::Customer, cue, timing);
        self.scene.send(mark, self.due, visit.send(mark)).await
    }

    async fn type_next(&mut self, visit: &impl Visit) {
        self.due = self.scene.after(self.scene.profile.conversations.customer_typing, &mut self.random);
        type_until(self.due, || visit.show_typing()).await;
    }

    /// `None` if the agent has given up.
    async fn answer(&mut self) -> Option<Cue> {
        loop {
            if let Heard::Answer(cue) = self.heard.recv().await? {
                return Some(cue);
            }
        }
    }
}
