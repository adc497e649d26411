//! The beginning of each kind of step.

use super::machine::{Course, Machine, Move, exit, read_template};
use super::state::{Phase, after};
use super::{Effect, Ending, Request};
use crate::exits::{CLOSED, NEXT, NOBODY, OPEN, OTHERWISE};
use crate::expression::Expression;
use crate::facts::{Figures, QueueFigures, Value};
use crate::format::{Accept, Action, Assign, Condition, Set, Split, Step, Target};
use crate::plain::cut;
use crate::template::Budget;
use std::collections::BTreeSet;
use twox_hash::XxHash3_64;

/// Characters of a contact's property.
const PROPERTY_MAX: usize = 2_000;

impl<'a> Machine<'a> {
    /// Enters the step at the run's place. One that needs figures asks for them, and is entered again with them.
    pub(super) fn enter(&mut self, figures: Option<&Figures>) -> Course {
        let step = self.step()?;
        if figures.is_none()
            && let Some(request) = self.figures_for(step)?
        {
            return self.request(request, 0);
        }
        let none = Figures::default();
        let figures = figures.unwrap_or(&none);
        match &step.action {
            Action::Message(message) => {
                self.say_own(&message.text, &message.buttons).and_then(|()| exit(NEXT))
            }
            Action::Question(_) | Action::Bot(_) if self.run.facts.is_call() => {
                Err("a caller cannot answer here: ask in the exchange's menu".to_owned())
            }
            Action::Question(question) => self.ask(question, &question.text, 0),
            Action::Condition(condition) => self.branch(condition, figures),
            Action::Split(split) => self.split(split),
            Action::Hours(hours) => exit(if queue(figures, &hours.queue)?.open { OPEN } else { CLOSED }),
            Action::Set(set) => self.set_field(set, figures),
            Action::LookUp(look_up) => self.look_up(look_up),
            Action::Act(act) => self.act(act),
            Action::Wait(wait) => self.wait(Phase::Sleeping, wait.wait_s),
            Action::Bot(bot) => self.meet(bot),
            Action::SubFlow(sub_flow) if sub_flow.flow.is_empty() => Err("the step names no flow".to_owned()),
            Action::SubFlow(sub_flow) => self.begin(&sub_flow.flow),
            Action::Return(_) => Ok(Move::Return),
            Action::Assign(assign) if step.next(NOBODY).is_some() && !self.is_served(assign, figures)? => {
                exit(NOBODY)
            }
            Action::Assign(assign) => Ok(self.assign(assign)),
            Action::SendLink(send) => self.send_link(send),
            Action::Callback(callback) => self.book(callback, figures),
            Action::Close(close) => {
                self.say_own(&close.text, &[])?;
                self.effects.push(Effect::Close(close.disposition.clone()));
                self.end(Ending::Closed, close.disposition.clone());
                Ok(Move::Stay)
            }
        }
    }

    fn figures_for(&self, step: &Step) -> Result<Option<Request>, String> {
        let of = |queues: Vec<String>, agent: &str, has_waits| Request::Figures {
            queues,
            agent: agent.to_owned(),
            has_waits,
        };
        Ok(match &step.action {
            Action::Hours(hours) => Some(of(vec![hours.queue.clone()], "", false)),
            Action::Callback(_) => self.caller().map(|_| Some(Request::Callbacks))?,
            Action::Assign(assign) => {
                step.next(NOBODY).map(|_| of(self.queues(assign), &assign.agent, false))
            }
            _ => {
                let sources = crate::check::uses::Uses::of(step).expressions;
                let mut queues = BTreeSet::new();
                for source in &sources {
                    queues.extend(self.expression(source)?.queues.iter().cloned());
                }
                let has_waits = sources.iter().any(|source| source.contains("wait_s"));
                (!queues.is_empty()).then(|| of(queues.into_iter().collect(), "", has_waits))
            }
        })
    }

