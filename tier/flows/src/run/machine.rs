//! The state machine, which applies one input and then runs steps until the next wait.

use super::state::{Phase, after};
use super::{Awaited, Effect, Ending, Entry, Input, Outcome, OutgoingMessage, Passage, Request, Run};
use crate::Program;
use crate::exits::{DONE, ERROR};
use crate::expression::Expression;
use crate::facts::Value;
use crate::format::{Card, Flow, Step};
use crate::limits::{
    FRAGMENTS_MAX, REQUEST_MAX_S, RUN_MAX_S, RUN_STEPS_MAX, TEXT_MAX, UNANSWERED_MAX, VARIABLES_BYTES_MAX,
};
use crate::reply::Choice;
use crate::spoken::secrets;
use crate::steps::translation::{Translation, or_main};
use crate::template::{Budget, Template};
use crate::text_normalisation::cut;
use std::collections::BTreeSet;

/// An input that the run does not wait for. It changes nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UnexpectedInput;

/// What the run does next. An error makes it take the `error` exit, with the text as the cause.
pub(crate) type StepResult = Result<Transition, String>;

pub(crate) enum Transition {
    /// The run waits, or has ended.
    Stay,
    Exit(String),
    /// It takes an exit, and its path keeps the cause.
    ExitWithCause(String, String),
    /// It enters the step at its place.
    Enter,
    /// Its sub-flow has ended.
    Return,
}

pub(crate) fn exit(name: &str) -> StepResult {
    Ok(Transition::Exit(name.to_owned()))
}

/// A run during one input.
pub(crate) struct Machine<'a> {
    pub(crate) program: &'a Program,
    pub(crate) run: &'a mut Run,
    pub(crate) now: i64,
    pub(crate) effects: Vec<Effect>,
}

/// Gives an input to a run, and returns its effects. Afterwards the run has ended, or waits.
///
/// # Errors
/// When the run does not wait for such an input.
pub fn step(
    program: &Program,
    run: &mut Run,
    input: Input,
    now: i64,
) -> Result<Vec<Effect>, UnexpectedInput> {
    let awaited = run.awaited().filter(|awaited| fits(*awaited, &input)).ok_or(UnexpectedInput)?;
    let input = match input {
        Input::Says(text) => Input::Says(cut(&text, TEXT_MAX)),
        other => secrets::without_echoes(run, other),
    };
    run.recording.add(Entry { place: run.place.clone(), input: secrets::for_replay(run, &input) });
    let mut machine = Machine { program, run, now, effects: Vec::new() };
    let result = machine.take(awaited, input);
    machine.follow(result);
    Ok(machine.effects)
}

fn fits(awaited: Awaited, input: &Input) -> bool {
    let is_routed = matches!(awaited, Awaited::Agent | Awaited::Callback);
    match input {
        Input::Says(_) | Input::Facts(_) | Input::Left => true,
        Input::Interrupted(_) => !is_routed,
        Input::Pause => awaited == Awaited::Pause,
        Input::Keys(_) => awaited == Awaited::Keys,
        Input::Played => awaited == Awaited::Playback,
        Input::Timeout => !matches!(awaited, Awaited::Pause | Awaited::Playback | Awaited::Voicemail),
        Input::Figures(_) => awaited == Awaited::Figures,
        Input::Response(_) => awaited == Awaited::Response,
        Input::Bot(_) => awaited == Awaited::Bot,
        Input::Done(_) => {
            matches!(
                awaited,
                Awaited::Action | Awaited::Link | Awaited::Callback | Awaited::Voicemail | Awaited::Forward
            )
        }
        Input::Busy | Input::Refused(_) => awaited == Awaited::Forward,
        Input::Taken => is_routed,
        Input::Failure(_) => !matches!(awaited, Awaited::Customer | Awaited::Pause | Awaited::Time),
    }
}

