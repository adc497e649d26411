//! Relaxes a waiting conversation's criteria over time.

use super::skills::{Level, Levels, SkillNo};
use super::{AgentNo, ConvNo, Conversation, Cx, Domain, PlaceKind, QueueNo, State};
use crate::command::By;
use crate::criteria::{Criteria, LAST_AGENT, Step};
use crate::event::EventKind;
use crate::settings::limits::QUEUES_PER_CONVERSATION_MAX;
use crate::shard::PlantedBug;
use crate::{AgentId, LogTime, Span, criteria};
use serde::{Deserialize, Serialize};

/// A [`Step`] by numbers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Asked {
    /// In the order of the caller's list.
    pub(crate) agents: Box<[AgentNo]>,
    pub(crate) required: Levels,
    /// In the order of the caller's list.
    pub(crate) preferred: Box<[Level]>,
    pub(crate) widen: Box<[QueueNo]>,
    pub(crate) lasts: Option<Span>,
}

/// A conversation's steps and where they stand.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Seeking {
    pub(crate) steps: Box<[Asked]>,
    /// The active one; as many as there are: all have expired.
    pub(crate) at: usize,
    pub(crate) until: Option<LogTime>,
    /// Whether it has, or ended with, an owner.
    pub(crate) joined: bool,
}

impl Conversation {
    /// What it asks for while it waits in its queues or is on offer from there.
    pub(crate) fn asked(&self) -> Option<&Asked> {
        let seeking = self.seeking.as_deref().filter(|_| self.place == PlaceKind::Queues)?;
        seeking.steps.get(seeking.at)
    }

    /// The skills that it requires now.
    pub(crate) fn required(&self) -> &[Level] {
        self.asked().map_or(&[], |asked| &asked.required)
    }

    /// The agents that have it to themselves now; none: nobody has.
    pub(crate) fn named(&self) -> &[AgentNo] {
        self.asked().map_or(&[], |asked| &asked.agents)
    }
}

impl Domain {
    /// Criteria by numbers. What they name has been checked.
    pub(crate) fn numbered(&self, criteria: &Criteria) -> Box<[Asked]> {
        let level = |skill: &criteria::Skill| Some((self.skill(&skill.name)?, skill.level));
        let step = |step: &Step| {
            let mut required: Vec<Level> = step.required.iter().filter_map(level).collect();
            required.sort_unstable();
            Asked {
                agents: step.agents.iter().filter_map(|agent| self.named(*agent)).collect(),
                required: required.into(),
                preferred: step.preferred.iter().filter_map(level).collect(),
                widen: step.widen.iter().filter_map(|queue| QueueNo::of(*queue, self.id)).collect(),
                lasts: step.lasts,
            }
        };
        criteria.steps.iter().map(step).collect()
    }

    fn named(&self, agent: AgentId) -> Option<AgentNo> {
        if agent == LAST_AGENT { Some(AgentNo::LAST) } else { AgentNo::of(agent, self.id) }
    }

    fn name(&self, agent: AgentNo) -> AgentId {
        if agent == AgentNo::LAST { LAST_AGENT } else { agent.id(self.id) }
    }

    /// Inserts the conversation's last agent after each [`AgentNo::LAST`], unless already listed. Without a last agent
    /// the marker matches no agent, like the number of a deleted one.
    pub(crate) fn find_last_agent(&self, steps: &mut [Asked], continues: Option<ConvNo>) {
        let former = continues.and_then(|former| self.conversations.get(&former));
        let Some(last) = former.and_then(|former| former.last_agent) else { return };
        let is_absent = self.agents.get(last.0).is_none_or(|agent| agent.live_sessions().is_empty());
        if is_absent && self.settings.skip_absent_last_agent {
            return;
        }
        for step in steps.iter_mut().filter(|step| step.agents.contains(&AgentNo::LAST)) {
            let mut agents = Vec::with_capacity(step.agents.len() + 1);
            for agent in &step.agents {
                let marked = (*agent == AgentNo::LAST).then_some(last);
                for agent in std::iter::once(*agent).chain(marked) {
                    if !agents.contains(&agent) {
                        agents.push(agent);
                    }
                }
            }
            step.agents = agents.into();
        }
    }

    /// Criteria as the world knows them.
    pub(crate) fn criteria_view(&self, steps: &[Asked]) -> Criteria {
        let level = |level: &(SkillNo, u8)| self.skill_view(*level);
        let step = |asked: &Asked| {
            let mut required: Vec<criteria::Skill> = asked.required.iter().map(level).collect();
            required.sort_unstable();
            Step {
                agents: asked.agents.iter().map(|agent| self.name(*agent)).collect(),
                required,
                preferred: asked.preferred.iter().map(level).collect(),
                widen: asked.widen.iter().map(|queue| queue.id(self.id)).collect(),
                lasts: asked.lasts,
            }
        };
        Criteria { steps: steps.iter().map(step).collect() }
    }

    /// A conversation's criteria as the world knows them.
    pub(crate) fn seeking_view(&self, seeking: &Seeking) -> criteria::Seeking {
        criteria::Seeking {
            criteria: self.criteria_view(&seeking.steps),
            at: seeking.at,
            until: seeking.until,
            joined: seeking.joined,
        }
    }

    /// Gives a conversation that stands in no line other criteria, to start with their first step; without steps it
    /// asks for nothing.
    pub(crate) fn seek(&mut self, no: ConvNo, steps: Box<[Asked]>) {
        self.stop_step(no);
        self.count_classes(no, false);
        let joined = self.conv(no).owner().is_some();
        let seeking = (!steps.is_empty()).then(|| Box::new(Seeking { steps, at: 0, until: None, joined }));
        self.conv_mut(no).seeking = seeking;
        self.count_classes(no, true);
    }

