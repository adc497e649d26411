//! The Question step, which asks, reads the answer, and confirms it or asks again if it is unclear.

use super::Behaviour;
use super::translation::or_main;
use crate::answer::confirmation::{Confirmation, agreement, without_refusal};
use crate::answer::{Language, Reader, Reading};
use crate::check::OnCall;
use crate::check::settings::{Check, PAUSE_S};
use crate::check::uses::Uses;
use crate::exits::{ANSWERED, ERROR, Exit, INVALID, TIMEOUT};
use crate::facts::Value;
use crate::format::{Step, TIMEOUT_S, choice, part};
use crate::limits::{CHOICES_MAX, FRAGMENTS_MAX, SUGGESTIONS_MAX, TEXT_MAX, WAIT_MAX_S};
use crate::reply::Choice;
use crate::run::machine::{Machine, StepResult, exit};
use crate::run::state::{PendingConfirmation, Phase};
use crate::run::{Input, OutgoingMessage, Run};
use crate::spoken::{Speaker, Utterance};
use crate::text_normalisation::plain;
use crate::{Fault, Program, agent_request};
use std::borrow::Cow;

const KEY_WAIT_S: u32 = 5;

part! {
    /// A question, and the wait for its answer.
    #[ts(rename = "QuestionStep")]
    pub struct Question {
        text: String,
        /// The kind of answer.
        expects: Expected,
        /// The labels of a choice.
        choices: Vec<String>,
        /// The least number.
        min: Option<f64>,
        /// The greatest number.
        max: Option<f64>,
        /// The dates that fit.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<Dates>", optional)]
        dates: Dates,
        /// The language in which a doubtful answer is confirmed.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<Confirm>", optional)]
        confirm: Confirm,
        /// The variable that takes the answer; optional.
        variable: String,
        /// The text after an answer that does not fit; empty: the question again.
        retry: String,
        /// Whether the question, when it is asked again, follows "Sorry, I did not understand that."
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<bool>", optional)]
        apologises: bool,
        /// The most attempts before the step takes the exit `invalid`.
        tries: u32 = 3,
        /// Inactivity before the exit `timeout`; 0: as the flow says.
        timeout_s: u32 = TIMEOUT_S,
        /// How long to wait for more messages before reading them as one.
        pause_s: u32 = 2,
        /// On a call, the prompt that is played instead of the text; optional.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        prompt: String,
        /// On a call, the keys of the choices, such as `1 2 0`; empty: from 1 on.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        keys: String,
        /// On a call, the exact number of digits; 0: any.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<u32>", optional)]
        digits: u32,
        /// On a call, the wait for each key.
        #[serde(skip_serializing_if = "is_usual_key_wait")]
        #[ts(as = "Option<u32>", optional)]
        key_wait_s: u32 = KEY_WAIT_S,
        /// Whether only look-ups may read the answer. It needs a line that carries audio.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<bool>", optional)]
        is_secret: bool,
    }
}

choice! {
    /// The kind of answer to a question.
    #[ts(rename = "FlowExpected")]
    pub enum Expected {
        /// Any text.
        Text,
        /// One of its choices.
        Choice,
        Number,
        /// A word with digits, such as an order's number. It stays a text.
        Code,
        /// An e-mail address.
        Email,
        /// A phone number.
        Phone,
        /// A date. Its value is a text such as `2027-03-31`.
        Date,
    }

    /// The dates that answer a question.
    #[ts(rename = "FlowDates")]
    pub enum Dates {
        Any,
        /// Today and later.
        Future,
        /// Today and earlier.
        Past,
    }

    /// The language of "Did you mean …?".
    #[ts(rename = "FlowConfirm")]
    pub enum Confirm {
        /// That of the question's text.
        Auto,
        /// English.
        En,
        /// Spanish.
        Es,
        /// German.
        De,
        /// French.
        Fr,
        /// Italian.
        It,
        /// Portuguese.
        Pt,
        /// None: the question is asked again instead.
        Never,
    }
}