impl<'a> Machine<'a> {
    pub(crate) fn step(&self) -> Result<&'a Step, String> {
        self.program.step(&self.run.place).ok_or_else(|| "this step does not exist".to_owned())
    }

    /// The main flow or the sub-flow that the run is in.
    pub(crate) fn flow(&self) -> &'a Flow {
        self.program.flow(&self.run.place.flow).unwrap_or(self.program.main())
    }

    /// The current step's texts in the customer's language.
    pub(crate) fn translation(&self) -> Result<&'a Translation, String> {
        Ok(self.step()?.translation(self.run.language()))
    }

    fn take(&mut self, awaited: Awaited, input: Input) -> StepResult {
        match input {
            Input::Facts(facts) => self.run.facts = *facts,
            Input::Interrupted(cause) => self.fall_back(cause),
            Input::Left if awaited != Awaited::Agent => self.end(Ending::Left, String::new()),
            // Each step decides whether it can do without its audio.
            Input::Failure(cause) if awaited != Awaited::Playback => return Err(cause),
            Input::Played => {
                self.run.caller_state.is_still_waiting = false;
                return self.resume(Input::Played);
            }
            input if self.run.phase == Phase::Opening => {
                if let Input::Says(text) = input {
                    self.receive_message(text);
                    self.keep_for_bot();
                }
                return self.start_flow("");
            }
            input => return self.resume(input),
        }
        Ok(Transition::Stay)
    }

    fn resume(&mut self, input: Input) -> StepResult {
        if let Input::Says(text) = &input {
            self.receive_message(text.clone());
        }
        self.step()?.kind.behaviour().resume(self, input)
    }

    /// Handles an input that a step has no use for. A message is kept for a later bot, and a timeout is an error.
    pub(crate) fn resume_default(&mut self, input: &Input) -> StepResult {
        match input {
            Input::Says(_) => {
                self.keep_for_bot();
                Ok(Transition::Stay)
            }
            _ => Err("no result came in time".to_owned()),
        }
    }

    /// Notes a message. One that presses a button, or gives its number, becomes the button's main label.
    fn receive_message(&mut self, text: String) {
        let labels: Vec<&str> = self.run.offered.iter().map(|choice| choice.label.as_str()).collect();
        let mut pressed = crate::answer::chosen(&labels, &text, &self.run.facts)
            .map(|index| self.run.offered[index].clone());
        if let Some(choice) = &mut pressed {
            if let Some(main) = self.run.main_labels.remove(&choice.label) {
                choice.label = main;
            }
            self.run.offered.clear();
        }
        let Choice { label, payload } = pressed.unwrap_or(Choice { label: text, payload: String::new() });
        (self.run.message, self.run.payload, self.run.unanswered) = (label, payload, 0);
    }

    pub(crate) fn keep_for_bot(&mut self) {
        if self.run.unheard.len() == FRAGMENTS_MAX {
            self.run.unheard.remove(0);
        }
        self.run.unheard.push(self.run.message.clone());
    }

    /// Goes to the first step of the main flow, or of a sub-flow.
    pub(crate) fn start_flow(&mut self, name: &str) -> StepResult {
        let flow = self.program.flow(name).ok_or("the sub-flow does not exist")?;
        for (variable, value) in &flow.variables {
            self.run.variables.entry(variable.clone()).or_insert_with(|| value.clone());
        }
        let caller = std::mem::replace(
            &mut self.run.place,
            super::Place { flow: name.to_owned(), step: flow.start.clone() },
        );
        self.run.callers.extend((!name.is_empty()).then_some(caller));
        Ok(Transition::Enter)
    }

    fn follow(&mut self, mut result: StepResult) {
        loop {
            result = match result {
                Ok(Transition::Stay) => return,
                Ok(Transition::Enter) => match self.exceeded_limit() {
                    Some(cause) => return self.fall_back(cause),
                    None => self.step().and_then(|step| step.kind.behaviour().enter(self)),
                },
                Ok(Transition::Exit(exit)) => Ok(Transition::ExitWithCause(exit, String::new())),
                Ok(Transition::ExitWithCause(exit, cause)) => match self.leave(&exit, cause) {
                    true => Ok(Transition::Enter),
                    false => return self.finish_in_fallback(),
                },
                Ok(Transition::Return) => {
                    self.record_visit("", String::new());
                    let Some(caller) = self.run.callers.pop() else { return self.finish_in_fallback() };
                    self.run.place = caller;
                    exit(DONE)
                }
                Err(cause) if self.leave(ERROR, cause.clone()) => Ok(Transition::Enter),
                Err(cause) => {
                    let Some(caller) = self.run.callers.pop() else { return self.finish_in_fallback() };
                    self.run.place = caller;
                    Err(cause)
                }
            }
        }
    }

    fn exceeded_limit(&self) -> Option<String> {
        if self.run.path.len() + self.run.callers.len() >= RUN_STEPS_MAX {
            Some(format!("the run has passed {RUN_STEPS_MAX} steps"))
        } else if self.run.unanswered >= UNANSWERED_MAX {
            Some(format!("the customer has got {UNANSWERED_MAX} messages without answering"))
        } else {
            (self.now >= after(self.run.began_at, RUN_MAX_S)).then(|| "the run has lasted 30 days".to_owned())
        }
    }

    /// Takes an exit. False if it has no next step.
    fn leave(&mut self, exit: &str, cause: String) -> bool {
        self.record_visit(exit, cause);
        let Some(next) = self.step().ok().and_then(|step| self.flow().next(step, exit)) else { return false };
        next.clone_into(&mut self.run.place.step);
        true
    }

    fn record_visit(&mut self, exit: &str, cause: String) {
        self.run.doubt = None;
        let place = self.run.place.clone();
        self.run.path.push(Passage { place, exit: exit.to_owned(), cause, at: self.now });
    }

    pub(crate) fn fall_back(&mut self, cause: String) {
        self.record_visit("", cause);
        self.finish_in_fallback();
    }

    fn finish_in_fallback(&mut self) {
        self.effects.push(Effect::Fallback);
        self.finish(Ending::Fallback, self.program.main().fallback_queue.clone());
    }

    /// Ends the run at its step.
    pub(crate) fn end(&mut self, ending: Ending, destination: String) {
        self.record_visit("", String::new());
        self.finish(ending, destination);
    }

    fn finish(&mut self, ending: Ending, destination: String) {
        self.run.phase = Phase::Ended(Outcome { ending, destination });
        self.run.due_at = None;
        self.run.caller_state.secrets.clear();
    }

    pub(crate) fn wait(&mut self, phase: Phase, seconds: u32) -> StepResult {
        self.run.phase = phase;
        self.run.due_at = Some(after(self.now, seconds));
        Ok(Transition::Stay)
    }

    /// Waits for the customer as long as the step says, or else its flow.
    pub(crate) fn wait_for_customer(&mut self, phase: Phase, own_timeout_s: u32) -> StepResult {
        let seconds = if own_timeout_s == 0 { self.flow().timeout_s } else { own_timeout_s };
        self.wait(phase, seconds)
    }

    /// `turns` counts a bot's answers so far.
    pub(crate) fn request(&mut self, request: Request, turns: u32) -> StepResult {
        self.run.turn += 1;
        self.effects.push(Effect::Request);
        self.wait(Phase::Requesting { request, turns }, REQUEST_MAX_S)
    }

    /// The request for the queue statistics that some expressions read, if they read any.
    pub(crate) fn figures_request(&self, sources: &[&str]) -> Result<Option<Request>, String> {
        let mut queues = BTreeSet::new();
        for source in sources {
            queues.extend(self.expression(source)?.queues.iter().cloned());
        }
        if queues.is_empty() {
            return Ok(None);
        }
        let has_waits = sources.iter().any(|source| source.contains("wait_s"));
        Ok(Some(Request::Figures { queues: queues.into_iter().collect(), agent: String::new(), has_waits }))
    }

    pub(crate) fn expression(&self, source: &str) -> Result<&'a Expression, String> {
        self.program.expression(source).map_err(|fault| fault.to_string())
    }

    pub(crate) fn caller(&self) -> Result<&str, String> {
        if !self.run.facts.is_call() {
            return Err("this step needs a call".to_owned());
        }
        self.run.facts.caller().ok_or_else(|| "the caller's number is withheld".to_owned())
    }

    pub(crate) fn require_written_channel(&self) -> Result<(), String> {
        if self.run.facts.is_spoken() {
            return Err("a caller cannot answer here: use a question with keys".to_owned());
        }
        if self.run.facts.is_call() {
            return Err("a caller cannot answer here: ask in the PBX's menu".to_owned());
        }
        Ok(())
    }

    pub(crate) fn fill(&self, template: &str) -> Result<String, String> {
        self.fill_within(template, &mut Budget::of_step())
    }

    pub(crate) fn fill_within(&self, template: &str, budget: &mut Budget) -> Result<String, String> {
        Ok(cut(read_template(template)?.text(self.run.scope(), budget)?.trim(), TEXT_MAX))
    }

    /// Fills in the current step's text in the customer's language.
    pub(crate) fn fill_translated(&self, main: &str) -> Result<String, String> {
        self.fill(or_main(&self.translation()?.text, main))
    }

    /// Sends a message, unless it is empty or this is a call. Channels show only their last message's buttons, so a text
    /// without choices takes over those of the text right before it.
    pub(crate) fn send(&mut self, outgoing: OutgoingMessage, mut choices: Vec<Choice>) {
        if outgoing.text.is_empty() || self.run.facts.is_call() {
            return;
        }
        if choices.is_empty()
            && let Some(Effect::Send(previous)) = self.effects.last_mut()
            && !std::mem::take(&mut previous.choices).is_empty()
        {
            choices = std::mem::take(&mut self.run.offered);
        } else {
            self.run.main_labels.clear();
        }
        let labels = choices.iter().map(|choice| choice.label.clone()).collect();
        self.effects.push(Effect::Send(OutgoingMessage { choices: labels, ..outgoing }));
        self.run.offered = choices;
        self.run.unanswered += 1;
    }

    /// Fills in and sends one of the flow's own texts.
    pub(crate) fn send_text(&mut self, template: &str, labels: &[String]) -> Result<(), String> {
        let choices = labels.iter().map(|label| Choice { label: label.clone(), payload: String::new() });
        self.send(
            OutgoingMessage { text: self.fill(template)?, ..OutgoingMessage::default() },
            choices.collect(),
        );
        Ok(())
    }

    /// Sends the current step's text and buttons in the customer's language.
    pub(crate) fn send_translated(&mut self, main: &str, main_labels: &[String]) -> Result<(), String> {
        let translation = self.translation()?;
        let labels = translation.labels_for(main_labels);
        self.send_text(or_main(&translation.text, main), &labels)?;
        let pairs = labels.into_iter().zip(main_labels.iter().cloned());
        self.run.main_labels.extend(pairs.filter(|(label, main)| label != main));
        Ok(())
    }

    /// Sends filled cards, unless there are none or this is a call.
    pub(crate) fn send_cards(&mut self, cards: Vec<Card>) {
        if !cards.is_empty() && !self.run.facts.is_call() {
            self.run.unanswered += 1;
            self.effects.push(Effect::Send(OutgoingMessage { cards, ..OutgoingMessage::default() }));
        }
    }

    /// Sets a variable, unless its name is empty.
    pub(crate) fn set(&mut self, name: &str, value: Value) -> Result<(), String> {
        let value = match value {
            Value::Text(text) => Value::Text(cut(&text, TEXT_MAX)),
            other => other,
        };
        let others = self
            .run
            .variables
            .iter()
            .filter(|(other, _)| *other != name)
            .map(|(name, value)| (name.as_str(), value));
        let bytes: usize =
            others.chain([(name, &value)]).map(|(name, value)| name.len() + value.to_string().len()).sum();
        if name.is_empty() {
            return Ok(());
        }
        if bytes > VARIABLES_BYTES_MAX {
            return Err(format!("the variables would have more than {} KiB", VARIABLES_BYTES_MAX >> 10));
        }
        self.run.caller_state.secrets.remove(name);
        self.run.variables.insert(name.to_owned(), value);
        Ok(())
    }
}

pub(crate) fn read_template(text: &str) -> Result<Template<'_>, String> {
    Template::read(text).map_err(|fault| fault.to_string())
}