    /// A conversation that waits or is on offer asks for something else from now on, and an event says so.
    pub(crate) fn ask(&mut self, cx: &mut Cx<'_>, no: ConvNo, steps: Box<[Asked]>, by: By) {
        let waits = self.conv(no).state == State::Waiting;
        if waits {
            self.leave_lines(no);
        }
        let criteria = self.criteria_view(&steps);
        self.seek(no, steps);
        self.emit(cx, EventKind::CriteriaChanged { conversation: no.id(self.id), criteria, by });
        self.start_step(cx, no);
        if waits {
            self.enter_lines(no);
        }
    }

    /// Starts a conversation's search again, with the first step.
    pub(crate) fn seek_anew(&mut self, no: ConvNo) {
        self.stop_step(no);
        if let Some(seeking) = &mut self.conv_mut(no).seeking {
            seeking.at = 0;
        }
    }

    /// Counts, or counts no more, what a conversation's steps require, and its own weight.
    pub(crate) fn count_classes(&mut self, no: ConvNo, counted: bool) {
        let Some(conversation) = self.conversations.get(&no) else { return };
        let weight = conversation.own_weight;
        let steps = conversation.seeking.iter().flat_map(|seeking| &seeking.steps);
        // With a weight of its own it has a class without requirements too: for when its steps are over.
        let required = steps.map(|step| &*step.required).chain([&[][..]]);
        let classes = &mut self.index.0.classes;
        for required in required {
            if counted { classes.count(required, weight) } else { classes.discount(required, weight) }
        }
    }

    /// A conversation starts to wait, or waits again, in its queues: the clock of its step runs from now on if it does
    /// not already. Steps that name agents of whom none is left are passed over. It stands in no line.
    pub(crate) fn start_step(&mut self, cx: &mut Cx<'_>, no: ConvNo) {
        let conversation = self.conv_mut(no);
        let Some(seeking) = &mut conversation.seeking else { return };
        seeking.joined = false;
        let stands = seeking.until.is_none();
        if conversation.place != PlaceKind::Queues {
            return;
        }
        // Also where its clock ran on: a transfer that failed may have given it another queue.
        self.widen(no);
        if stands {
            self.run_step(no, cx.now);
        }
        if self.nobody_named(no) {
            self.next_step(cx, no, cx.now);
        }
    }

    /// The clock of a conversation's step stands still, and will start again.
    pub(crate) fn stop_step(&mut self, no: ConvNo) {
        if let Some(seeking) = &mut self.conv_mut(no).seeking {
            seeking.until = None;
            self.retime(no);
        }
    }

    /// The active step has expired.
    pub(crate) fn step_over(&mut self, cx: &mut Cx<'_>, no: ConvNo) {
        let until = self.conv_mut(no).seeking.as_mut().and_then(|seeking| seeking.until.take());
        if cx.planted(PlantedBug::NeverRelaxed) {
            return;
        }
        let waits = self.conv(no).state == State::Waiting;
        if waits {
            self.leave_lines(no);
        }
        // From its deadline, not from now: after an outage all that would have expired does at once.
        self.next_step(cx, no, until.unwrap_or(cx.now));
        if waits {
            self.enter_lines(no);
        }
    }

    /// Goes on to the next step that an agent could meet; its clock runs from `since` on. The conversation stands in no
    /// line.
    fn next_step(&mut self, cx: &mut Cx<'_>, no: ConvNo, since: LogTime) {
        self.stop_step(no);
        loop {
            let Some(seeking) = &mut self.conv_mut(no).seeking else { return };
            seeking.at += 1;
            self.widen(no);
            if !self.nobody_named(no) {
                break;
            }
        }
        self.run_step(no, since);
        let conversation = self.conv(no);
        let (id, seeking) = (no.id(self.id), conversation.seeking.as_deref().expect("just changed"));
        let (at, until) = (seeking.at, seeking.until);
        let step = if at < seeking.steps.len() { u8::try_from(at + 1).unwrap_or(u8::MAX) } else { 0 };
        let queues = self.present_queues(&conversation.queues);
        let queues = queues.into_iter().map(|queue| queue.id(self.id)).collect();
        self.emit(cx, EventKind::Relaxed { conversation: id, step, until, queues });
    }

    fn run_step(&mut self, no: ConvNo, since: LogTime) {
        let conversation = self.conv_mut(no);
        let Some(lasts) = conversation.asked().and_then(|asked| asked.lasts) else { return };
        let until = since + lasts;
        if let Some(seeking) = &mut conversation.seeking {
            seeking.until = Some(until);
            self.retime(no);
        }
    }

    /// The queues of a conversation's active step are queues that it waits in, as far as there is room.
    fn widen(&mut self, no: ConvNo) {
        let conversation = self.conv(no);
        let Some(asked) = conversation.asked().filter(|asked| !asked.widen.is_empty()) else { return };
        let mut queues = self.present_queues(&conversation.queues);
        for queue in &asked.widen {
            let present = self.queues.get(queue.0).is_some();
            if present && queues.len() < QUEUES_PER_CONVERSATION_MAX && !queues.contains(queue) {
                queues.push(*queue);
            }
        }
        self.conv_mut(no).queues = queues.into();
    }

    /// Whether the active step is for agents that are all gone, or for the last one of a former conversation, and this
    /// one has had an agent of its own.
    fn nobody_named(&self, no: ConvNo) -> bool {
        let conversation = self.conv(no);
        let named = conversation.named();
        let served = conversation.last_agent.is_some() && named.contains(&AgentNo::LAST);
        !named.is_empty() && (served || named.iter().all(|agent| self.agents.get(agent.0).is_none()))
    }
}
