//! The queues and desks of a day: who takes a waiting customer, and when.

use super::calendar::{Day, MINUTE_MS, SECOND_MS};
use super::conversation::Conversation;
use super::desk::{self, Desk, WEIGHT};
use super::random::Random;
use super::{Centre, Queue};
use messages::conversations::conversation::Ending;
use messages::reporting::facts::legs::Cause;
use messages::reporting::facts::offers::Outcome;
use reports::history::{Leg, Offer, Presence};
use std::collections::HashMap;

/// The average time after which a waiting customer abandons.
const PATIENCE_MS: f64 = 5.0 * MINUTE_MS as f64;
/// A first segment that has waited so long within the opening hours moves to another queue.
const OVERFLOW_MS: i64 = 20 * MINUTE_MS;
const RING_MS: i64 = 30 * SECOND_MS;
/// The mean time in which a free agent notices work in the inbox.
const PICK_UP_MS: i64 = 40 * SECOND_MS;
const PARTS_MAX: i64 = 3;
/// The desk's own, the most usual first.
const DECLINE_REASONS: [&str; 3] = ["busy", "wrong-skill", "leaving"];

pub(super) struct Queueing<'a> {
    centre: &'a Centre,
    day: Day,
    desks: Vec<Desk<'a>>,
    /// By their ids.
    queues: HashMap<&'a str, Staffed<'a>>,
}

struct Staffed<'a> {
    queue: &'a Queue,
    desks: Vec<usize>,
}

/// A free place of a desk.
#[derive(Clone, Copy)]
struct Turn {
    desk: usize,
    at: i64,
}

