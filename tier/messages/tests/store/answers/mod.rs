//! Typed answers to a flow's questions, with the real readers of addresses.
//!
//! The sets are model-written and model-labelled, without a look at the code. `expected` is null where the flow
//! should ask again. Some of their phone numbers may be in use: never contact them.

use flows::facts::Facts;
use flows::run::Input;
use flows::test_cases::{self, Case};
use flows::{Flow, Program};
use messages::self_service::flows::ADDRESSES;
use serde::Deserialize;
use serde_json::{Value, json};

#[derive(Debug, PartialEq)]
enum Outcome {
    Taken(String),
    Suggested(String),
    AskedAgain,
}

#[derive(Deserialize)]
struct Labelled {
    country: String,
    kind: String,
    question: String,
    #[serde(default)]
    choices: Vec<String>,
    typed: String,
    expected: Value,
}

fn file(name: &str) -> String {
    std::fs::read_to_string(format!("{}/tests/store/answers/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn answer(mut question: Value, channel: &str, country: &str, typed: &str) -> Outcome {
    for (field, value) in [("name", "ask"), ("kind", "question"), ("variable", "answer"), ("retry", "…")] {
        question[field] = json!(value);
    }
    let flow = Flow::read(&json!({ "start": "ask", "steps": [question] }).to_string()).unwrap();
    let program = Program::new(flow, [].into(), ADDRESSES);
    let facts = Facts {
        channel: channel.into(),
        country: country.into(),
        now: "2026-03-11T12:00:00Z".into(),
        ..Facts::default()
    };
    let play = |texts: &[&str]| {
        let inputs = texts.iter().map(|text| Input::Says((*text).to_owned())).collect();
        test_cases::run(&program, &Case { facts: facts.clone(), inputs, ..Case::default() })
    };
    let trial = play(&["Hi", typed]);
    match (trial.variables.get("answer"), trial.lines.last()) {
        (Some(value), _) => Outcome::Taken(value.to_string()),
        (None, Some(test_cases::Line::OutgoingMessage(speech))) if speech.text != "…" => {
            Outcome::Suggested(play(&["Hi", typed, "yes"]).variables["answer"].to_string())
        }
        _ => Outcome::AskedAgain,
    }
}

#[test]
fn an_answer_is_taken_whole_or_confirmed_or_asked_again() {
    let mut wrong = Vec::new();
    for block in file("examples.txt").split("\n\n").skip(1) {
        let (head, rows) = block.split_once('\n').unwrap();
        let [channel, country, question] = head.splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!("{head}")
        };
        for row in rows.lines() {
            let (typed, result) = row.split_once(" => ").unwrap();
            let expected = match result.strip_prefix("? ") {
                Some(value) => Outcome::Suggested(value.to_owned()),
                None if result == "-" => Outcome::AskedAgain,
                None => Outcome::Taken(result.to_owned()),
            };
            let found = answer(
                serde_json::from_str(question).unwrap(),
                channel,
                country,
                &typed.replace("\\n", "\n"),
            );
            wrong.extend((found != expected).then(|| format!("{row}: {found:?}")));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Asserts that no answer is misread, and that at least 70 % are taken at once.
fn check_set(name: &str) {
    let rows: Vec<Labelled> = file(name).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let (mut taken, mut confirmed, mut wrong) = (0, 0, Vec::new());
    for row in &rows {
        let question = json!({ "text": row.question, "expects": row.kind, "choices": row.choices });
        let expected = row
            .expected
            .as_str()
            .map(str::to_owned)
            .or_else(|| row.expected.as_f64().map(|number| number.to_string()));
        let outcome = answer(question, "chat", &row.country, &row.typed);
        let line = format!(
            "{} {:?} {:?}: {outcome:?}, labelled {}",
            row.question, row.choices, row.typed, row.expected
        );
        match outcome {
            Outcome::Taken(value) if Some(&value) == expected.as_ref() => taken += 1,
            Outcome::Taken(_) => wrong.push(line),
            outcome => {
                let Some(expected) = expected else { continue };
                confirmed += usize::from(outcome == Outcome::Suggested(expected));
                println!("{line}");
            }
        }
    }
    let (all, with_value) = (rows.len(), rows.iter().filter(|row| !row.expected.is_null()).count());
    println!(
        "{name}: {all} answers, {with_value} with a value; {taken} taken, {confirmed} confirmed, {} wrong",
        wrong.len()
    );
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(all >= 200, "{all} answers");
    assert!(taken * 100 >= all * 70, "{taken} of {all} are taken at once");
}

#[test]
fn of_the_first_set_none_is_misread_and_most_are_taken_at_once() {
    check_set("set-1.jsonl");
}

#[test]
fn of_the_second_set_none_is_misread_and_most_are_taken_at_once() {
    check_set("set-2.jsonl");
}

#[test]
fn of_the_third_set_none_is_misread_and_most_are_taken_at_once() {
    check_set("set-3.jsonl");
}

/// This set shaped the readers, as the first three did. Before it did, they took 151 of its 216 answers at once.
#[test]
fn of_the_fourth_set_none_is_misread_and_most_are_taken_at_once() {
    check_set("set-4.jsonl");
}

/// Before this set shaped the readers, they took 185 of its 240 answers at once and misread none.
#[test]
fn of_the_fifth_set_none_is_misread_and_most_are_taken_at_once() {
    check_set("set-5.jsonl");
}

/// This set did not shape the readers. Do not add words for it: it measures how they read unseen answers.
#[test]
fn of_the_sixth_set_none_is_misread_and_most_are_taken_at_once() {
    check_set("set-6.jsonl");
}
