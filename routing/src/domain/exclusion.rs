//! Agents that get no offer of a conversation for a time.

use super::reoffer_backoff::Exclusion;
use super::skills::mask;
use super::sort_keys::Open;
use super::{Agent, AgentNo, ConvNo, Conversation, Cx, Domain, PlaceKind, State};
use crate::settings::limits::EXCLUSIONS_PER_CONVERSATION_MAX;
use crate::shard::PlantedBug;
use crate::{ChannelSet, LogTime, Span, feature_level};

/// The delay after an exclusion before checking whether any agent is left.
pub(crate) const WAIVE_AFTER: Span = Span::seconds(1);
/// How long after that it is looked again, as long as there are exclusions.
const WAIVE_AGAIN: Span = Span::seconds(5);
/// From [`feature_level::RELEASED`] on: after this part of what is left of the first exclusion to end, but not less than that,
const WAIVE_SELDOM: u64 = 10;
/// and not more than this.
const WAIVE_AGAIN_MAX: Span = Span::seconds(60);
/// The most agents to check for one conversation. With more, one is assumed to be left.
const LOOKS_MAX: usize = 1_000;
/// Looks that count as an expiry more, so that one entry has a bound for them too.
const LOOKS_PER_EXPIRY: usize = 64;

impl Domain {
    /// Excludes an agent from a conversation that waits and that it declined or missed, for a time; zero: not at all.
    pub(crate) fn exclude(&mut self, now: LogTime, no: ConvNo, agent: AgentNo, exclusion: Exclusion) {
        if exclusion.lasts == Span::ZERO || self.conv(no).is_terminal() {
            return;
        }
        self.exclude_until(no, agent, now + exclusion.lasts);
        if self.index.0.level >= feature_level::PAUSES {
            self.note_refusal(now, no, agent, exclusion);
        }
        self.conv_mut(no).waive_at = Some(now + WAIVE_AFTER);
        self.retime(no);
    }

    /// The same, even if no other agent is left.
    pub(super) fn exclude_until(&mut self, no: ConvNo, agent: AgentNo, until: LogTime) {
        self.include(no, agent);
        if self.conv(no).excluded.len() >= EXCLUSIONS_PER_CONVERSATION_MAX
            && let Some((_, first)) = self.conv(no).first_exclusion()
        {
            self.include(no, first);
        }
        let conversation = self.conv_mut(no);
        conversation.excluded.push((agent, until));
        if conversation.state == State::Waiting {
            self.mark_excluded(no, agent, true);
        }
        self.retime(no);
    }

    /// A conversation was handed on and waits in queues: it does not ring at once at who had it. That nobody else is left
    /// does not end this.
    pub(crate) fn keep_from_former(&mut self, cx: &Cx<'_>, no: ConvNo, former: Option<AgentNo>) {
        let (conversation, span) = (self.conv(no), self.settings.exclude_rejected);
        let waits = conversation.state == State::Waiting && conversation.place == PlaceKind::Queues;
        if cx.level < feature_level::HANDED_ON || !waits || span == Span::ZERO {
            return;
        }
        if let Some(former) = former.filter(|former| self.agents.get(former.0).is_some()) {
            self.exclude_until(no, former, cx.now + span);
        }
    }

    /// Ends one exclusion, if there is one.
    pub(crate) fn include(&mut self, no: ConvNo, agent: AgentNo) {
        let conversation = self.conv_mut(no);
        let Some(position) = conversation.excluded.iter().position(|(excluded, _)| *excluded == agent) else {
            return;
        };
        conversation.excluded.remove(position);
        let waits = conversation.state == State::Waiting;
        self.retime(no);
        if waits {
            self.mark_excluded(no, agent, false);
            self.dirty.conversation(no);
        }
    }

    /// Ends all exclusions of a conversation.
    pub(crate) fn clear_exclusions(&mut self, no: ConvNo) {
        if !self.conv(no).excluded.is_empty() {
            let conversation = self.conv_mut(no);
            let waits = conversation.state == State::Waiting;
            let excluded = std::mem::take(&mut conversation.excluded);
            if waits {
                for (agent, _) in excluded {
                    self.mark_excluded(no, agent, false);
                }
                self.dirty.conversation(no);
            }
        }
        self.conv_mut(no).waive_at = None;
        self.retime(no);
    }

    /// Drops the exclusions of a conversation when they leave nobody; from [`feature_level::PAUSES`] on, those whose pause is over.
    pub(crate) fn waive_exclusions(&mut self, cx: &mut Cx<'_>, no: ConvNo) {
        self.conv_mut(no).waive_at = None;
        for place in 0..self.conv(no).queues.len() {
            self.settle_order(self.conv(no).queues[place]);
        }
        let conversation = self.conv(no);
        let channel = Open::handles(ChannelSet::default().with(conversation.channel));
        let could = channel | mask(conversation.required());
        let bounded = self.index.0.level >= feature_level::RELEASED;
        let mut looks = 0;
        let somebody = match conversation.place {
            PlaceKind::Dedicated(agent) => {
                self.agents.get(agent.0).is_some_and(|dedicated| self.is_left(dedicated, conversation))
            }
            PlaceKind::Queues if !conversation.named().is_empty() => {
                let named = conversation.named().iter().filter_map(|named| self.agents.get(named.0));
                named.into_iter().any(|named| self.is_left(named, conversation))
            }
            PlaceKind::Queues | PlaceKind::Inbox => conversation.queues.iter().any(|queue| {
                let Some(queue) = self.queues.get(queue.0).filter(|queue| self.serves(queue)) else {
                    return false;
                };
                let mut after = None;
                let mut visited = 0;
                let ready = &queue.index.0.ready;
                while let Some(key) =
                    ready.find(after.as_ref(), &|open| open.able & could == could, &mut visited)
                {
                    let agent = self.agent(key.agent);
                    looks += 1;
                    let is_left = agent.meets(conversation.required()) && self.is_left(agent, conversation);
                    if is_left || bounded && looks >= LOOKS_MAX {
                        return true;
                    }
                    after = Some(key);
                }
                false
            }),
        };
        if bounded {
            cx.expiries_left = cx.expiries_left.saturating_sub(looks / LOOKS_PER_EXPIRY);
        }
        if !somebody && self.index.0.level < feature_level::PAUSES {
            self.clear_exclusions(no);
            self.keep_from_asker(cx, no);
            return;
        }
        if !somebody {
            self.end_pauses(cx, no);
        }
        if bounded {
            self.waive_later(cx.now, no);
        }
    }

