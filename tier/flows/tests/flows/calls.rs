//! Flows on calls.

use crate::{flow, program, says};
use flows::check::{self, CHAT, Kind, LINK, Reference, SMS};
use flows::facts::{CALLER, Facts, Figures};
use flows::replay::{End, replay};
use flows::run::{self, Effect, Ending, Input, Outcome, Run, keeps_place};
use flows::test_cases::{self, Case, Line, TestRun};
use flows::{Fault, Program};
use serde_json::{Value, json};

const ROSA: &str = "+34600111222";

pub(crate) fn call(number: &str) -> Facts {
    let data = [(CALLER, number), ("menu", "2")].map(|(name, value)| (name.to_owned(), value.to_owned()));
    Facts { channel: "voice".to_owned(), data: data.into(), ..Facts::default() }
}

fn case(number: &str, inputs: &[Input]) -> Case {
    Case { facts: call(number), inputs: inputs.to_vec(), ..Case::default() }
}

/// A test run's path with its causes, and its end.
fn story(trial: &TestRun) -> String {
    let passages = trial.path.iter().map(|one| format!("{}>{}{}", one.place.step, one.exit, one.cause));
    let end = trial.outcome.iter().map(|end| format!("{} {}", end.ending.word(), end.destination));
    passages.chain(end).collect::<Vec<_>>().join(" | ")
}

/// A wait of a minute, and then a step.
fn wait_before(mut step: Value) -> Program {
    step["name"] = json!("instead");
    let wait = json!({ "name": "wait", "kind": "assign", "queues": ["Sales"], "skills": ["Dutch"], "wait_s": 60,
        "exits": { "timeout": "instead" } });
    program(&json!([wait, step]))
}

fn link() -> Value {
    json!({ "name": "link", "kind": "send_link", "sender": "SMS", "text": "About {data.menu}:", "leads_to": "WhatsApp" })
}

fn run_of(program: &Program, number: &str, inputs: &[Input]) -> (Run, Vec<Effect>) {
    let mut run = Run::new(call(number), 0);
    let inputs = run.opening_input().into_iter().chain(inputs.iter().cloned());
    let effects = inputs.flat_map(|input| run::step(program, &mut run, input, 0).unwrap()).collect();
    (run, effects)
}

#[test]
fn a_call_starts_at_once_gets_no_text_and_answers_no_question() {
    let steps = json!([
        { "name": "hello", "kind": "message", "text": "Hello", "exits": { "next": "ask" } },
        { "name": "ask", "kind": "question", "text": "Why?", "exits": { "error": "bot" } },
        { "name": "bot", "kind": "bot", "bot": "Ada", "exits": { "error": "bye" } },
        { "name": "bye", "kind": "close", "text": "Bye" },
    ]);
    let (run, effects) = run_of(&program(&steps), ROSA, &[]);
    assert_eq!(crate::path_of(&run), "hello>next ask>error bot>error bye>");
    assert_eq!(effects, [Effect::Close(String::new())]);

    let notes: Vec<String> = check::notes(&flow(&steps)).iter().map(ToString::to_string).collect();
    let expected = [
        "step 'hello': on a call, it is skipped",
        "step 'ask': on a call, it takes its exit 'error'",
        "step 'bot': on a call, it takes its exit 'error'",
        "step 'bye': on a call, it hangs up without its text",
    ];
    assert_eq!(notes, expected);
    assert!(!check::is_for_calls(&flow(&steps)) && check::is_for_calls(&flow(&json!([link()]))));
}

#[test]
fn a_link_needs_a_call_with_a_number() {
    let program = program(&json!([link()]));
    let trial = test_cases::run(&program, &case(ROSA, &[]));
    assert_eq!(story(&trial), "link> | link_sent WhatsApp");
    assert!(matches!(&trial.lines[..], [Line::Link(send)] if send.text == "About 2:"), "{:?}", trial.lines);

    for (case, cause) in [
        (case("", &[]), "the caller's number is withheld"),
        (case(ROSA, &[Input::Failure("opted out".to_owned())]), "opted out"),
        (Case { inputs: vec![says("Hi")], ..Case::default() }, "this step needs a call"),
    ] {
        assert_eq!(
            story(&test_cases::run(&program, &case)),
            format!("link>error{cause} | fallback Fallback")
        );
    }
}

#[test]
fn a_callback_is_booked_where_the_call_has_waited_unless_it_names_a_queue() {
    for (queue, next, expected) in [
        ("", None, "callback Sales (Dutch)"),
        ("Night", None, "callback Night"),
        ("", Some(Input::Taken), "assigned Sales (Dutch)"),
    ] {
        let program = wait_before(json!({ "kind": "callback", "queue": queue }));
        let inputs: Vec<Input> = [Input::Timeout].into_iter().chain(next).collect();
        let trial = test_cases::run(&program, &case(ROSA, &inputs));
        assert_eq!(story(&trial), format!("wait>timeout | instead> | {expected}"));
        assert_eq!(keeps_place(&program, &run_of(&program, ROSA, &[]).0), queue.is_empty());
        assert!(!keeps_place(&program, &run_of(&program, "", &[]).0));
    }
}