    fn expression(&self, source: &str) -> Result<&'a Expression, String> {
        self.program.expression(source).map_err(|fault| fault.to_string())
    }

    fn branch(&self, condition: &Condition, figures: &Figures) -> Course {
        for branch in &condition.branches {
            match self.expression(&branch.when)?.value(self.run.scope(), figures) {
                Ok(Value::Bool(true)) => return exit(&branch.name),
                Ok(Value::Bool(false)) => {}
                Ok(_) => return Err(format!("{}: its value is neither true nor false", branch.name)),
                Err(cause) => return Err(format!("{}: {cause}", branch.name)),
            }
        }
        exit(OTHERWISE)
    }

    /// The draw depends on the step and its passages alone, so a replay against a changed flow repeats it.
    fn split(&self, split: &Split) -> Course {
        let place = &self.run.place;
        if let Some(share) = self.run.facts.splits.get(&place.step) {
            return exit(share);
        }
        let passages = self.run.path.iter().filter(|passage| passage.place == *place).count();
        let draw = format!("{} {} {passages}", place.flow, place.step);
        let mut point = XxHash3_64::oneshot_with_seed(self.run.facts.seed.into(), draw.as_bytes()) % 100;
        for share in &split.shares {
            match point.checked_sub(share.percent.into()) {
                Some(rest) => point = rest,
                None => return exit(&share.name),
            }
        }
        Err("the shares are less than 100 per cent".to_owned())
    }

    fn set_field(&mut self, set: &Set, figures: &Figures) -> Course {
        let value = match set.is_expression {
            true => self.expression(&set.value)?.value(self.run.scope(), figures)?,
            false => read_template(&set.value)?.value(self.run.scope(), &mut Budget::of_step())?,
        };
        if set.target == Target::Variable {
            return self.set(&set.field, value).and_then(|()| exit(NEXT));
        }
        let value = cut(&value.to_string(), PROPERTY_MAX);
        let properties = &mut self.run.facts.contact.properties;
        properties.insert(set.field.clone(), value.clone());
        properties.retain(|_, value| !value.is_empty());
        self.effects.push(Effect::Property { name: set.field.clone(), value });
        exit(NEXT)
    }

    pub(super) fn queues(&self, assign: &Assign) -> Vec<String> {
        if assign.queues.is_empty() {
            vec![self.program.main().fallback_queue.clone()]
        } else {
            assign.queues.clone()
        }
    }

    /// An inbox needs no available agent. A call has none.
    fn is_served(&self, assign: &Assign, figures: &Figures) -> Result<bool, String> {
        if !assign.agent.is_empty() {
            return Ok(figures.is_agent_available);
        }
        let is_for_inbox = assign.accept == Accept::Inbox && !self.run.facts.is_call();
        let mut is_served = false;
        for name in self.queues(assign) {
            let QueueFigures { open, available, .. } = queue(figures, &name)?;
            is_served |= *open && (*available > 0 || is_for_inbox);
        }
        Ok(is_served)
    }

    fn assign(&mut self, assign: &Assign) -> Move {
        self.effects.push(Effect::Assign(Assign { queues: self.queues(assign), ..assign.clone() }));
        self.run.turn += 1;
        self.run.phase = Phase::Queued;
        self.run.due_at = (assign.wait_s > 0).then(|| after(self.now, assign.wait_s));
        Move::Stay
    }

    pub(super) fn end_routed(&mut self, ending: Ending, assign: &Assign) -> Move {
        let mut destination = self.queues(assign).join(", ");
        let required = if assign.agent.is_empty() { assign.skills.join(", ") } else { assign.agent.clone() };
        if !required.is_empty() {
            destination += &format!(" ({required})");
        }
        self.end(ending, destination);
        Move::Stay
    }
}

fn queue<'a>(figures: &'a Figures, name: &str) -> Result<&'a QueueFigures, String> {
    figures.queues.get(name).ok_or_else(|| format!("the queue '{name}' does not exist"))
}