impl<'a> Queueing<'a> {
    pub(super) fn new(centre: &'a Centre, day: Day, random: &mut Random) -> Self {
        let desks = desk::roster(centre, &day, random);
        let staffed = |queue: &'a Queue| {
            let members = (0..desks.len()).filter(|desk| desks[*desk].agent.queues.contains(&queue.id));
            (queue.id.as_str(), Staffed { queue, desks: members.collect() })
        };
        let queues = centre.queues.iter().map(staffed).collect();
        Self { centre, day, desks, queues }
    }

    pub(super) fn presence(&self, until: i64) -> Vec<Presence> {
        self.desks.iter().flat_map(|desk| desk.presence(until)).collect()
    }

    /// Plays the segment that starts at a time. Returns the start of the next, if there is one.
    pub(super) fn serve(
        &mut self,
        conversation: &mut Conversation<'a>,
        at: i64,
        random: &mut Random,
    ) -> Option<i64> {
        let queue = self.queues.get(conversation.queue)?.queue;
        let mut leg = conversation.wait(queue, at);
        let other_queue = self.other_queue(queue, random).filter(|_| leg.part < PARTS_MAX);

        let leaves_at = conversation.is_live().then(|| at + random.until_next(PATIENCE_MS));
        let overflows_at =
            other_queue.filter(|_| leg.part == 1).map(|_| at.max(self.day.opens_at) + OVERFLOW_MS);
        let gives_up_at = leaves_at.into_iter().chain(overflows_at).min().unwrap_or(i64::MAX);
        let Some(turn) = self.find_agent(conversation, &mut leg, gives_up_at, random) else {
            let ended_at = gives_up_at.min(self.day.closes_at.max(at));
            let overflow = other_queue.filter(|_| overflows_at == Some(ended_at));
            let outcome = match overflow {
                Some(_) => Cause::Overflow.word(),
                None if leaves_at == Some(ended_at) => Ending::Abandoned.word(),
                None => Ending::Closed.word(),
            };
            conversation.end(Leg { ended_at, outcome, ..leg });
            conversation.queue = overflow?;
            return Some(ended_at);
        };

        let transfer =
            other_queue.filter(|_| random.chance(0.07) && turn.at < self.day.closes_at - OVERFLOW_MS);
        let leg = self.handle(conversation, leg, turn, transfer.is_some(), random);
        let ended_at = leg.ended_at;
        if let Some(next_queue) = transfer {
            conversation.end(Leg { outcome: Cause::Transferred.word(), ..leg });
            conversation.queue = next_queue;
            return Some(ended_at);
        }
        let disposition = random.by_rank(&queue.dispositions).cloned().unwrap_or_default();
        conversation.resolve(
            Leg { outcome: Ending::Completed.word(), disposition, ..leg },
            &self.centre.tags,
            random,
        );
        None
    }

    fn other_queue(&self, queue: &Queue, random: &mut Random) -> Option<&'a str> {
        let queues = &self.centre.queues;
        let first = random.between(0..queues.len() as i64) as usize;
        let other = queues[first..].iter().chain(queues).find(|other| other.id != queue.id)?;
        Some(&other.id)
    }

    /// The turn of the agent who will accept the segment, if it comes in time. Before it, a colleague may let an offer
    /// go.
    fn find_agent(
        &self,
        conversation: &mut Conversation<'_>,
        leg: &mut Leg,
        until: i64,
        random: &mut Random,
    ) -> Option<Turn> {
        let noticed_ms = if conversation.is_live() { 0 } else { random.about(PICK_UP_MS) };
        let first =
            self.first_turn(&leg.queue, leg.waiting_at + noticed_ms, None).filter(|turn| turn.at < until)?;
        if !conversation.is_live() || !random.chance(0.12) {
            return Some(first);
        }
        let (outcome, reason, ring_ms) = match random.by_rank(&DECLINE_REASONS).filter(|_| random.chance(0.6))
        {
            Some(reason) => (Outcome::Declined, *reason, random.about(5 * SECOND_MS)),
            None => (Outcome::Missed, "", RING_MS),
        };
        let ended_at = first.at + ring_ms;
        let second = self.first_turn(&leg.queue, ended_at, Some(first.desk));
        let Some(second) = second.filter(|turn| turn.at < until && turn.at < ended_at + RING_MS) else {
            return Some(first);
        };
        leg.offered_at = Some(first.at);
        let offer = Offer { ended_at, outcome, reason, ..self.offer(conversation, leg, first) };
        conversation.facts.offers.push(offer);
        Some(second)
    }

    /// Of the desks that are free first, the one that has been idle longest.
    fn first_turn(&self, queue: &str, at: i64, except: Option<usize>) -> Option<Turn> {
        let desks = self.queues.get(queue)?.desks.iter().copied().filter(|desk| Some(*desk) != except);
        let turns = desks.filter_map(|desk| Some(Turn { desk, at: self.desks[desk].next_free(at)? }));
        turns.min_by_key(|turn| (turn.at, self.desks[turn.desk].idle_from()))
    }

    fn offer(&self, conversation: &Conversation<'_>, leg: &Leg, turn: Turn) -> Offer {
        Offer {
            conversation: conversation.id.clone(),
            id: format!("{}-{}", conversation.id, conversation.facts.offers.len() + 1),
            part: leg.part,
            queue: leg.queue.clone(),
            agent: self.desks[turn.desk].agent.id.clone(),
            offered_at: turn.at,
            ..Offer::default()
        }
    }

    /// The agent's work, from its turn to the end of the segment.
    fn handle(
        &mut self,
        conversation: &mut Conversation<'_>,
        mut leg: Leg,
        turn: Turn,
        transfers: bool,
        random: &mut Random,
    ) -> Leg {
        let mut answered_at = turn.at;
        if conversation.is_live() {
            answered_at += random.about(7 * SECOND_MS);
            leg.offered_at.get_or_insert(turn.at);
            let offer = Offer {
                ended_at: answered_at,
                outcome: Outcome::Accepted,
                ..self.offer(conversation, &leg, turn)
            };
            conversation.facts.offers.push(offer);
        }
        let desk = &mut self.desks[turn.desk];
        let handling_ms = random.about(desk.handling_ms);
        let (contact_ms, wrap_up_ms) = if transfers {
            (handling_ms / 3, 0)
        } else {
            (handling_ms * 9 / 10, random.about(desk.handling_ms / 10))
        };
        let contact_ended_at = answered_at + contact_ms;
        let ended_at = contact_ended_at + wrap_up_ms;
        conversation.talk(answered_at..contact_ended_at, random);
        desk.take(turn.at, ended_at);
        Leg {
            agent: desk.agent.id.clone(),
            points: Some(WEIGHT),
            answered_at: Some(answered_at),
            contact_ended_at: Some(contact_ended_at),
            ended_at,
            ..leg
        }
    }
}