    /// Drops the exclusions whose pause is over, but for that of who asks by this enquiry.
    fn end_pauses(&mut self, cx: &Cx<'_>, no: ConvNo) {
        let (asker, conversation) = (self.asker(no), self.conv(no));
        let is_over =
            |agent: AgentNo| conversation.pause_of(agent) <= cx.now || cx.planted(PlantedBug::PausesIgnored);
        let agents = conversation.excluded.iter().map(|(agent, _)| *agent);
        let over: Vec<AgentNo> = agents.filter(|agent| Some(*agent) != asker && is_over(*agent)).collect();
        for agent in over {
            self.include(no, agent);
        }
    }

    /// Schedules the next check for remaining agents, while any exclusion may end early. It is no later than the end of
    /// the next backoff.
    fn waive_later(&mut self, now: LogTime, no: ConvNo) {
        let (asker, conversation) = (self.asker(no), self.conv(no));
        let others = conversation.excluded.iter().filter(|(agent, _)| Some(*agent) != asker);
        let others = others.map(|(agent, until)| (conversation.pause_of(*agent), *until));
        let others = others.filter(|(pause, until)| pause < until);
        let Some(first) = others.clone().map(|(_, until)| until).min() else { return };
        let pause = others.map(|(pause, _)| pause).filter(|pause| *pause > now).min();
        let mut after = WAIVE_AGAIN;
        if self.index.0.level >= feature_level::RELEASED {
            after = Span(first.since(now).0 / WAIVE_SELDOM).clamp(WAIVE_AGAIN, WAIVE_AGAIN_MAX);
        }
        let at = now + after;
        self.conv_mut(no).waive_at = Some(pause.map_or(at, |pause| pause.min(at)));
        self.retime(no);
    }

    /// Whether an agent that is not excluded could have a conversation if it were free.
    fn is_left(&self, agent: &Agent, conversation: &Conversation) -> bool {
        let channel = conversation.channel;
        let has_room = self.index.0.level < feature_level::RELEASED
            || agent.capacity() >= u32::from(self.weighs(conversation).0)
                && agent.settings.caps[channel.index()] != Some(0);
        has_room
            && agent.takes_offers()
            && agent.settings.channels.contains(channel)
            && !conversation.is_excluded(agent.no)
    }
}

#[cfg(test)]
mod tests {
    use crate::command::{Decline, Intent};
    use crate::settings::AgentSettings;
    use crate::testing::World;
    use crate::{AgentId, Channel, Command, ConversationId, Points, Span, feature_level};

    /// A call that the only agent with room has declined; another one has a call, or never has room for one.
    fn declined(level: u32, other: Points) -> (World, ConversationId, AgentId, AgentId) {
        let mut world = World::new();
        world.ok(Command::SetLevel { level });
        let queue = world.queue();
        let voice = world.touchpoint(Channel::Voice, &[queue]);
        let other = world.agent_with(AgentSettings {
            name: "b".to_owned(),
            queues: vec![queue],
            capacity: other,
            ..AgentSettings::default()
        });
        let desk = world.desk(other);
        world.presence(desk, Intent::Available);
        let first = world.start(voice);
        if world.stage(first) == "offered" {
            world.accept(first);
        } else {
            world.ok(Command::Abandon { conversation: first });
        }
        let desk = world.ready(&[queue]);
        let (call, offer) = world.started(voice, None);
        let (offer, agent) = offer.expect("it has room");
        assert_eq!(agent, desk.agent);
        world.ok(Command::Reject { desk, offer, decline: Decline { reason: String::new() } });
        (world, call, agent, other)
    }

    /// After how many seconds it rings again at who has declined it, of ten at most.
    fn rings_again(world: &mut World, call: ConversationId, agent: AgentId) -> Option<u32> {
        (1..=10).find(|_| {
            world.pass(Span::seconds(1));
            world.tick();
            world.offer_of(call).is_some_and(|(_, at)| at == agent)
        })
    }

    #[test]
    fn when_the_other_one_leaves_who_declined_is_asked_again() {
        for (level, again) in [(feature_level::FIRST, None), (feature_level::RELEASED, Some(6))] {
            let (mut world, call, agent, other) = declined(level, Points(100));
            world.pass(Span::seconds(2));
            world.tick();
            assert_eq!(world.offer_of(call), None, "the other one may be free soon");
            let other = world.present_desk(other);
            world.presence(other, Intent::Unavailable { reason: "lunch".to_owned() });
            assert_eq!(rings_again(&mut world, call, agent), again, "level {level}");
        }
    }

    #[test]
    fn who_never_has_room_for_it_is_nobody_to_wait_for() {
        for (level, again) in [(feature_level::FIRST, None), (feature_level::RELEASED, Some(1))] {
            let (mut world, call, agent, _) = declined(level, Points(50));
            assert_eq!(rings_again(&mut world, call, agent), again, "level {level}");
        }
    }
}
