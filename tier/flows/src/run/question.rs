//! A question and its answers.

use super::machine::{Course, Machine, exit};
use super::state::{Doubt, Phase};
use super::{Input, Speech};
use crate::agent_request;
use crate::answer::confirmation::{Confirmation, agreement, without_refusal};
use crate::answer::{Language, Reader, Reading};
use crate::exits::{ANSWERED, INVALID, TIMEOUT};
use crate::facts::Value;
use crate::format::{Expected, Question};
use crate::limits::{FRAGMENTS_MAX, SUGGESTIONS_MAX};
use crate::reply::Choice;

impl Machine<'_> {
    /// Asks, after some answers that did not fit.
    pub(super) fn ask(&mut self, question: &Question, text: &str, tries: u32) -> Course {
        if tries == 0 {
            self.run.question_message = None;
        }
        self.run.doubt = None;
        self.say_question(question, text)?;
        self.wait(Phase::Asking { tries, fragments: Vec::new() }, question.timeout_s)
    }

    pub(super) fn say_question(&mut self, question: &Question, text: &str) -> Result<(), String> {
        let labels = if question.expects == Expected::Choice { &question.choices[..] } else { &[] };
        self.say_own(text, labels)?;
        // A choice reads its own numbers.
        if !labels.is_empty() {
            self.run.offered.clear();
        }
        Ok(())
    }

    pub(super) fn say_confirmation(&mut self, question: &Question, value: &Value) {
        let Confirmation { text, labels } = self.reader(question).confirmation(value);
        if self.run.facts.has_buttons() {
            let choices = labels.map(|label| Choice { label: label.to_owned(), payload: String::new() });
            self.say(Speech { text, ..Speech::default() }, choices.into());
            self.run.offered.clear();
        } else {
            // With numbered lines, "1" could mean yes or be a new answer.
            let text = format!("{text} ({})", labels.join("/"));
            self.say(Speech { text, ..Speech::default() }, Vec::new());
        }
    }

    /// An answer that fits is taken at once. A text, or one that does not fit, may go on in further messages.
    pub(super) fn answer(&mut self, question: &Question, input: &Input) -> Course {
        let Phase::Asking { tries, mut fragments } = self.run.phase.clone() else { return exit(TIMEOUT) };
        match input {
            Input::Says(_) => {
                if self.run.doubt.is_some()
                    && let Some(agrees) = agreement(&self.run.message)
                    && let Some(doubt) = self.run.doubt.take()
                {
                    return self.settle(question, doubt, agrees, tries);
                }
                fragments.push(self.run.message.clone());
                if question.expects != Expected::Text {
                    if let Reading::Sure(value) = self.read(question, &fragments) {
                        return self.accept(question, value);
                    }
                    if agent_request::is_wished(&self.run.message) {
                        return self.give_up(fragments);
                    }
                }
                if question.pause_s > 0 && fragments.len() < FRAGMENTS_MAX {
                    return self.wait(Phase::Asking { tries, fragments }, question.pause_s);
                }
            }
            Input::Pause => {}
            _ => return exit(TIMEOUT),
        }
        let mut suggestions = match self.read(question, &fragments) {
            Reading::Sure(value) => return self.accept(question, value),
            Reading::Unsure(suggestions) => suggestions,
        };
        // The last try gets its confirmation too, unless it has ignored one.
        let has_tries = tries + 1 < question.tries || self.run.doubt.is_none();
        suggestions.truncate(if has_tries && self.reader(question).can_confirm() {
            SUGGESTIONS_MAX
        } else {
            0
        });
        self.ask_again(question, suggestions, fragments, tries + 1)
    }

    /// Takes the yes or no to a confirmation. A no costs no further try.
    fn settle(&mut self, question: &Question, doubt: Doubt, agrees: bool, tries: u32) -> Course {
        // Later steps read the answer as `message`, not its confirmation.
        self.run.message = doubt.fragments.last().cloned().unwrap_or_default();
        if agrees {
            self.accept(question, doubt.value)
        } else {
            self.ask_again(question, doubt.alternatives, doubt.fragments, tries)
        }
    }

    /// Asks to confirm the first suggestion. Without one, repeats the question while tries are left.
    fn ask_again(
        &mut self,
        question: &Question,
        suggestions: Vec<Value>,
        fragments: Vec<String>,
        tries: u32,
    ) -> Course {
        let mut suggestions = suggestions.into_iter();
        match suggestions.next() {
            Some(value) => {
                self.say_confirmation(question, &value);
                self.run.doubt =
                    Some(Doubt { value, alternatives: suggestions.collect(), fragments, message: None });
                self.wait(Phase::Asking { tries, fragments: Vec::new() }, question.timeout_s)
            }
            None if tries >= question.tries => self.give_up(fragments),
            None if question.retry.trim().is_empty() => self.ask(question, &question.text, tries),
            None => self.ask(question, &question.retry, tries),
        }
    }

    /// The last words may be a question that a virtual agent can answer.
    fn give_up(&mut self, fragments: Vec<String>) -> Course {
        self.run.unheard = fragments;
        exit(INVALID)
    }

    fn reader<'a>(&'a self, question: &'a Question) -> Reader<'a> {
        let language = Language::of(question, self.program.main(), &self.run.facts.country);
        Reader::new(question, &self.run.facts, self.program.addresses, language)
    }

    /// Reads the messages of one try. The last one alone may be only a piece of the value, unless it is a choice.
    fn read(&self, question: &Question, fragments: &[String]) -> Reading {
        let reader = self.reader(question);
        let read = |text: &str| match self.run.doubt {
            // A customer who is used to numbered lines may mean yes or no by these.
            Some(_) if ["1", "2"].contains(&text.trim()) && question.expects != Expected::Number => {
                Reading::Unsure(reader.read(text).into_values())
            }
            Some(_) => reader.read(without_refusal(text)),
            None => reader.read(text),
        };
        let joint = if question.expects == Expected::Text { "\n" } else { " " };
        let whole = read(&fragments.join(joint));
        let [_, .., last] = fragments else { return whole };
        match read(last) {
            last @ Reading::Sure(_) if question.expects == Expected::Choice => last,
            last if whole == Reading::NOTHING => Reading::Unsure(last.into_values()),
            _ => whole,
        }
    }

    fn accept(&mut self, question: &Question, value: Value) -> Course {
        let label = value.to_string();
        let has_own_exit = question.expects == Expected::Choice && self.step()?.next(&label).is_some();
        self.run.offered.clear();
        self.set(&question.variable, value)?;
        exit(if has_own_exit { &label } else { ANSWERED })
    }
}
