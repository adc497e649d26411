//! A customer's answers to a flow's question.
//!
//! NULs separate the question and the messages. Tabs separate the question's fields: the kind of answer, the channel, the
//! country, the language, the allowed dates, the text, and the labels of the choices.

#![no_main]

#[allow(dead_code)]
#[path = "../../../../tier/messages/src/customers/address/email.rs"]
mod email;

/// Stands in for the module of `messages` that `email` imports.
mod base {
    pub use store::validation as limits;
}

use flows::answer::{Addresses, Phone};
use flows::facts::{Facts, Value};
use flows::format::{Expected, Question, StepKind};
use flows::limits::{CHOICES_MAX, NAME_MAX};
use flows::run::{self, Input, Run};
use flows::{Flow, Program};
use serde::de::DeserializeOwned;
use serde_json::json;
use std::sync::LazyLock;

const MESSAGES_MAX: usize = 3;
/// The tier asks libphonenumber, which is not ours to fuzz.
const ADDRESSES: Addresses = Addresses {
    email: email::normal,
    phone: |typed, _| {
        let digits: String = typed.chars().filter(char::is_ascii_digit).collect();
        let is_valid = digits.len() > 8;
        (7..=15).contains(&digits.len()).then(|| Phone { normal: format!("+{digits}"), is_valid })
    },
};

static FLOW: LazyLock<Flow> = LazyLock::new(|| {
    let question =
        json!({ "name": "ask", "kind": "question", "exits": { "answered": "end", "invalid": "end" } });
    let steps = json!([question, { "name": "end", "kind": "close" }]);
    Flow::read(&json!({ "start": "ask", "steps": steps }).to_string()).expect("it is a flow")
});

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let input = String::from_utf8_lossy(bytes);
    let Some((fields, messages)) = input.split_once('\0') else { return };
    let Some((question, facts)) = read_question(fields) else { return };
    let mut flow = FLOW.clone();
    flow.steps[0].kind = StepKind::Question(question.clone());
    let program = Program::new(flow, [].into(), ADDRESSES);
    let mut run = Run::new(facts, 0);
    for message in ["Hi"].into_iter().chain(messages.split('\0').take(MESSAGES_MAX)) {
        let _ = run::step(&program, &mut run, Input::Says(message.to_owned()), 0);
    }
    if let Some(answer) = run.variables.get("answer") {
        assert_fits(&question, answer);
    }
});

fn read_question(fields: &str) -> Option<(Question, Facts)> {
    let fields: Vec<&str> = fields.split('\t').collect();
    let [expects, channel, country, language, dates, text, labels @ ..] = &fields[..] else { return None };
    let labels = labels.iter().filter(|label| !label.trim().is_empty() && label.len() <= NAME_MAX);
    let question = Question {
        expects: word(expects),
        confirm: word(language),
        dates: word(dates),
        text: (*text).to_owned(),
        // Without braces a label has no placeholders, and so is its own value.
        choices: labels.take(CHOICES_MAX).map(|label| label.trim().replace('{', "(")).collect(),
        variable: "answer".to_owned(),
        pause_s: 0,
        ..Question::default()
    };
    let facts = Facts {
        channel: (*channel).to_owned(),
        country: (*country).to_owned(),
        now: "2026-03-11T23:00:00Z".to_owned(),
        ..Facts::default()
    };
    Some((question, facts))
}

fn word<T: DeserializeOwned + Default>(text: &str) -> T {
    serde_json::from_value(text.into()).unwrap_or_default()
}

fn assert_fits(question: &Question, answer: &Value) {
    let fits = match (question.expects, answer) {
        (Expected::Choice, Value::Text(label)) => question.choices.contains(label),
        (Expected::Number, Value::Whole(_)) => true,
        (Expected::Number, Value::Fraction(number)) => number.is_finite(),
        (Expected::Date, Value::Text(date)) => date.len() == "2027-03-31".len(),
        (Expected::Email, Value::Text(address)) => address.contains('@'),
        (Expected::Text | Expected::Code | Expected::Phone, Value::Text(text)) => !text.is_empty(),
        _ => false,
    };
    assert!(fits, "{answer:?} does not answer {question:?}");
}
