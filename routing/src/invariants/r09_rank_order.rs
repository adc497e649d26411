//! no conversation is offered while a better-ranked one that fits the same agent waits.

use super::{DomainHistory, Promise, SOURCE, Step, facts};
use crate::view::OfferView;

/// The invariant with its check.
pub const PROMISE: Promise = Promise {
    id: "R-9",
    text: "no conversation is offered while a better-ranked one that fits the same agent waits",
    source: SOURCE,
    prevents: "newest chat takes the slot",
    check,
};

fn check(step: &Step<'_>, history: &DomainHistory) -> Vec<String> {
    let view = step.after;
    if !facts::settled(step, history) {
        return Vec::new();
    }
    let made: Vec<_> =
        facts::offers_made(step).into_iter().filter(|(_, offer)| offer.transfer.is_none()).collect();
    let mut broken = Vec::new();
    for (taken, offer) in &made {
        let Some(agent) = view.agents.get(&offer.agent) else { continue };
        for better in facts::waiting(view) {
            let rank = facts::rank(view, better);
            if rank >= facts::rank(view, taken)
                || !facts::passes_person_gates(view, agent, better)
                || facts::passes_held_back(step, agent, taken, better)
            {
                continue;
            }
            // What this entry gave the agent although `better` ranks before it would be free for `better`.
            let worse: Vec<_> =
                made.iter().filter(|(c, o)| o.agent == agent.id && facts::rank(view, c) > rank).collect();
            let of_channel = worse.iter().filter(|(c, _)| c.channel == better.channel).count();
            let in_hand = facts::count_of_channel(view, agent, better.channel) - of_channel;
            let capped =
                agent.settings.caps[better.channel.index()].is_some_and(|cap| in_hand >= usize::from(cap));
            let given = |offer: &OfferView| worse.iter().any(|(_, other)| other.id == offer.id);
            let counted = facts::counted(view, agent, better.channel, given);
            let room = u32::from(agent.settings.capacity.0).saturating_sub(counted);
            let blocked = facts::is_blocked(view, agent, better.channel, given);
            if !capped && !blocked && u32::from(better.weight.0) <= room {
                broken.push(format!("{} got {} while {} waits and would fit", agent.id, taken.id, better.id));
            }
        }
    }
    broken
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::offer_rate::Pace;
    use crate::settings::DomainSetting;
    use crate::table_testing::Fixture;
    use crate::testing::{DOMAIN, supervisor};
    use crate::{Channel, ChannelSet, Command, Points, Span, feature_level};

    /// An agent reserves capacity for a call whose queue is then paused. That blocks the chat but not the e-mail, which
    /// is interruptible. With the e-mail, the agent reaches the offer rate limit and reserves nothing.
    #[test]
    fn work_held_back_until_the_rate_limit_was_reached_is_not_passed_over() {
        let mut s = Fixture::new();
        s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
        let channels = ChannelSet::default().with(Channel::Email);
        s.world.ok(DomainSetting::Interruptible(channels).set(supervisor()));
        s.world
            .ok(DomainSetting::OfferRateLimit(Some(Pace { offers: 2, per: Span::seconds(60) }))
                .set(supervisor()));
        s.set(|settings| {
            settings.weights[Channel::Chat.index()] = Points(30);
            settings.weights[Channel::Email.index()] = Points(60);
        });
        let [chats, letters] =
            [Channel::Chat, Channel::Email].map(|channel| s.world.touchpoint(channel, &[s.plain]));
        s.offered();
        let held = s.world.start(s.voice);
        let [chat, letter] = [chats, letters].map(|touchpoint| s.world.start(touchpoint));
        let mut before = s.world.shard.view(DOMAIN).expect("made");
        assert_eq!(before.agents[&s.a.agent].held_for.map(|(held, _)| held), Some(held));

        // Only at the first level does a hold outlive the pause of its queue.
        s.world.shard.domains.get_mut(&DOMAIN).expect("made").index.0.level = feature_level::FIRST;
        let pause = Command::PauseQueue { queue: s.queue, paused: true, by: supervisor() };
        let entry = s.world.entry(DOMAIN, pause, None);
        s.world.effects.clear();
        let outcome = s.world.shard.apply(&entry, &mut s.world.effects);
        let mut after = s.world.shard.view(DOMAIN).expect("made");
        assert_eq!((s.rings(letter), s.rings(chat)), (Some(s.a.agent), None));
        assert_eq!(after.agents[&s.a.agent].held_for, None);

        let events = &s.world.effects.events;
        let look = |before: &_, after: &_| {
            let step =
                Step { before: Some(before), entry: &entry, outcome: &outcome, after, events, touched: None };
            check(&step, &DomainHistory::default())
        };
        assert_eq!(look(&before, &after), [""; 0]);

        before.agents.get_mut(&s.a.agent).expect("made").held_for = None;
        assert_eq!(look(&before, &after).len(), 1, "without the hold the chat was next");

        after.conversations.get_mut(&held).expect("it waits").weight = Points(101);
        assert_eq!(look(&before, &after).len(), 1, "room is held for nothing that a stopped queue keeps");
    }
}