#[test]
fn a_domain_without_callbacks_says_where_to_enable_them() {
    let case = Case { figures: Figures { has_callbacks: false, ..Figures::default() }, ..case(ROSA, &[]) };
    let trial = test_cases::run(&program(&json!([{ "name": "back", "kind": "callback" }])), &case);
    let cause = "callbacks are disabled: enable them under Administration → Settings";
    assert_eq!(story(&trial), format!("back>error{cause} | fallback Fallback"));
}

#[test]
fn a_replay_tells_a_callback_from_a_link() {
    let (linking, booking) = (wait_before(link()), wait_before(json!({ "kind": "callback" })));
    let (run, _) = run_of(&linking, ROSA, &[Input::Timeout, Input::Done(String::new())]);
    assert_eq!(replay(&linking, &run.recording), End::Ended(run.outcome().unwrap().clone()));
    let booked = Outcome { ending: Ending::Callback, destination: "Sales (Dutch)".to_owned() };
    assert_eq!(replay(&booking, &run.recording), End::Ended(booked));
}

#[test]
fn a_link_is_checked_against_the_touchpoints() {
    let touchpoints = [("SMS", SMS), ("WhatsApp", LINK), ("Chat", CHAT)];
    let lookup = |one: &Reference| {
        let fits = |(name, service): &(&str, &str)| {
            one.name == *name && one.service.is_none_or(|own| own == *service)
        };
        usize::from(one.kind != Kind::Touchpoint || touchpoints.iter().any(fits))
    };
    let name = |name: &str| name.to_owned();
    for (sender, target, page, expected) in [
        ("SMS", "WhatsApp", "", None),
        ("SMS", "Chat", "https://shop.example/help?a=1", None),
        ("Chat", "WhatsApp", "", Some(Fault::NoSms { name: name("Chat") })),
        ("SMS", "Chat", "", Some(Fault::NoLink { name: name("Chat") })),
        ("SMS", "WhatsApp", "https://shop.example", Some(Fault::NoChat { name: name("WhatsApp") })),
        ("SMS", "Gone", "", Some(Fault::UnknownTouchpoint { name: name("Gone") })),
        ("SMS", "Chat", "shop.example", Some(Fault::BadPage)),
        ("SMS", "Chat", "https://shop.example/#help", Some(Fault::BadPage)),
        ("", "WhatsApp", "", Some(Fault::Missing { field: "sender" })),
    ] {
        let step = json!({ "name": "link", "kind": "send_link", "text": "T", "sender": sender, "leads_to": target, "page": page });
        let faults: Vec<Fault> =
            check::problems(&program(&json!([step])), &lookup).into_iter().map(|one| one.fault).collect();
        assert_eq!(faults, Vec::from_iter(expected), "{step}");
    }
}

#[test]
fn a_forwarded_call_takes_the_exit_of_its_result() {
    let exits = json!({ "busy": "end", "no_answer": "end", "refused": "end", "error": "end" });
    let forward = json!({ "name": "out", "kind": "forward", "number": "+34 600 999 888", "exits": exits });
    let program = program(&json!([forward, { "name": "end", "kind": "close" }]));
    for (has_audio, input, expected) in [
        (true, Some(Input::Done(String::new())), "out> | forwarded +34600999888"),
        (true, Some(Input::Busy), "out>busy | end> | closed "),
        (true, Some(Input::Timeout), "out>no_answer | end> | closed "),
        (true, Some(Input::Refused(": barred".to_owned())), "out>refused: barred | end> | closed "),
        (false, None, "out>errorthis step needs a call on a line that carries audio | end> | closed "),
    ] {
        let facts = Facts { has_audio, ..call(ROSA) };
        let case = Case { facts, inputs: input.into_iter().collect(), ..Case::default() };
        assert_eq!(story(&test_cases::run(&program, &case)), expected);
    }
}

#[test]
fn no_caller_chooses_the_number_to_which_a_call_is_forwarded() {
    for number in ["", "{data.menu}", "+34{vars.code}", "sip:a@example.com"] {
        let steps = json!([{ "name": "out", "kind": "forward", "number": number }]);
        let problems = check::problems(&Program::new(flow(&steps), [].into(), crate::ADDRESSES), &|_| 1);
        assert!(problems.iter().any(|problem| problem.fault == Fault::BadPhone), "{number}");
    }
}
