//! Selects the best conversation for an agent from the heads of the lines in the agent's queues.

use crate::domain::skills::{ClassNo, mask};
use crate::domain::sort_keys::{Line, RankKey};
use crate::domain::{Agent, AgentNo, ConvNo, Domain, Pool, QueueNo};
use crate::{LogTime, Points, Span};

/// The search range: weights of more than `above` points, up to `upto`, by the channels of a pool.
#[derive(Debug, Clone, Copy)]
struct Room {
    pool: Pool,
    above: u8,
    upto: u8,
}

impl Room {
    fn holds(self, weight: Points) -> bool {
        self.above < weight.0 && weight.0 <= self.upto
    }
}

impl Domain {
    /// The best-ranked waiting conversation that the agent could take now.
    pub(crate) fn best_for(&self, no: AgentNo, visited: &mut u64) -> Option<RankKey> {
        let agent = self.agents.get(no.0)?;
        let listed = agent.index.0.listed?;
        let mut best_in = |pool: Pool| {
            let room = Room { pool, above: 0, upto: agent.free(pool) };
            let best = self.best_of_lines(agent, room, visited)?;
            listed.lets(self.conv(best.conversation).channel, best).then_some(best)
        };
        self.pools().all().filter_map(&mut best_in).min()
    }

    /// What the agent should hold its room for rather than take the conversation of this rank: something that looks at
    /// the same points.
    pub(crate) fn hold_instead(
        &self,
        now: LogTime,
        no: AgentNo,
        key: RankKey,
        visited: &mut u64,
    ) -> Option<ConvNo> {
        let agent = self.agent(no);
        if self.settings.hold_max == Span::ZERO || agent.hold.is_some() {
            return None;
        }
        let pool = self.pools().of(self.conv(key.conversation).channel);
        let too_big = Room { pool, above: agent.free(pool), upto: agent.settings.capacity.0 };
        let better = self.best_of_lines(agent, too_big, visited)?;
        let wanted = self.conv(better.conversation);
        let may = wanted.held_by.is_none() && self.may_hold_until(now, wanted).is_some();
        (better < key && may).then_some(better.conversation)
    }

    /// The best-ranked conversation that weighs so much in the agent's lines from which it is not excluded.
    fn best_of_lines(&self, agent: &Agent, room: Room, visited: &mut u64) -> Option<RankKey> {
        let (open, classes) = (agent.open_channels(self.blocks()), &self.index.0.classes);
        let open = open & room.pool.channels.0;
        let fits = &self.index.0.fits;
        let fitting = open & fits[usize::from(room.upto)] & !fits[usize::from(room.above)];
        let fits = |channel: u8, class: ClassNo| match classes.weight(class) {
            Some(own) => open & (1 << channel) != 0 && room.holds(own),
            None => fitting & (1 << channel) != 0,
        };
        // Of the other channels only what has a weight of its own might fit.
        let channels = if classes.weigh_as_channels() { fitting } else { open };
        if channels == 0 {
            return None;
        }
        let able = mask(&agent.skills);
        let mut best: Option<RankKey> = None;
        let better = |head: RankKey, best: Option<RankKey>| best.is_none_or(|best| head < best);
        // What the agent is excluded from is looked up only where a line starts with something better than what is
        // found.
        let best_in =
            |line_no: (QueueNo, u8, ClassNo), line: &Line, best: Option<RankKey>, visited: &mut u64| {
                line.first().filter(|head| better(*head, best))?;
                first_for(agent, line_no, line, visited).filter(|head| better(*head, best))
            };
        for ((channel, class), line) in &agent.index.0.dedicated {
            if fits(*channel, *class) {
                best = best_in((QueueNo(0), *channel, *class), line, best, visited).or(best);
            }
        }
        for no in &agent.index.0.queues {
            let mut waiting = self.index.0.waited_by(*no) & channels;
            if waiting == 0 {
                continue;
            }
            let queue = self.queue(*no);
            if !self.serves(queue) {
                continue;
            }
            while waiting != 0 {
                #[expect(clippy::cast_possible_truncation, reason = "below 7")]
                let channel = waiting.trailing_zeros() as u8;
                waiting &= waiting - 1;
                let set = &queue.index.0.lines[usize::from(channel)];
                if fits(channel, ClassNo::PLAIN) {
                    best = best_in((*no, channel, ClassNo::PLAIN), set.plain(), best, visited).or(best);
                }
                // What follows a head that is not better is not either.
                for (head, class) in set.heads() {
                    if !better(head, best) {
                        break;
                    }
                    *visited += 1;
                    if classes.lack(class, able)
                        || !fits(channel, class)
                        || !agent.meets(classes.required(class))
                    {
                        continue;
                    }
                    let Some(line) = set.line(class) else { continue };
                    let own = first_for(agent, (*no, channel, class), line, visited);
                    best = own.filter(|own| better(*own, best)).or(best);
                    if own == Some(head) {
                        break;
                    }
                }
            }
        }
        best
    }
}

/// The first of a line from which an agent is not excluded.
fn first_for(
    agent: &Agent,
    line_no: (QueueNo, u8, ClassNo),
    line: &Line,
    visited: &mut u64,
) -> Option<RankKey> {
    *visited += 1;
    let excluded = &agent.index.0.excluded;
    if excluded.is_empty() {
        return line.first();
    }
    match excluded.get(&line_no) {
        Some(without) => line.first_without(without, visited),
        None => line.first(),
    }
}