impl Confirm {
    /// The setting for a language's code. Our own sentences do not exist in other languages.
    fn of_language(code: &str) -> Self {
        match code.to_lowercase().split(['-', '_']).next() {
            Some("en") => Self::En,
            Some("es") => Self::Es,
            Some("de") => Self::De,
            Some("fr") => Self::Fr,
            Some("it") => Self::It,
            Some("pt") => Self::Pt,
            _ => Self::Never,
        }
    }
}

/// The occasion on which a question is sent.
#[derive(Clone, Copy)]
pub(crate) enum Attempt {
    First,
    AfterInvalidAnswer,
}

impl Behaviour for Question {
    fn exits(&self, step: &Step) -> Vec<Exit<'_>> {
        let labels = self.labels();
        let is_covered = !labels.is_empty() && labels.iter().all(|label| step.next(label).is_some());
        let answered = Exit { name: ANSWERED, is_required: !is_covered };
        let choices = labels.iter().map(|label| Exit::optional(label));
        choices
            .chain([answered, Exit::required(INVALID), Exit::required(TIMEOUT), Exit::optional(ERROR)])
            .collect()
    }

    fn waits_before(&self, exit: &str) -> bool {
        exit != ERROR
    }

    fn silence_exit(&self) -> Option<&'static str> {
        Some(TIMEOUT)
    }

    fn check(&self, check: &mut Check) {
        check.text("text", &self.text, TEXT_MAX);
        check.length("retry", &self.retry, TEXT_MAX);
        check.range("tries", self.tries, 1..=10);
        check.range("timeout_s", self.timeout_s, 0..=WAIT_MAX_S);
        check.range("pause_s", self.pause_s, PAUSE_S);
        self.check_keys(check);
        check.unless(self.min.zip(self.max).is_none_or(|(min, max)| min <= max), Fault::EmptyRange);
        if self.expects == Expected::Choice {
            check.names("choices", self.choices.iter(), CHOICES_MAX);
            check.distinct(self.choices.iter().map(|label| plain(label)));
        }
    }

    fn uses(&self) -> Uses<'_> {
        Uses {
            texts: vec![&self.text, &self.retry],
            sets: vec![&self.variable],
            labels: self.labels(),
            language_sample: Some(&self.text),
            needs_time: self.expects == Expected::Date,
            needs_audio: self.is_secret || !self.prompt.is_empty(),
            sets_secret: self.is_secret,
            ..Uses::default()
        }
    }

    fn on_call(&self) -> Option<OnCall> {
        Some(OnCall::Fails)
    }

    fn utterances(&self, speaker: &Speaker<'_>) -> Result<Vec<Utterance>, OnCall> {
        self.spoken(speaker, true)
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        if machine.run.facts.is_spoken() {
            return self.ask_aloud(machine, 0, false);
        }
        machine.require_written_channel()?;
        if self.is_secret {
            return Err("a written answer cannot be kept secret".to_owned());
        }
        self.ask(machine, 0)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        if let Phase::Speaking { tries, .. } = machine.run.phase {
            return self.resume_aloud(machine, input, tries);
        }
        let Phase::Asking { tries, mut fragments } = machine.run.phase.clone() else { return exit(TIMEOUT) };
        match input {
            // A valid answer is accepted at once. Free text or an invalid answer may continue in more messages.
            Input::Says(_) => {
                if machine.run.doubt.is_some()
                    && let Some(agrees) = agreement(&machine.run.message)
                    && let Some(doubt) = machine.run.doubt.take()
                {
                    return self.resolve_confirmation(machine, doubt, agrees, tries);
                }
                fragments.push(machine.run.message.clone());
                if self.expects != Expected::Text {
                    if let Reading::Sure(value) = self.read(machine, &fragments) {
                        return self.accept(machine, value);
                    }
                    if agent_request::asks_for_agent(&machine.run.message) {
                        return give_up(machine, fragments);
                    }
                }
                if self.pause_s > 0 && fragments.len() < FRAGMENTS_MAX {
                    return machine.wait(Phase::Asking { tries, fragments }, self.pause_s);
                }
            }
            Input::Pause => {}
            _ => return exit(TIMEOUT),
        }
        let mut suggestions = match self.read(machine, &fragments) {
            Reading::Sure(value) => return self.accept(machine, value),
            Reading::Unsure(suggestions) => suggestions,
        };
        // The last try gets its confirmation too, unless it has ignored one.
        let has_tries = tries + 1 < self.tries || machine.run.doubt.is_none();
        let can_confirm = self.translated(machine.program, machine.run).reader(machine).can_confirm();
        suggestions.truncate(if has_tries && can_confirm { SUGGESTIONS_MAX } else { 0 });
        self.ask_again(machine, suggestions, fragments, tries + 1)
    }
}

