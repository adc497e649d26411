//! A customer's conversation: its messages, its segments and its rating.

use super::calendar::{Day, MINUTE_MS, SECOND_MS};
use super::random::Random;
use super::{Queue, Touchpoint};
use channels::Channel;
use messages::conversations::conversation::Author;
use outside::Cause;
use reports::history::{Facts, Leg, Rating, Survey, Tagging, Traffic};
use std::ops::Range;

/// The most usual first.
const FAILURES: [Cause; 2] = [Cause::NoRecipient, Cause::Rejected];
/// The weights of the scores from 1 to 5, after a short wait and after a long one.
const PLEASED: [(i64, u32); 5] = [(1, 3), (2, 3), (3, 7), (4, 27), (5, 60)];
const ANNOYED: [(i64, u32); 5] = [(1, 22), (2, 18), (3, 22), (4, 22), (5, 16)];
const LONG_WAIT_MS: i64 = 4 * MINUTE_MS;

pub(super) struct Conversation<'a> {
    pub(super) id: String,
    pub(super) touchpoint: &'a Touchpoint,
    pub(super) started_at: i64,
    /// The id of the queue of its next segment.
    pub(super) queue: &'a str,
    pub(super) facts: Facts,
    day: Day,
    priority: i64,
    unanswered_since: Option<i64>,
}

impl<'a> Conversation<'a> {
    pub(super) fn start(
        day: Day,
        number: usize,
        touchpoint: &'a Touchpoint,
        at: i64,
        random: &mut Random,
    ) -> Self {
        let mut conversation = Self {
            id: format!("simulated-{}-{:06}", day.date.strftime("%Y%m%d"), number + 1),
            touchpoint,
            started_at: at,
            queue: random.by_rank(&touchpoint.queues).map_or("", String::as_str),
            facts: Facts::default(),
            day,
            priority: if random.chance(0.1) { 5 } else { 0 },
            unanswered_since: None,
        };
        conversation.write(Author::Customer, at, random);
        conversation
    }

    /// The number of the segment that it is in, or about to start.
    pub(super) fn part(&self) -> i64 {
        self.facts.legs.len() as i64 + 1
    }

    /// Whether its work is offered to a customer who stays, and not taken from an inbox.
    pub(super) fn is_live(&self) -> bool {
        !Channel::WITH_INBOX.contains(&self.touchpoint.channel)
    }

    /// Adds a message. A call has none.
    pub(super) fn write(&mut self, author: Author, at: i64, random: &mut Random) {
        let channel = self.touchpoint.channel;
        if channel == Channel::Voice {
            return;
        }
        let reply_ms = self.unanswered_since.take_if(|_| author == Author::Agent).map(|since| at - since);
        if author == Author::Customer {
            self.unanswered_since.get_or_insert(at);
        }
        let has_provider = author != Author::Customer && !matches!(channel, Channel::Chat | Channel::App);
        let failure = has_provider.then(|| self.failure(random)).flatten();
        self.facts.traffic.push(Traffic {
            conversation: self.id.clone(),
            number: self.facts.traffic.len() as i64 + 1,
            part: self.part(),
            touchpoint: self.touchpoint.id.clone(),
            channel,
            sent_at: at,
            author,
            is_earlier: false,
            has_file: author != Author::Bot && random.chance(0.06),
            reply_ms,
            has_provider,
            failure: failure.map_or("", Cause::word),
        });
    }

    fn failure(&self, random: &mut Random) -> Option<Cause> {
        if self.day.is_bad && self.touchpoint.channel == Channel::WhatsApp && random.chance(0.35) {
            return Some(Cause::ProviderDown);
        }
        random.by_rank(&FAILURES).copied().filter(|_| random.chance(0.015))
    }

