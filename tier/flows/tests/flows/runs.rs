//! Questions, bots, sub-flows and limits.

use crate::{ADDRESSES, bot, flow, path_of, play, program, says};
use flows::Program;
use flows::facts::Facts;
use flows::run::{self, Effect, Ending, Input, Request, Run, UnexpectedInput};
use serde_json::{Value, json};

fn with_bot(settings: Value) -> Program {
    let mut step = json!({ "name": "b", "kind": "bot", "bot": "Ada", "turns_max": 2 });
    step["exits"] = json!({ "solved": "end", "hand_over": "end", "silence": "end" });
    step.as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
    program(&json!([step, { "name": "end", "kind": "close" }]))
}

#[test]
fn a_greeting_before_the_answer_costs_no_try() {
    let exits = json!({ "answered": "end", "invalid": "end", "timeout": "end" });
    let program = program(&json!([
        { "name": "q", "kind": "question", "text": "How many?", "expects": "number", "tries": 2, "variable": "n", "exits": exits },
        { "name": "end", "kind": "close", "text": "{vars.n|none}" },
    ]));
    for (inputs, exit, texts) in [
        (vec![says("hello"), says("well"), says("3")], "answered", "How many?,3"),
        (vec![says("x"), Input::Pause, says("4")], "answered", "How many?,How many?,4"),
        (
            vec![says("x"), Input::Pause, says("y"), says("z"), Input::Pause],
            "invalid",
            "How many?,How many?,none",
        ),
        (vec![says("agent!")], "invalid", "How many?,none"),
        (vec![Input::Timeout], "timeout", "How many?,none"),
    ] {
        let (run, said) = play(&program, [says("9 is no answer yet")].into_iter().chain(inputs));
        assert_eq!((path_of(&run), said.join(",")), (format!("q>{exit} end>"), texts.to_owned()));
    }
}

#[test]
fn a_bot_leaves_by_its_four_exits_and_never_against_its_customer() {
    let talks = || bot(json!({ "messages": [{ "text": "{vars.x}" }] }));
    for (inputs, exit) in [
        (vec![bot(json!({ "next": "close" }))], "solved"),
        (vec![bot(json!({ "next": "hand_over" }))], "hand_over"),
        (vec![says("a person, please")], "hand_over"),
        (vec![talks(), says("0")], "hand_over"),
        (vec![talks(), says("Talk to a person")], "hand_over"),
        (vec![talks(), says("")], "hand_over"),
        (vec![talks(), says("a"), talks(), says("b")], "hand_over"),
        (vec![talks(), Input::Timeout], "silence"),
        (
            vec![says("and another thing"), bot(json!({ "next": "close" })), talks(), Input::Timeout],
            "silence",
        ),
        (vec![Input::Timeout], "error"),
        (vec![Input::Failure("down".to_owned())], "error"),
    ] {
        let program = with_bot(json!({}));
        let (mut run, said) = play(&program, [says("Hi")].into_iter().chain(inputs));
        assert_eq!(run.path[0].exit, exit);
        assert!(said.iter().all(|text| text == "{vars.x}"), "{said:?}");
        assert_eq!(run::step(&program, &mut run, talks(), 0), Err(UnexpectedInput));
    }
}

#[test]
fn a_bot_gets_one_request_at_a_time_and_only_payloads_that_it_offered() {
    let offers = || {
        bot(
            json!({ "messages": [{ "text": "Which?", "choices": [{ "label": "Size", "payload": "/size" }] }] }),
        )
    };
    for (settings, inputs, texts, payload) in [
        (json!({}), vec![], vec!["Hi"], ""),
        (json!({}), vec![says("a"), says("b"), offers()], vec!["a", "b"], ""),
        (json!({}), vec![offers(), says("1")], vec!["Size"], "/size"),
        (json!({}), vec![offers(), says("/size now")], vec!["/size now"], ""),
        (
            json!({ "text": "Ask me", "pause_s": 2 }),
            vec![says("a"), says("b"), Input::Pause],
            vec!["a", "b"],
            "",
        ),
    ] {
        let (run, _) = play(&with_bot(settings), [says("Hi")].into_iter().chain(inputs));
        let texts = texts.into_iter().map(str::to_owned).collect();
        assert_eq!(
            run.request(),
            Some(&Request::Bot { bot: "Ada".to_owned(), texts, payload: payload.to_owned() })
        );
    }
}

#[test]
fn an_error_in_a_sub_flow_takes_its_callers_exit() {
    let part = flow(
        &json!([{ "name": "set", "kind": "set", "field": "n", "value": "1 / 0", "is_expression": true }]),
    );
    let main = flow(&json!([
        { "name": "call", "kind": "sub_flow", "flow": "Part", "exits": { "error": "end" } },
        { "name": "end", "kind": "close" },
    ]));
    let (run, _) = play(&Program::new(main, [("Part".to_owned(), part)].into(), ADDRESSES), [says("Hi")]);
    assert_eq!(path_of(&run), "set>error call>error end>");
}

#[test]
fn a_silent_customer_is_asked_thirty_times_at_most() {
    let program =
        program(&json!([{ "name": "q", "kind": "question", "text": "?", "exits": { "timeout": "q" } }]));
    let (run, said) = play(&program, vec![Input::Timeout; 31]);
    assert_eq!((run.outcome().unwrap().ending, said.len()), (Ending::Fallback, 30));
}

#[test]
fn a_split_keeps_its_shares() {
    let shares =
        json!([{ "name": "few", "percent": 10 }, { "name": "none" }, { "name": "many", "percent": 90 }]);
    let program = program(&json!([{ "name": "s", "kind": "split", "shares": shares }]));
    let exit = |seed| {
        let mut run = Run::new(Facts { seed, ..Facts::default() }, 0);
        run::step(&program, &mut run, says("Hi"), 0).unwrap();
        run.path.remove(0).exit
    };
    let exits: Vec<String> = (0..5_000).map(exit).collect();
    let count = |name| exits.iter().filter(|exit| *exit == name).count();
    assert!((430..570).contains(&count("few")) && count("none") == 0, "{}", count("few"));
}

#[test]
fn the_buttons_of_a_message_go_with_the_question_after_it() {
    let program = program(&json!([
        { "name": "m", "kind": "message", "text": "Hello", "buttons": ["Skip"], "exits": { "next": "q" } },
        { "name": "q", "kind": "question", "text": "Name?", "variable": "name", "pause_s": 0, "exits": { "answered": "end" } },
        { "name": "end", "kind": "close", "text": "{vars.name}" },
    ]));
    let effects = run::step(&program, &mut Run::new(Facts::default(), 0), says("Hi"), 0).unwrap();
    let [Effect::Send(hello), Effect::Send(question)] = &effects[..] else { panic!("{effects:?}") };
    assert_eq!((hello.choices.len(), &question.choices[..]), (0, &["Skip".to_owned()][..]));
    assert_eq!(play(&program, [says("Hi"), says("1")]).1, ["Hello", "Name?", "Skip"]);
}

#[test]
fn a_bot_that_has_handed_over_says_no_more_while_the_run_continues() {
    let program = program(&json!([
        { "name": "b", "kind": "bot", "bot": "Ada", "exits": { "hand_over": "q" } },
        { "name": "q", "kind": "question", "text": "Your name?" },
    ]));
    let (mut run, _) = play(&program, [says("Hi"), says("a person, please")]);
    assert_eq!(
        run::step(&program, &mut run, bot(json!({ "messages": [{ "text": "Late" }] })), 0),
        Err(UnexpectedInput)
    );
}
