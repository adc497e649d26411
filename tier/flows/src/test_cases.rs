//! Runs a flow's test cases. The editor's test chat is a test case that gains one input at a time.

use crate::Program;
use crate::action::Action;
use crate::facts::{Facts, Fields, Figures, Value, Variables};
use crate::format::{SendLink, part};
use crate::limits::{CASE_INPUTS_MAX, CASES_MAX};
use crate::run::{
    self, ActionRequest, Awaited, Effect, Ending, Input, Outcome, OutgoingMessage, Passage, Place, Request,
    Run,
};
use crate::spoken::{Source, Utterance};
use crate::template::{Budget, Template, TooLong};
use crate::variable_name::Scope;
use serde::Serialize;
use std::collections::BTreeSet;

part! {
    /// A test of a flow. Pauses and the steps that wait pass by themselves, and a call starts without an input.
    #[ts(rename = "FlowCase")]
    pub struct Case {
        name: String,
        /// The conversation.
        facts: Facts,
        /// The queues.
        figures: Figures,
        /// The customer's messages, timeouts, responses, ends of actions and bots' answers, in their order.
        inputs: Vec<Input>,
        /// The result.
        expect: Expectation,
    }

    /// The result of a case. An empty part is not checked.
    #[ts(rename = "FlowExpectation")]
    pub struct Expectation {
        /// The step at which the run ends, or waits after the last input.
        step: String,
        /// How it ends.
        ending: Option<Ending>,
        /// Parts of the messages to the customer.
        says: Vec<String>,
        /// Values of variables.
        variables: Variables,
    }
}

/// A line of a test run's conversation.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "FlowLine")]
pub enum Line {
    /// An input of the case.
    Input(Input),
    /// A message to the customer.
    #[serde(rename = "speech")]
    OutgoingMessage(OutgoingMessage),
    /// An action that a real run would have, with the placeholders filled that a test run knows.
    Action(Box<Action>),
    /// An SMS that a real run would send.
    Link(SendLink),
    /// Audio that the caller hears.
    Spoken(Utterance),
}

/// A difference between a test run and its case. Pages translate it by its code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, thiserror::Error, ts_rs::TS)]
#[serde(tag = "code", rename_all = "snake_case")]
#[ts(rename = "FlowMismatch")]
#[expect(missing_docs, reason = "each has its sentence")]
pub enum Mismatch {
    #[error("the run ends at '{found}', not at '{expected}'")]
    Step { expected: String, found: String },
    #[error("the run's ending is '{found}', not '{expected}'")]
    Ending { expected: &'static str, found: &'static str },
    #[error("no message has '{expected}'")]
    Unsaid { expected: String },
    #[error("the variable '{name}' is '{found}', not '{expected}'")]
    Variable { name: String, expected: String, found: String },
    #[error("input {number} does not fit: the run is at '{found}' then")]
    Input { number: usize, found: String },
    #[error("the case expects nothing: give it a step to end at")]
    NothingExpected,
}

/// A case that has run.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
#[ts(rename = "FlowTrial")]
#[allow(missing_docs)]
pub struct TestRun {
    /// The conversation.
    pub lines: Vec<Line>,
    /// The steps passed.
    pub path: Vec<Passage>,
    /// The step that it ended at, or waits at.
    pub place: Place,
    /// The thing that it waits for.
    pub awaited: Option<Awaited>,
    /// Its end.
    pub outcome: Option<Outcome>,
    pub variables: Variables,
    /// The contact's properties.
    pub properties: Fields,
    /// Empty if the test case passed.
    pub mismatches: Vec<Mismatch>,
    /// The request that it waits for.
    #[serde(skip)]
    pub request: Option<Request>,
}

/// Runs a case.
#[must_use]
pub fn run(program: &Program, case: &Case) -> TestRun {
    let mut run = Run::new(case.facts.clone(), 0);
    let (mut lines, mut mismatches) = (Vec::new(), Vec::new());
    let effects = apply_implied_inputs(program, &mut run, case, case.inputs.first());
    lines.extend(lines_of(effects, &run));
    for (index, input) in case.inputs.iter().enumerate() {
        let effects =
            if index < CASE_INPUTS_MAX { run::step(program, &mut run, input.clone(), 0).ok() } else { None };
        let Some(mut effects) = effects else {
            mismatches.push(Mismatch::Input { number: index + 1, found: run.place.step.clone() });
            break;
        };
        lines.push(Line::Input(input.clone()));
        effects.extend(apply_implied_inputs(program, &mut run, case, case.inputs.get(index + 1)));
        lines.extend(lines_of(effects, &run));
    }
    mismatches.extend(compare(&case.expect, &run, &lines));
    TestRun {
        lines,
        mismatches,
        awaited: run.awaited(),
        outcome: run.outcome().cloned(),
        request: run.request().cloned(),
        path: run.path,
        place: run.place,
        variables: run.variables,
        properties: run.facts.contact.properties,
    }
}

/// Applies the inputs that a test case may leave out, such as pauses and queue statistics.
fn apply_implied_inputs(program: &Program, run: &mut Run, case: &Case, next: Option<&Input>) -> Vec<Effect> {
    let mut effects = Vec::new();
    while let Some(input) = run.opening_input().or_else(|| implied(run, case, next)) {
        effects.extend(run::step(program, run, input, 0).expect("the run waits for it"));
    }
    effects
}

fn lines_of(effects: Vec<Effect>, run: &Run) -> impl Iterator<Item = Line> {
    effects.into_iter().filter_map(|effect| match effect {
        Effect::Send(outgoing) => Some(Line::OutgoingMessage(outgoing)),
        Effect::Action(request) => Some(Line::Action(Box::new(filled(*request, run)))),
        Effect::SendLink(send) => Some(Line::Link(send)),
        Effect::Speak(utterance) => Some(Line::Spoken(utterance)),
        _ => None,
    })
}

