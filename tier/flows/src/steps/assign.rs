//! The Assign step, which routes the conversation to agents.

use super::Behaviour;
use crate::Fault;
use crate::check::settings::Check;
use crate::check::uses::{Kind, Uses};
use crate::exits::{ERROR, Exit, NOBODY, TIMEOUT};
use crate::facts::{Figures, QueueFigures};
use crate::format::{Step, choice, part};
use crate::limits::{TARGETS_MAX, WAIT_MAX_S};
use crate::run::machine::{Machine, StepResult, Transition, exit};
use crate::run::state::{Phase, after};
use crate::run::{Effect, Ending, Input, Request};

/// Bytes of a skill's name in the cluster.
const SKILL_MAX: usize = 64;

part! {
    /// Gives the conversation to agents.
    #[ts(rename = "AssignStep")]
    pub struct Assign {
        /// In order of preference; none: the fallback queue.
        queues: Vec<String>,
        /// Skills that the agent must have.
        skills: Vec<String>,
        /// One agent, in place of skills.
        agent: String,
        /// The time for which the skills or the agent are required; 0: no limit.
        insist_s: u32 = 60,
        /// Overrides the touchpoint's priority.
        priority: Option<u8>,
        /// How agents get it.
        accept: Accept,
        /// The time for which an offer rings.
        ring_s: u32 = 30,
        /// The wait before the exit `timeout`; 0: no limit.
        wait_s: u32,
    }
}

choice! {
    /// How agents get a conversation.
    #[ts(rename = "FlowAccept")]
    pub enum Accept {
        /// As the touchpoint says.
        Touchpoint,
        /// An offer that the agent accepts.
        Manual,
        /// An offer that the desk accepts.
        Automatic,
        /// The inbox. A chat has none, and is offered.
        Inbox,
    }
}

impl Behaviour for Assign {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        if self.wait_s > 0 {
            vec![Exit::optional(NOBODY), Exit::required(TIMEOUT), Exit::optional(ERROR)]
        } else {
            vec![Exit::optional(NOBODY), Exit::optional(ERROR)]
        }
    }

    fn waits_before(&self, exit: &str) -> bool {
        exit == TIMEOUT
    }

    fn check(&self, check: &mut Check) {
        check.count("queues", self.queues.len(), TARGETS_MAX);
        check.count("skills", self.skills.len(), TARGETS_MAX);
        check.distinct(self.queues.iter().cloned());
        check.distinct(self.skills.iter().cloned());
        self.queues.iter().for_each(|queue| check.text("queues", queue, usize::MAX));
        self.skills.iter().for_each(|skill| check.text("skills", skill, SKILL_MAX));
        check.unless(self.skills.is_empty() || self.agent.is_empty(), Fault::SkillsAndAgent);
        let is_for_all = self.skills.is_empty() && self.agent.is_empty();
        check.unless(is_for_all || self.accept != Accept::Inbox, Fault::InboxForAll);
        check.range("insist_s", self.insist_s, 0..=86_400);
        check.range("ring_s", self.ring_s, 1..=600);
        check.range("wait_s", self.wait_s, 0..=WAIT_MAX_S);
    }

    fn uses(&self) -> Uses<'_> {
        Uses::default()
            .naming(Kind::Queue, &self.queues)
            .naming(Kind::Skill, &self.skills)
            .naming(Kind::Agent, [&self.agent])
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        if machine.step()?.next(NOBODY).is_none() {
            return Ok(self.assign(machine));
        }
        let queues = self.queues(machine);
        machine.request(Request::Figures { queues, agent: self.agent.clone(), has_waits: false }, 0)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Figures(figures) if self.is_served(machine, &figures)? => Ok(self.assign(machine)),
            Input::Figures(_) => exit(NOBODY),
            Input::Taken | Input::Left => Ok(self.end_routed(machine, Ending::Assigned)),
            Input::Timeout if machine.run.phase == Phase::Queued => exit(TIMEOUT),
            other => machine.resume_default(&other),
        }
    }
}

impl Assign {
    pub(super) fn queues(&self, machine: &Machine<'_>) -> Vec<String> {
        if self.queues.is_empty() {
            vec![machine.program.main().fallback_queue.clone()]
        } else {
            self.queues.clone()
        }
    }

    /// Whether an agent can take the conversation. An inbox needs no available agent, but calls cannot use one.
    fn is_served(&self, machine: &Machine<'_>, figures: &Figures) -> Result<bool, String> {
        if !self.agent.is_empty() {
            return Ok(figures.is_agent_available);
        }
        let is_for_inbox = self.accept == Accept::Inbox && !machine.run.facts.is_call();
        let mut is_served = false;
        for name in self.queues(machine) {
            let QueueFigures { open, available, .. } = figures.queue(&name)?;
            is_served |= *open && (*available > 0 || is_for_inbox);
        }
        Ok(is_served)
    }

    fn assign(&self, machine: &mut Machine<'_>) -> Transition {
        machine.effects.push(Effect::Assign(Assign { queues: self.queues(machine), ..self.clone() }));
        machine.run.turn += 1;
        machine.run.phase = Phase::Queued;
        machine.run.due_at = (self.wait_s > 0).then(|| after(machine.now, self.wait_s));
        Transition::Stay
    }

    pub(super) fn end_routed(&self, machine: &mut Machine<'_>, ending: Ending) -> Transition {
        let mut destination = self.queues(machine).join(", ");
        let required = if self.agent.is_empty() { self.skills.join(", ") } else { self.agent.clone() };
        if !required.is_empty() {
            destination += &format!(" ({required})");
        }
        machine.end(ending, destination);
        Transition::Stay
    }
}