impl Question {
    fn labels(&self) -> &[String] {
        if self.expects == Expected::Choice { &self.choices } else { &[] }
    }

    /// The question as the customer reads it. The run must be at its step.
    pub(crate) fn translated(&self, program: &Program, run: &Run) -> Cow<'_, Self> {
        let Some(step) = program.step(&run.place).filter(|step| !step.translations.is_empty()) else {
            return Cow::Borrowed(self);
        };
        let translation = step.translation(run.language());
        let keeps_confirm = self.confirm == Confirm::Never || translation.text.trim().is_empty();
        Cow::Owned(Self {
            text: or_main(&translation.text, &self.text).to_owned(),
            retry: or_main(&translation.retry, &self.retry).to_owned(),
            choices: translation.labels_for(&self.choices),
            confirm: if keeps_confirm { self.confirm } else { Confirm::of_language(run.language()) },
            ..self.clone()
        })
    }

    /// Sends the question and waits. `tries` counts the invalid answers so far.
    fn ask(&self, machine: &mut Machine<'_>, tries: u32) -> StepResult {
        if tries == 0 {
            machine.run.question_message = None;
        }
        machine.run.doubt = None;
        self.send_question(machine, if tries == 0 { Attempt::First } else { Attempt::AfterInvalidAnswer })?;
        machine.wait_for_customer(Phase::Asking { tries, fragments: Vec::new() }, self.timeout_s)
    }

    pub(crate) fn send_question(&self, machine: &mut Machine<'_>, attempt: Attempt) -> Result<(), String> {
        let shown = self.translated(machine.program, machine.run);
        let text = match attempt {
            Attempt::AfterInvalidAnswer if !shown.retry.trim().is_empty() => shown.retry.clone(),
            Attempt::AfterInvalidAnswer if shown.apologises && shown.confirm != Confirm::Never => {
                format!("{} {}", shown.reader(machine).apology(), shown.text)
            }
            _ => shown.text.clone(),
        };
        let labels = shown.labels();
        machine.send_text(&text, labels)?;
        // The reader of choices interprets numbers itself.
        if !labels.is_empty() {
            machine.run.offered.clear();
        }
        Ok(())
    }

    pub(crate) fn send_confirmation(&self, machine: &mut Machine<'_>, value: &Value) {
        let shown = self.translated(machine.program, machine.run);
        let value = corresponding(value.clone(), self.labels(), shown.labels());
        let Confirmation { text, labels } = shown.reader(machine).confirmation(&value);
        if machine.run.facts.has_buttons() {
            let choices = labels.map(|label| Choice { label: label.to_owned(), payload: String::new() });
            machine.send(OutgoingMessage { text, ..OutgoingMessage::default() }, choices.into());
            machine.run.offered.clear();
        } else {
            // With numbered lines, "1" could mean yes or be a new answer.
            let text = format!("{text} ({})", labels.join("/"));
            machine.send(OutgoingMessage { text, ..OutgoingMessage::default() }, Vec::new());
        }
    }

    /// Takes the yes or no to a confirmation. A no costs no further try.
    fn resolve_confirmation(
        &self,
        machine: &mut Machine<'_>,
        doubt: PendingConfirmation,
        agrees: bool,
        tries: u32,
    ) -> StepResult {
        // Later steps read the answer as `message`, not its confirmation.
        machine.run.message = doubt.fragments.last().cloned().unwrap_or_default();
        if agrees {
            self.accept(machine, doubt.value)
        } else {
            self.ask_again(machine, doubt.alternatives, doubt.fragments, tries)
        }
    }

    /// Asks to confirm the first suggestion. Without one, repeats the question while tries are left.
    fn ask_again(
        &self,
        machine: &mut Machine<'_>,
        suggestions: Vec<Value>,
        fragments: Vec<String>,
        tries: u32,
    ) -> StepResult {
        let mut suggestions = suggestions.into_iter();
        match suggestions.next() {
            Some(value) => {
                self.send_confirmation(machine, &value);
                machine.run.doubt = Some(PendingConfirmation {
                    value,
                    alternatives: suggestions.collect(),
                    fragments,
                    message: None,
                });
                machine.wait_for_customer(Phase::Asking { tries, fragments: Vec::new() }, self.timeout_s)
            }
            None if tries >= self.tries => give_up(machine, fragments),
            None => self.ask(machine, tries),
        }
    }

    fn reader<'a>(&'a self, machine: &'a Machine<'_>) -> Reader<'a> {
        let language = Language::of(self, machine.program.main(), &machine.run.facts.country);
        Reader::new(self, &machine.run.facts, machine.program.addresses, language)
    }

    /// Reads an answer in the customer's language. A choice comes back as its main label.
    fn read(&self, machine: &Machine<'_>, fragments: &[String]) -> Reading {
        let shown = self.translated(machine.program, machine.run);
        let reading = shown.read_as_shown(machine, fragments);
        if reading == Reading::NOTHING && shown.labels() != self.labels() {
            // The customer may answer in the main language all the same.
            return self.read_as_shown(machine, fragments);
        }
        reading.filter_map(|value| Some(corresponding(value, shown.labels(), self.labels())))
    }

    /// Reads the messages of one try. The last one alone may be only a piece of the value, unless it is a choice.
    fn read_as_shown(&self, machine: &Machine<'_>, fragments: &[String]) -> Reading {
        let reader = self.reader(machine);
        let read = |text: &str| match machine.run.doubt {
            // A customer who is used to numbered lines may mean yes or no by these.
            Some(_) if ["1", "2"].contains(&text.trim()) && self.expects != Expected::Number => {
                Reading::Unsure(reader.read(text).into_values())
            }
            Some(_) => reader.read(without_refusal(text)),
            None => reader.read(text),
        };
        let separator = if self.expects == Expected::Text { "\n" } else { " " };
        let whole = read(&fragments.join(separator));
        let [_, .., last] = fragments else { return whole };
        match read(last) {
            last @ Reading::Sure(_) if self.expects == Expected::Choice => last,
            last if whole == Reading::NOTHING => Reading::Unsure(last.into_values()),
            _ => whole,
        }
    }

    pub(crate) fn accept(&self, machine: &mut Machine<'_>, value: Value) -> StepResult {
        let label = value.to_string();
        let has_own_exit = self.expects == Expected::Choice && machine.step()?.next(&label).is_some();
        machine.run.offered.clear();
        machine.set(&self.variable, value)?;
        exit(if has_own_exit { &label } else { ANSWERED })
    }
}

/// The label that has the same position in another language. A value that is no label stays.
fn corresponding(value: Value, from: &[String], to: &[String]) -> Value {
    let label = value.to_string();
    from.iter().zip(to).find(|(own, _)| **own == label).map_or(value, |(_, other)| Value::Text(other.clone()))
}

/// Keeps the last messages, because they may be a question that a later bot can answer.
fn give_up(machine: &mut Machine<'_>, fragments: Vec<String>) -> StepResult {
    machine.run.unheard = fragments;
    exit(INVALID)
}

/// Leaves an unused setting out of a file, so that an older release can still read the flow.
fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

fn is_usual_key_wait(seconds: &u32) -> bool {
    *seconds == KEY_WAIT_S
}
