//! Maintains agents' positions in their queues' indexes.

use super::sort_keys::{AbleKey, HoldKey, Open, PickKey, Place};
use super::{Agent, AgentNo, Domain, Listed, QueueNo};
use crate::ChannelSet;
use crate::settings::PickPolicy;
use crate::shard::PlantedBug;
use crate::tree::Tree;
use crate::view::Lease;
use std::cmp::Reverse;

/// How many agents may change position in a queue before its indexes are updated even without a read: 16 to 47. The
/// number varies by queue, so that queues that share agents do not all update in the same command.
fn moved_max(queue: QueueNo) -> usize {
    16 + queue.0 as usize % 32
}

/// Moves an agent's place in an order.
fn place<K: Ord + Copy>(order: &mut Tree<K, Open>, old: Option<K>, new: Option<K>, wanted: Option<Open>) {
    match (old, new) {
        (Some(old), Some(new)) if old == new => {
            if let Some(wanted) = wanted {
                order.set(&new, wanted);
            }
        }
        _ => {
            if let Some(old) = old {
                order.remove(&old);
            }
            if let (Some(new), Some(wanted)) = (new, wanted) {
                order.insert(new, wanted);
            }
        }
    }
}

impl Domain {
    /// Brings what is known of an agent's places in its queues' pick orders up to date with the agent.
    pub(crate) fn refresh(&mut self, no: AgentNo) {
        self.count_session(no);
        self.follow_idle(no);
        let agent = self.agent(no);
        let held = agent.hold.map(|(conversation, _)| conversation);
        let (bar, pools) = (held.map(|held| self.rank_key(held)), self.pools());
        let unleased =
            self.planted(PlantedBug::UnleasedOffers) && agent.intent == crate::command::Intent::Available;
        let wanted = (agent.takes_offers() || unleased).then(|| Listed {
            facts: agent.facts(),
            open: agent.open(self.blocks(), pools),
            bar,
            barred: held.map_or_else(ChannelSet::default, |held| pools.of(self.conv(held).channel).channels),
        });
        let before = agent.index.0.listed;
        if before != wanted {
            self.agent_mut(no).index.0.listed = wanted;
            self.relist(no, before, wanted);
        }
    }

    /// Its queues count an agent while its session is live.
    fn count_session(&mut self, no: AgentNo) {
        let agent = self.agent_mut(no);
        let live = agent.lease == Lease::Live;
        if std::mem::replace(&mut agent.index.0.signed_on, live) != live {
            let queues = std::mem::take(&mut self.agent_mut(no).index.0.queues);
            for queue in &queues {
                let counted = &mut self.queue_mut(*queue).index.0.signed_on;
                if live {
                    *counted += 1;
                } else {
                    *counted -= 1;
                }
            }
            self.agent_mut(no).index.0.queues = queues;
        }
    }

    /// An agent stands elsewhere in its queues' orders, or shows other room there. Most of them are not read before it
    /// moves again: it is noted there once, and put in its place by [`Domain::settle_order`].
    fn relist(&mut self, no: AgentNo, before: Option<Listed>, wanted: Option<Listed>) {
        let holds = [before, wanted].iter().flatten().any(|listed| listed.bar.is_some());
        let index = &mut self.agent_mut(no).index.0;
        let all = u64::MAX.checked_shr(64 - u32::try_from(index.queues.len()).unwrap_or(64)).unwrap_or(0);
        let noted = std::mem::replace(&mut index.moved, all);
        let only_noted = before.is_some() == wanted.is_some() && !holds;
        if noted == all && only_noted {
            return;
        }
        let queues = std::mem::take(&mut index.queues);
        let mut full = false;
        for (slot, queue) in queues.iter().enumerate() {
            if only_noted && noted & (1 << slot) != 0 {
                continue;
            }
            let index = &mut self.queue_mut(*queue).index.0;
            index.available = index.available - u32::from(before.is_some()) + u32::from(wanted.is_some());
            if noted & (1 << slot) == 0 {
                index.moved.push(no);
                full |= index.moved.len() >= moved_max(*queue);
            }
            if holds {
                let hold = |listed: Listed| Some(HoldKey { bar: Reverse(listed.bar?), agent: no });
                let room = wanted.map(|listed| listed.open.only(listed.barred));
                place(&mut index.holders, before.and_then(hold), wanted.and_then(hold), room);
            }
        }
        self.agent_mut(no).index.0.queues = queues;
        if full {
            for slot in 0..self.agent(no).index.0.queues.len() {
                let queue = self.agent(no).index.0.queues[slot];
                if self.queue(queue).index.0.moved.len() >= moved_max(queue) {
                    self.settle_order(queue);
                }
            }
        }
    }

    /// Brings a queue's pick orders up to date with its agents: to be done before they are read.
    pub(crate) fn settle_order(&mut self, no: QueueNo) {
        let Some(queue) = self.queues.get_mut(no.0) else { return };
        if queue.index.0.moved.is_empty() {
            return;
        }
        let mut moved = std::mem::take(&mut queue.index.0.moved);
        for agent in moved.drain(..) {
            self.put_in_place(no, agent);
        }
        self.queue_mut(no).index.0.moved = moved;
    }