    /// The messages of a contact: the agent's first and last.
    pub(super) fn talk(&mut self, contact: Range<i64>, random: &mut Random) {
        let answers = if self.touchpoint.channel == Channel::Email { 1 } else { random.between(1..4) };
        let turn_ms = (contact.end - contact.start) / answers;
        for turn in 0..answers {
            let mut at = contact.start + turn * turn_ms;
            if turn > 0 {
                at += random.between(0..turn_ms / 3);
                self.write(Author::Customer, at, random);
            }
            let typing_ms =
                if self.touchpoint.channel == Channel::Email { turn_ms / 2 } else { 40 * SECOND_MS };
            self.write(Author::Agent, at + random.about(typing_ms).min(turn_ms * 2 / 3), random);
        }
    }

    /// Its next segment, as it starts to wait.
    pub(super) fn wait(&self, queue: &Queue, at: i64) -> Leg {
        Leg {
            conversation: self.id.clone(),
            part: self.part(),
            queue: queue.id.clone(),
            channel: self.touchpoint.channel,
            touchpoint: self.touchpoint.id.clone(),
            priority: self.priority,
            target_ms: queue.target_ms,
            target_percent: queue.target_percent,
            waiting_at: at,
            ..Leg::default()
        }
    }

    /// Adds a segment that has ended, with the sums of its messages and its business time.
    pub(super) fn end(&mut self, leg: Leg) {
        let written_by = |author| {
            self.facts
                .traffic
                .iter()
                .filter(move |message| message.part == leg.part && message.author == author)
        };
        let open_ms = |until| self.day.open_ms(leg.waiting_at, until);
        let first_reply_at = written_by(Author::Agent).map(|message| message.sent_at).next();
        let leg = Leg {
            first_reply_at,
            contact_ended_at: leg.contact_ended_at.or(Some(leg.ended_at)),
            customer_messages: Some(written_by(Author::Customer).count() as i64),
            agent_messages: Some(written_by(Author::Agent).count() as i64),
            business_wait_ms: leg.answered_at.map(open_ms),
            business_reply_ms: first_reply_at.map(open_ms),
            business_ms: Some(open_ms(leg.ended_at)),
            ..leg
        };
        self.facts.legs.push(leg);
    }

    /// Adds the last segment of a conversation that an agent has completed, with its tag and its rating.
    pub(super) fn resolve(&mut self, leg: Leg, tags: &[String], random: &mut Random) {
        if let Some(tag) = random.by_rank(tags).filter(|_| random.chance(0.55)) {
            let tagging =
                Tagging { conversation: self.id.clone(), name: tag.clone(), tagged_at: leg.ended_at };
            self.facts.taggings.push(tagging);
        }
        if !matches!(leg.channel, Channel::Voice | Channel::Email) {
            self.ask_for_rating(&leg, random);
        }
        self.end(Leg {
            resolution_ms: Some(leg.ended_at - self.started_at),
            business_resolution_ms: Some(self.day.open_ms(self.started_at, leg.ended_at)),
            ..leg
        });
    }

    fn ask_for_rating(&mut self, leg: &Leg, random: &mut Random) {
        let asked_at = leg.contact_ended_at.unwrap_or(leg.ended_at);
        self.facts.surveys.push(Survey {
            conversation: self.id.clone(),
            agent: leg.agent.clone(),
            queue: leg.queue.clone(),
            touchpoint: leg.touchpoint.clone(),
            channel: leg.channel,
            asked_at,
        });
        let has_waited_long = leg.answered_at.is_some_and(|at| at - leg.waiting_at > LONG_WAIT_MS);
        let scores = if has_waited_long { &ANNOYED } else { &PLEASED };
        if let Some(&(score, _)) =
            random.by_weight(scores, |(_, weight)| *weight).filter(|_| random.chance(0.4))
        {
            self.facts.ratings.push(Rating {
                conversation: self.id.clone(),
                agent: leg.agent.clone(),
                queue: leg.queue.clone(),
                touchpoint: leg.touchpoint.clone(),
                channel: leg.channel,
                score,
                rated_at: asked_at + random.about(40 * SECOND_MS),
            });
        }
    }
}