fn filled(ActionRequest { mut action, variables, .. }: ActionRequest, run: &Run) -> Action {
    let scope = Scope { variables: &variables, ..run.scope() };
    // A test run keeps all its actions in memory, so it shows only the start of a very long one.
    let budget = &mut Budget::of_step();
    for (_, text) in action.texts_mut() {
        *text = Template::lenient(text).text(scope, budget).unwrap_or_else(TooLong::into_prefix);
    }
    action
}

fn implied(run: &Run, case: &Case, next: Option<&Input>) -> Option<Input> {
    if let Some(Request::Figures { queues, .. }) = run.request() {
        let mut figures = case.figures.clone();
        for name in queues {
            figures.queues.entry(name.clone()).or_default();
        }
        return Some(Input::Figures(figures));
    }
    let is_spelt_out = matches!(next, Some(Input::Failure(_) | Input::Taken | Input::Done(_)));
    match run.awaited()? {
        Awaited::Figures => Some(Input::Figures(case.figures.clone())),
        Awaited::Link | Awaited::Callback if !is_spelt_out => Some(Input::Done(String::new())),
        Awaited::Playback => Some(Input::Played),
        Awaited::Voicemail if !is_spelt_out => Some(Input::Done(String::new())),
        Awaited::Pause | Awaited::Time => Some(run.due_input()),
        Awaited::Agent if run.due_at.is_none() && !matches!(next, Some(Input::Failure(_) | Input::Taken)) => {
            Some(Input::Taken)
        }
        _ => None,
    }
}

fn compare(expected: &Expectation, run: &Run, lines: &[Line]) -> Vec<Mismatch> {
    let mut mismatches = Vec::new();
    if *expected == Expectation::default() {
        mismatches.push(Mismatch::NothingExpected);
    }
    if !expected.step.is_empty() && expected.step != run.place.step {
        mismatches.push(Mismatch::Step { expected: expected.step.clone(), found: run.place.step.clone() });
    }
    let ending = run.outcome().map(|outcome| outcome.ending);
    if let Some(expected) = expected.ending.filter(|expected| Some(*expected) != ending) {
        mismatches.push(Mismatch::Ending {
            expected: expected.word(),
            found: ending.map_or("waiting", Ending::word),
        });
    }
    let is_said = |part: &str| {
        lines.iter().any(|line| match line {
            Line::OutgoingMessage(OutgoingMessage { text, cards, .. }) => {
                let of_cards = cards.iter().flat_map(|card| [&card.title, &card.text, &card.link]);
                of_cards.chain([text]).any(|text| text.contains(part))
            }
            Line::Link(SendLink { text, .. }) => text.contains(part),
            Line::Spoken(Utterance { source: Source::Text(text) | Source::Prompt(text), .. }) => {
                text.contains(part)
            }
            Line::Input(_) | Line::Action(_) => false,
        })
    };
    let unsaid = expected.says.iter().filter(|part| !is_said(part));
    mismatches.extend(unsaid.map(|part| Mismatch::Unsaid { expected: part.clone() }));
    for (name, value) in
        expected.variables.iter().filter(|(name, value)| run.variables.get(*name) != Some(value))
    {
        let found = run.variables.get(name);
        // Quotes tell a text from the number that reads the same.
        let reads_alike = found.is_some_and(|found| found.to_string() == value.to_string());
        let shown = |value: &Value| {
            if reads_alike { serde_json::json!(value).to_string() } else { value.to_string() }
        };
        let (expected, found) = (shown(value), found.map(shown).unwrap_or_default());
        mismatches.push(Mismatch::Variable { name: name.clone(), expected, found });
    }
    mismatches
}

/// The results of all cases of a flow.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "FlowTests")]
pub struct Report {
    /// In their order.
    pub cases: Vec<CaseResult>,
    /// The connected exits that no case takes.
    pub untested: Vec<StepExit>,
}

/// The result of a case.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "FlowVerdict")]
pub struct CaseResult {
    /// The case.
    pub name: String,
    /// Empty if the test case passed.
    pub mismatches: Vec<Mismatch>,
}

/// An exit of a step.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, ts_rs::TS)]
#[ts(rename = "FlowExit")]
#[allow(missing_docs)]
pub struct StepExit {
    pub step: String,
    pub exit: String,
}

impl Report {
    /// Runs the cases of a program's main flow.
    #[must_use]
    pub fn of(program: &Program) -> Self {
        let mut report = Self::default();
        let mut taken = BTreeSet::new();
        for case in program.main().cases.iter().take(CASES_MAX) {
            let TestRun { path, mismatches, .. } = run(program, case);
            let own = path.into_iter().filter(|passage| passage.place.flow.is_empty());
            taken.extend(own.map(|passage| StepExit { step: passage.place.step, exit: passage.exit }));
            report.cases.push(CaseResult { name: case.name.clone(), mismatches });
        }
        for step in &program.main().steps {
            let exits = step.possible_exits().into_iter();
            let connected = exits.filter(|exit| program.main().next(step, exit.name).is_some());
            let named =
                connected.map(|exit| StepExit { step: step.name.clone(), exit: exit.name.to_owned() });
            report.untested.extend(named.filter(|exit| !taken.contains(exit)));
        }
        report
    }

    /// Each mismatch as a sentence.
    pub fn failures(&self) -> impl Iterator<Item = String> {
        self.cases
            .iter()
            .flat_map(|case| case.mismatches.iter().map(|one| format!("case '{}': {one}", case.name)))
    }
}
