//! A customer's side of a conversation.

use super::account::Ports;
use super::channels::{Visit, app, chat, mail, sms, voice, whatsapp};
use super::figures::Measure;
use super::generators::Share;
use super::http::Fault;
use super::ledger::{Received, Timing};
use super::message_marker::{Cue, Customer, Side};
use super::shared::{Shared, type_until};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use std::sync::Arc;
use tokio::sync::mpsc::UnboundedReceiver;
use tokio::time::Instant;

pub(super) enum ChannelClient {
    Chat(chat::ChannelClient),
    App(app::ChannelClient),
    Sms(sms::ChannelClient),
    WhatsApp(whatsapp::ChannelClient),
    Mail(Box<mail::ChannelClient>),
    Voice(voice::ChannelClient),
}

/// A touchpoint, and its arrivals.
pub(super) struct TouchpointLoad {
    pub(super) client: ChannelClient,
    pub(super) has_flow: bool,
    pub(super) arrivals_per_s: f64,
}

impl TouchpointLoad {
    pub(super) fn touchpoint(&self) -> &str {
        match &self.client {
            ChannelClient::Chat(client) => &client.touchpoint,
            ChannelClient::App(client) => &client.touchpoint,
            ChannelClient::Sms(client) => &client.touchpoint,
            ChannelClient::WhatsApp(client) => &client.touchpoint,
            ChannelClient::Mail(client) => &client.touchpoint,
            ChannelClient::Voice(client) => &client.touchpoint,
        }
    }
}

pub(super) struct Conversation {
    shared: Arc<Shared>,
    touchpoint_load: Arc<TouchpointLoad>,
    customer: Customer,
    heard: UnboundedReceiver<Received>,
    /// The moment at which its next message is due.
    due: Instant,
    random: ChaCha8Rng,
}

impl Conversation {
    pub(super) fn new(
        shared: &Arc<Shared>,
        touchpoint_load: &Arc<TouchpointLoad>,
        due: Instant,
        random: ChaCha8Rng,
    ) -> Self {
        let (customer, heard) = shared.ledger.begin();
        Self {
            shared: Arc::clone(shared),
            touchpoint_load: Arc::clone(touchpoint_load),
            customer,
            heard,
            due,
            random,
        }
    }

    pub(super) async fn run(mut self, ports: Arc<Ports>, share: Arc<Share>) {
        if let Err(fault) = self.enter(&ports, &share).await {
            self.shared.meter.note_failure(fault);
        }
        self.shared.ledger.leave(self.customer);
    }

    async fn enter(&mut self, ports: &Ports, share: &Share) -> Result<(), Fault> {
        let touchpoint_load = Arc::clone(&self.touchpoint_load);
        match &touchpoint_load.client {
            ChannelClient::Chat(client) => {
                let stranger = ports.of_customer(share.number(self.customer));
                let visitor = client.visit(&self.shared, stranger, self.customer).await?;
                self.converse(&visitor).await
            }
            ChannelClient::App(client) => self.converse(&client.visit(self.customer).await?).await,
            ChannelClient::Sms(client) => self.converse(client).await,
            ChannelClient::WhatsApp(client) => self.converse(client).await,
            ChannelClient::Mail(client) => {
                self.write(&**client, Cue::Bye, Some(Measure::Wait)).await?;
                self.heard.recv().await;
                Ok(())
            }
            ChannelClient::Voice(line) => {
                let call = line.dial(share.number(self.customer)).await?;
                self.shared.meter.record(Measure::CallAnswer, self.due);
                call.talk_until(self.shared.after(self.shared.profile.conversations.talk, &mut self.random))
                    .await
            }
        }
    }

    async fn converse(&mut self, visit: &impl Visit) -> Result<(), Fault> {
        let habits = self.shared.profile.conversations.clone();
        if self.touchpoint_load.has_flow {
            self.write(visit, Cue::More, None).await?;
            self.heard.recv().await;
            self.shared.meter.record(Measure::FlowQuestion, self.due);
            self.type_next(visit).await;
        }
        let turns = self.random.random_range(1..2 * habits.turns);
        let mut needs_agent = true;
        for turn in 1..=turns {
            let mut measure = Some(if needs_agent { Measure::Wait } else { Measure::ToDesk });
            if self.random.random_bool(habits.double_share) {
                self.write(visit, Cue::More, measure).await?;
                measure = measure.filter(|measure| *measure != Measure::Wait);
                self.due = Instant::now();
            }
            let is_last = turn == turns || self.shared.pace.borrow().is_closing;
            let cue = if is_last { Cue::Bye } else { self.draw_cue() };
            self.write(visit, cue, measure).await?;
            if self.answer().await.is_none_or(|cue| cue == Cue::Bye) {
                break;
            }
            needs_agent = cue != Cue::Over;
            self.type_next(visit).await;
        }
        Ok(())
    }

    /// How a turn ends that is not the last. A chat stays live, and a flow would ask a returning customer again.
    fn draw_cue(&mut self) -> Cue {
        let habits = &self.shared.profile.conversations;
        let TouchpointLoad { client, has_flow, .. } = &*self.touchpoint_load;
        let share = habits.pending_share + habits.reopen_share;
        if share == 0.0 || *has_flow || matches!(client, ChannelClient::Chat(_)) {
            return Cue::Over;
        }
        match self.random.random::<f64>() {
            drawn if drawn < habits.pending_share => Cue::Pending,
            drawn if drawn < share => Cue::Reopen,
            _ => Cue::Over,
        }
    }

    async fn write(&self, visit: &impl Visit, cue: Cue, measure: Option<Measure>) -> Result<(), Fault> {
        let timing = measure.map(|measure| Timing { measure, since: self.due });
        let mark = self.shared.ledger.write(self.customer, Side::Customer, cue, timing);
        self.shared.send(mark, self.due, visit.send(mark)).await
    }

    async fn type_next(&mut self, visit: &impl Visit) {
        self.due = self.shared.after(self.shared.profile.conversations.customer_typing, &mut self.random);
        type_until(self.due, || visit.show_typing()).await;
    }

    /// Waits for the answer, and for the end of a conversation that it is to come back from. Either may come first.
    /// `None` if the agent has given up.
    async fn answer(&mut self) -> Option<Cue> {
        let (mut answer, mut has_ended) = (None, false);
        loop {
            match self.heard.recv().await? {
                Received::Answer(cue) => answer = Some(cue),
                Received::Ended => has_ended = true,
                Received::Question => {}
            }
            let awaits_end = matches!(answer, Some(Cue::Pending | Cue::Reopen)) && !has_ended;
            if answer.is_some() && !awaits_end {
                return answer;
            }
        }
    }
}
