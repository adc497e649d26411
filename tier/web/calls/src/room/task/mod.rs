//! The task of a room. After every input it brings the server, the phones and the browsers to the wanted state.

mod inputs;
mod moving;

use super::audio_check::AudioCheck;
use super::sources::Sources;
use super::{Command, Loss, Members, Plan, Status, placement};
use crate::browser::{Browsers, Request};
use crate::shared::{PAUSE, Shared};
use crate::situation::Situation;
use media::{Connection, Endpoints, Room, RoomState};
use messages::voice::calls::{AudioQuality, AudioSide};
use moving::PlannedMove;
use std::sync::Arc;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};
use voice::{End, Event, Party, Reason};

pub(super) struct RoomTask {
    pub(super) shared: Arc<Shared>,
    pub(super) room: Room,
    pub(super) members: Members,
    pub(super) sources: Sources,
    pub(super) audio_check: AudioCheck,
    pub(super) browsers: Browsers,
    pub(super) call: UnboundedSender<Event>,
    pub(super) status: watch::Sender<Status>,
    /// Until the first plan, an adopted room stays as it is, and its events wait.
    pub(super) plan: Option<Plan>,
    /// The number of moves to another server.
    pub(super) generation: u32,
    pub(super) planned_move: Option<PlannedMove>,
}

impl RoomTask {
    pub(super) async fn run(
        mut self,
        mut commands: UnboundedReceiver<Command>,
        mut requests: UnboundedReceiver<Request>,
    ) -> Vec<AudioQuality> {
        loop {
            let wake_at = self.planned_move.map_or(Instant::now() + PAUSE, |planned| planned.at);
            tokio::select! {
                biased;
                command = commands.recv() => match command {
                    Some(Command::Follow(plan)) => self.plan = Some(*plan),
                    Some(Command::Add(party)) => self.add(party),
                    Some(Command::Ring(ring, reply)) => drop(reply.send(self.ring(ring).await)),
                    Some(Command::Note(event)) => self.note_party_event(&event),
                    Some(Command::Close) => return self.close().await,
                    None => break,
                },
                event = self.room.next_event(), if self.plan.is_some() => self.note_room_event(&event),
                Some(request) = requests.recv() => self.note_request(request),
                () = self.sources.changed() => {}
                () = sleep_until(wake_at) => {}
            }
            if commands.is_empty() && !self.is_lost() {
                self.move_if_due().await;
                self.apply().await;
                self.publish();
            }
        }
        self.hand_over().await;
        Vec::new()
    }

    fn is_lost(&self) -> bool {
        self.status.borrow().loss.is_some()
    }

    fn give_up(&mut self, loss: Loss) {
        self.planned_move = None;
        self.status.send_modify(|status| status.loss = Some(loss));
    }

    async fn apply(&mut self) {
        let Some(plan) = &self.plan else { return };
        if self.shared.is_simulated {
            self.members.connect_silent_phones();
        }
        if let Some(situation) = &plan.situation {
            let is_customer_listening = self.is_customer_listening(plan);
            let room_generation = self.generation;
            self.sources.follow(&Situation { is_customer_listening, room_generation, ..situation.clone() });
        }
        let mix = self.sources.mix(plan, &self.members);
        let state = RoomState { settings: mix.settings(), connections: self.members.connections() };
        let clips = mix.clips();
        match self.room.apply(&state, &clips).await {
            Ok(endpoints) => {
                self.sources.confirm(&self.room);
                self.advertise(&endpoints).await;
            }
            Err(error) => self.note_error(error),
        }
    }

    fn is_customer_listening(&self, plan: &Plan) -> bool {
        let customer = plan.customer.filter(|customer| plan.answered.contains(customer));
        let Some(member) = customer.and_then(|customer| self.members.by_party.get(&customer)) else {
            return false;
        };
        member.has_address() || member.has_sent_audio
    }

    /// Tells each party where to send its audio, unless it knows that already.
    async fn advertise(&mut self, endpoints: &Endpoints) {
        let mut unconnected = Vec::new();
        for (party, member) in &mut self.members.by_party {
            if let (Some(reply), Some(answer)) = (member.reply.take(), endpoints.answers.get(&member.id)) {
                let _ = reply.send(answer.clone());
            }
            if let Some(local) = endpoints.rtp.get(&member.id)
                && member.advertised.replace(*local) != Some(*local)
            {
                // If the party has gone, an event says so.
                let _ = self.shared.dialer.connect_media(*party, *local).await;
            }
            if let (Some(error), Some(Connection::Rtp { .. })) =
                (endpoints.failed.get(&member.id), &member.connection)
            {
                placement::report(&self.shared, *error);
                unconnected.push(*party);
            }
        }
        for party in unconnected {
            self.fail(party).await;
        }
    }

    /// Hangs up a phone whose audio cannot be carried. The call must not take that for the person's own hang-up.
    async fn fail(&mut self, party: Party) {
        self.members.by_party.remove(&party);
        let _ = self.call.send(Event::Ended { party, end: End::Unreachable });
        self.shared.dialer.hang_up(party, Reason::Unavailable).await;
    }

    fn publish(&mut self) {
        let review = |plan| self.audio_check.review(&self.shared, plan, &mut self.members);
        let side_without_audio = self.plan.as_ref().map_or(AudioSide::None, review);
        let is_ending = self.plan.as_ref().is_some_and(|plan| plan.is_ending);
        let status = Status {
            address: self.room.address().clone(),
            participants: self.members.participants(),
            has_said_goodbye: is_ending && !self.sources.has_more_to_say(),
            side_without_audio,
            loss: self.status.borrow().loss,
        };
        if *self.status.borrow() != status {
            self.status.send_replace(status);
        }
    }

    async fn close(mut self) -> Vec<AudioQuality> {
        self.sources.close(self.room, &mut self.audio_check).await;
        self.sources.finish().await;
        self.audio_check.into_sides()
    }

    async fn hand_over(mut self) {
        // No other instance can attach to an embedded server.
        if self.shared.tier.media.is_embedded() {
            self.sources.close(self.room, &mut self.audio_check).await;
        } else {
            drop(self.room);
        }
        self.sources.hand_over().await;
    }
}
