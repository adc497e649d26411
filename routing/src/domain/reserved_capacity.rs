//! Capacity that agents reserve for a conversation that needs more than they have free: docs/contribute/rules.md,
//! "Holding room".

use super::{AgentNo, ConvNo, Conversation, Domain, PlaceKind, QueueNo};
use crate::deadlines::Due;
use crate::{LogTime, Span, feature_level};

/// By how much the longest time for which room is held is longer than the first.
pub(crate) const HELD_LONGER: u64 = 16;

impl Domain {
    /// Until when room may be held for a conversation that nobody holds room for; none: not now.
    ///
    /// The first time is `hold_max` long. What it was not enough for is in nobody's way for as long as that, and then has twice
    /// the time, and so on, up to [`HELD_LONGER`] times as long: contacts end in their own time, and sooner or later enough of
    /// them do within one.
    pub(crate) fn may_hold_until(&self, now: LogTime, conversation: &Conversation) -> Option<LogTime> {
        let first = self.settings.hold_max.0;
        if first == 0 {
            return None;
        }
        let mut until = conversation.hold_until.unwrap_or(now + Span(first));
        if self.index.0.level < feature_level::RELEASED {
            return Some(until).filter(|until| *until > now);
        }
        let mut long = first;
        while until <= now && long < first * HELD_LONGER {
            let begins = until + Span(long);
            if now < begins {
                return None;
            }
            long *= 2;
            until = begins + Span(long);
        }
        if until <= now {
            // From then on each pause, and each time, is as long as the last.
            let into = now.since(until).0 % (2 * long);
            return (into >= long).then(|| now + Span(2 * long - into));
        }
        Some(until)
    }

    /// Holds an agent's free points for a conversation.
    pub(crate) fn begin_hold(&mut self, now: LogTime, no: AgentNo, conversation: ConvNo) {
        let Some(until) = self.may_hold_until(now, self.conv(conversation)) else { return };
        let held = self.conv_mut(conversation);
        held.hold_until.get_or_insert(until);
        held.held_by = Some(no);
        self.agent_mut(no).hold = Some((conversation, until));
        self.index.0.holders.insert(no);
        self.index.0.deadlines.add(until, Due::Hold(no));
        self.refresh(no);
    }

    /// Ends what an agent holds points for, if anything; matching looks at the agent.
    pub(crate) fn end_hold(&mut self, no: AgentNo) {
        if let Some((conversation, until)) = self.agent_mut(no).hold.take() {
            self.index.0.holders.remove(&no);
            self.index.0.deadlines.remove(until, Due::Hold(no));
            if let Some(held) = self.conversations.get_mut(&conversation) {
                held.held_by = None;
            }
            self.refresh(no);
            self.dirty.agent(no);
        }
    }

    /// Nobody holds room any longer for what waits in a queue that has stopped making offers.
    pub(crate) fn end_holds_for_queue(&mut self, queue: QueueNo) {
        if self.index.0.level < feature_level::RELEASED {
            return;
        }
        let waits_there = |no: &ConvNo| {
            let held = self.conv(*no);
            held.place == PlaceKind::Queues && held.queues.contains(&queue)
        };
        let holders = self.index.0.holders.iter();
        let in_vain: Vec<AgentNo> = holders
            .filter(|no| self.agent(**no).hold.is_some_and(|(held, _)| waits_there(&held)))
            .copied()
            .collect();
        for holder in in_vain {
            self.end_hold(holder);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::settings::AgentSettings;
    use crate::testing::World;
    use crate::{Channel, Command, ConversationId, Span, feature_level};

    /// Four chats at a time of two minutes each, and always another one waits; after how long a call is offered, of 20
    /// minutes at most.
    fn call_among_chats(level: u32) -> Option<u64> {
        let mut world = World::new();
        world.ok(Command::SetLevel { level });
        let queue = world.queue();
        let agent = world.agent_with(AgentSettings {
            name: "a".to_owned(),
            queues: vec![queue],
            ..AgentSettings::default()
        });
        let desk = world.desk(agent);
        world.presence(desk, crate::command::Intent::Available);
        let (chat, voice) =
            (world.touchpoint(Channel::Chat, &[queue]), world.touchpoint(Channel::Voice, &[queue]));
        let mut under_way: Vec<(u64, ConversationId)> = Vec::new();
        let mut call = None;
        for second in (0..1_320).step_by(10) {
            if second == 120 {
                call = Some(world.started(voice, Some(crate::Priority(1))).0);
            }
            if second % 30 == 0 {
                world.start(chat);
            }
            while let Some((_, done)) = under_way.first().filter(|(since, _)| since + 120 <= second).copied()
            {
                under_way.remove(0);
                world.ok(Command::Abandon { conversation: done });
            }
            let view = world.shard.view(crate::testing::DOMAIN).expect("made");
            for offered in view.conversations.values().filter(|c| c.offer.is_some()) {
                if Some(offered.id) == call {
                    return Some(second - 120);
                }
                world.accept(offered.id);
                under_way.push((second, offered.id));
            }
            world.pass(Span::seconds(10));
            world.tick();
        }
        None
    }

    #[test]
    fn a_call_comes_through_however_many_chats_there_are() {
        assert_eq!(call_among_chats(feature_level::FIRST), None, "chats take what chats leave");
        let waited = call_among_chats(feature_level::RELEASED);
        assert!(waited.is_some_and(|waited| waited <= 6 * 60), "{waited:?}");
    }
}
