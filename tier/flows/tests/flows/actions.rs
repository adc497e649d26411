//! The step with an action.

use crate::{path_of, play, program, says};
use flows::Program;
use flows::facts::{Facts, Value};
use flows::limits::RUN_ACTIONS_MAX;
use flows::replay::{End, replay};
use flows::run::{self, Effect, Ending, Input, Run};
use flows::test_cases::{self, Case, Line};
use serde_json::json;

fn ticket(wait_s: u32) -> Program {
    let action = json!({ "kind": "ticket", "connection": "Z", "subject": "{vars.n}: {message} {link}" });
    let exits = json!({ "next": "later", "error": "sorry" });
    program(&json!([
        { "name": "first", "kind": "set", "field": "n", "value": "1", "exits": { "next": "ticket" } },
        { "name": "ticket", "kind": "action", "action": action, "variable": "id", "wait_s": wait_s, "exits": exits },
        { "name": "later", "kind": "set", "field": "n", "value": "2", "exits": { "next": "tell" } },
        { "name": "tell", "kind": "close", "text": "Number {vars.id}" },
        { "name": "sorry", "kind": "close", "text": "Sorry" },
    ]))
}

#[test]
fn a_run_waits_for_its_action_until_it_ends_or_times_out() {
    for (end, expected) in [
        (Input::Done("7".to_owned()), "Number 7"),
        (Input::Failure("down".to_owned()), "Sorry"),
        (Input::Timeout, "Sorry"),
    ] {
        assert_eq!(play(&ticket(30), [says("Hi"), says("Hello?"), end]).1, [expected]);
    }
}

#[test]
fn an_action_without_a_wait_has_the_variables_of_its_moment() {
    let mut run = Run::new(Facts::default(), 0);
    let effects = run::step(&ticket(0), &mut run, says("Hi"), 0).unwrap();
    let Effect::Action(request) = &effects[0] else { panic!("{effects:?}") };
    assert_eq!((&request.variables["n"], request.turn), (&Value::Text("1".to_owned()), None));
    assert_eq!(path_of(&run), "first>next ticket>next later>next tell>");
}

#[test]
fn a_test_run_shows_the_action_and_a_replay_takes_a_new_one_to_succeed() {
    let trial = test_cases::run(&ticket(0), &Case { inputs: vec![says("Hi")], ..Case::default() });
    let Line::Action(action) = &trial.lines[1] else { panic!("{:?}", trial.lines) };
    assert_eq!(json!(action)["subject"], "1: Hi {link}");

    let (run, _) = play(&program(&json!([{ "name": "tell", "kind": "close" }])), [says("Hi")]);
    assert_eq!(replay(&ticket(30), &run.recording), End::Ended(run.outcome().unwrap().clone()));
}

#[test]
fn a_loop_of_actions_ends_in_the_fallback_queue() {
    let program = program(&json!([
        { "name": "note", "kind": "action", "action": { "kind": "note", "text": "T" }, "exits": { "next": "wait" } },
        { "name": "wait", "kind": "wait", "exits": { "next": "note" } },
    ]));
    let (mut run, mut requests) = (Run::new(Facts::default(), 0), 0);
    while let Ok(effects) = run::step(&program, &mut run, Input::Timeout, 0) {
        requests += effects.iter().filter(|effect| matches!(effect, Effect::Action(_))).count();
    }
    assert_eq!((requests, run.outcome().unwrap().ending), (RUN_ACTIONS_MAX, Ending::Fallback));
}