    fn put_in_place(&mut self, queue: QueueNo, no: AgentNo) {
        let pick = self.queue(queue).settings.pick;
        // It may have left, or come again.
        let Some(agent) = self.agents.get_mut(no.0) else { return };
        let index = &mut agent.index.0;
        let Some(slot) = index.queues.iter().position(|own| *own == queue) else { return };
        let bit = 1 << slot;
        if index.moved & bit == 0 {
            return;
        }
        index.moved &= !bit;
        let old = (index.placed & bit != 0).then(|| index.places[slot].of(no));
        let new = index.listed.map(|listed| listed.facts.key(pick));
        let shown = index.listed.map(|listed| listed.shown());
        match new {
            Some(new) => {
                index.placed |= bit;
                index.places[slot] = new.place();
            }
            None => index.placed &= !bit,
        }
        if pick == PickPolicy::MostProficient && !agent.skills.is_empty() {
            self.put_among_able(queue, no, (old, new), shown);
        }
        place(&mut self.queue_mut(queue).index.0.ready, old, new, shown);
    }

    /// The same among those who have its skills, where the queue goes by them.
    fn put_among_able(
        &mut self,
        queue: QueueNo,
        no: AgentNo,
        (old, new): (Option<PickKey>, Option<PickKey>),
        shown: Option<Open>,
    ) {
        let skills = std::mem::take(&mut self.agent_mut(no).skills);
        let able = &mut self.queue_mut(queue).index.0.able;
        for (skill, level) in &skills {
            let key = |place: PickKey| AbleKey { level: Reverse(*level), place };
            let tree = able.entry(*skill).or_default();
            place(tree, old.map(key), new.map(key), shown);
            if tree.is_empty() {
                able.remove(skill);
            }
        }
        self.agent_mut(no).skills = skills;
    }

    /// Takes an agent out of the pick orders, so that its settings may change.
    pub(crate) fn unlist(&mut self, no: AgentNo) {
        let before = self.agent_mut(no).index.0.listed.take();
        self.relist(no, before, None);
        for slot in 0..self.agent(no).index.0.queues.len() {
            self.settle_order(self.agent(no).index.0.queues[slot]);
        }
    }

    /// Makes an agent a member of what its settings say.
    pub(crate) fn join_queues(&mut self, no: AgentNo) {
        let domain = self.id;
        let queues: Box<[QueueNo]> =
            self.agent(no).settings.queues.iter().filter_map(|id| QueueNo::of(*id, domain)).collect();
        let signed_on = u32::from(self.agent(no).index.0.signed_on);
        for queue in &queues {
            let index = &mut self.queue_mut(*queue).index.0;
            index.members.insert(no);
            index.signed_on += signed_on;
        }
        let index = &mut self.agent_mut(no).index.0;
        index.places = vec![Place::default(); queues.len()].into();
        index.queues = queues;
    }

    /// Takes an unlisted agent out of its queues.
    pub(crate) fn leave_queues(&mut self, no: AgentNo) {
        let queues = std::mem::take(&mut self.agent_mut(no).index.0.queues);
        let signed_on = u32::from(self.agent(no).index.0.signed_on);
        for queue in &queues {
            let index = &mut self.queue_mut(*queue).index.0;
            index.members.remove(&no);
            index.signed_on -= signed_on;
        }
    }

    /// Changes an agent's load and its count of a channel, and its places with them.
    pub(crate) fn change_load(&mut self, no: AgentNo, change: impl FnOnce(&mut Agent)) {
        change(self.agent_mut(no));
        self.refresh(no);
    }
}

#[cfg(test)]
mod tests {
    use crate::command::{Arrival, Intent};
    use crate::settings::{PickPolicy, QueueSettings};
    use crate::table_testing::Fixture;
    use crate::testing::{DOMAIN, through_bytes};
    use crate::{Channel, Command};

    /// In queues of sixty agents, of which some are read now and then and one is not, a shard that has noted who moved
    /// decides as one that has just put everybody in order.
    #[test]
    fn who_has_moved_is_found_where_it_belongs() {
        for pick in [PickPolicy::LongestIdle, PickPolicy::LeastLoaded, PickPolicy::RoundRobin] {
            let mut s = Fixture::new();
            let queues = [(); 3].map(|()| {
                s.world.queue_with(QueueSettings { name: "q".to_owned(), pick, ..QueueSettings::default() })
            });
            let voices = [0, 1].map(|queue| s.world.touchpoint(Channel::Voice, &[queues[queue]]));
            let desks = [(); 60].map(|()| {
                s.world.pass(crate::Span::seconds(1));
                s.world.ready(&queues)
            });
            for round in 0..200 {
                s.pass(1);
                let desk = desks[round * 7 % desks.len()];
                let away = Intent::Unavailable { reason: "lunch".to_owned() };
                s.world.presence(desk, if round % 3 == 0 { away } else { Intent::Available });
                if round % 5 > 0 {
                    continue;
                }
                let mut fresh = through_bytes(&mut s.world.shard);
                let (touchpoint, customer, reference) = (voices[round % 2], "c".to_owned(), String::new());
                let arrival = Arrival { reference, ..Arrival::new(touchpoint, customer) };
                let entry = s.world.entry(DOMAIN, Command::Start(arrival), None);
                let (mut live, mut other) = Default::default();
                assert_eq!(s.world.shard.apply(&entry, &mut live), fresh.apply(&entry, &mut other));
                assert_eq!(live.events, other.events, "{pick:?}, round {round}");
                assert_eq!(s.world.shard.view(DOMAIN), fresh.view(DOMAIN), "{pick:?}, round {round}");
            }
        }
    }
}
