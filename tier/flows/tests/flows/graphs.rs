//! Any graph that passes the checks ends, for any inputs.

use crate::{ADDRESSES, bot, flow, says};
use flows::facts::{Facts, Figures, QueueFigures};
use flows::limits::{BOT_MESSAGES_MAX, RUN_STEPS_MAX, UNANSWERED_MAX};
use flows::replay::{End, replay};
use flows::run::{self, Awaited, Effect, Ending, Input, Response, Run};
use flows::{Flow, Program, check};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const GRAPHS: u64 = 200;
const RUNS_OF_GRAPH: usize = 10;
/// After so many inputs the customer falls silent, and every other party too.
const INPUTS_MAX: usize = 60;

fn kinds() -> Vec<Value> {
    let branches = json!([{ "name": "y", "when": "vars.n > 2" }, { "name": "z", "when": "queues.Q.open" }]);
    vec![
        json!({ "kind": "message", "text": "{vars.n}", "buttons": ["A"] }),
        json!({ "kind": "question", "text": "?", "variable": "n" }),
        json!({ "kind": "question", "text": "?", "expects": "number", "variable": "n", "pause_s": 0 }),
        json!({ "kind": "question", "text": "?", "expects": "choice", "choices": ["A", "B"] }),
        json!({ "kind": "condition", "branches": branches }),
        json!({ "kind": "split", "shares": [{ "name": "y", "percent": 30 }, { "name": "z", "percent": 70 }] }),
        json!({ "kind": "hours", "queue": "Q" }),
        json!({ "kind": "set", "field": "n", "value": "vars.n + 1", "is_expression": true }),
        json!({ "kind": "look_up", "address": "https://a.example/{message}", "save": { "n": "n" } }),
        json!({ "kind": "action", "action": { "kind": "priority", "priority": 5 } }),
        json!({ "kind": "action", "action": { "kind": "note", "text": "{link}" }, "variable": "n", "wait_s": 9 }),
        json!({ "kind": "wait", "wait_s": 600_000 }),
        json!({ "kind": "wait", "wait_s": 1 }),
        json!({ "kind": "bot", "bot": "Ada" }),
        json!({ "kind": "bot", "bot": "Ada", "text": "Hello", "pause_s": 1 }),
        json!({ "kind": "assign", "queues": ["Q"], "wait_s": 60 }),
        json!({ "kind": "assign", "queues": ["Q"] }),
        json!({ "kind": "send_link", "sender": "SMS", "text": "{vars.n}", "leads_to": "WhatsApp" }),
        json!({ "kind": "callback" }),
        json!({ "kind": "voicemail", "text": "Speak" }),
        json!({ "kind": "forward", "number": "+34600111222" }),
        json!({ "kind": "message", "text": "Hello" }),
        json!({ "kind": "close", "text": "Goodbye" }),
        json!({ "kind": "question", "text": "?", "expects": "code", "variable": "pin", "is_secret": true }),
        json!({ "kind": "return" }),
        json!({ "kind": "close" }),
        json!({ "kind": "sub_flow", "flow": "Part" }),
    ]
}

/// Each exit leads to a new step while there is room, or to any.
fn graph(random: &mut ChaCha8Rng, kinds: &[Value]) -> Flow {
    let steps_max = random.random_range(1..12);
    let new_step = |random: &mut ChaCha8Rng, number: usize| {
        let mut step = kinds.choose(random).unwrap().clone();
        step["name"] = json!(number.to_string());
        step
    };
    let mut graph = flow(&json!([new_step(random, 0)]));
    graph.variables.insert("n".to_owned(), flows::facts::Value::Whole(0));
    let mut index = 0;
    while let Some(step) = graph.steps.get(index).cloned() {
        for exit in step.possible_exits() {
            let count = graph.steps.len();
            if exit.is_required || random.random() {
                let is_new = count < steps_max && random.random_bool(0.7);
                let next = if is_new { count } else { random.random_range(0..count) };
                graph.steps.extend(is_new.then(|| serde_json::from_value(new_step(random, count)).unwrap()));
                graph.steps[index].exits.insert(exit.name.to_owned(), next.to_string());
            }
        }
        index += 1;
    }
    graph
}

/// Graphs are drawn until one passes.
fn checked(random: &mut ChaCha8Rng, kinds: &[Value], part: Option<&Flow>) -> Program {
    let sub_flows = || part.map(|part| ("Part".to_owned(), part.clone())).into_iter().collect();
    let programs = std::iter::repeat_with(|| Program::new(graph(random, kinds), sub_flows(), ADDRESSES));
    programs.take(10_000).find(|program| check::problems(program, &|_| 1).is_empty()).unwrap()
}

fn any_input(random: &mut ChaCha8Rng) -> Input {
    let queue = QueueFigures {
        open: random.random(),
        available: random.random_range(0..2),
        ..QueueFigures::default()
    };
    let next = ["continue", "continue", "hand_over", "close"].choose(random);
    match random.random_range(0..120) {
        0..25 => says(["A", "2", "7", "", "..", "{vars.n}", "agent"].choose(random).unwrap()),
        25..35 => Input::Pause,
        35..45 => Input::Timeout,
        45..60 => Input::Figures(Figures { queues: [("Q".to_owned(), queue)].into(), ..Figures::default() }),
        60..75 => Input::Response(Response {
            status: *[200, 200, 404, 500].choose(random).unwrap(),
            body: json!({ "n": 3 }),
        }),
        75..80 => Input::Done("7".to_owned()),
        80..90 => bot(json!({ "messages": [{ "text": "a" }, { "text": "b" }], "next": next })),
        90..93 => Input::Failure("down".to_owned()),
        93 => Input::Busy,
        94 => Input::Refused("barred".to_owned()),
        95..99 => Input::Taken,
        99..109 => Input::Played,
        109..119 => Input::Keys((*["1", "2", "77#", "#"].choose(random).unwrap()).to_owned()),
        _ => Input::Left,
    }
}

/// Gives inputs until the run ends, and checks it after each.
fn finish(program: &Program, random: &mut ChaCha8Rng, seed: u64) -> (Run, bool) {
    let facts = if random.random_bool(0.3) { crate::calls::call("+34600111222") } else { Facts::default() };
    let facts = Facts { has_audio: random.random(), ..facts };
    let (mut run, mut now) = (Run::new(Facts { seed: random.random(), ..facts }, 0), 0);
    let (mut last_effect, mut unanswered) = (None, 0);
    for count in 0..INPUTS_MAX + 3 * RUN_STEPS_MAX {
        let input = match run.due_at {
            _ if count < INPUTS_MAX => any_input(random),
            Some(due_at) => {
                now = due_at;
                run.due_input()
            }
            None => Input::Taken,
        };
        let before = (count < INPUTS_MAX).then(|| run.clone());
        let Ok(effects) = run::step(program, &mut run, input.clone(), now) else {
            assert!(before.is_some_and(|before| before == run), "seed {seed}: {input:?}");
            continue;
        };
        unanswered = if matches!(input, Input::Says(_)) { 0 } else { unanswered };
        unanswered += effects.iter().filter(|effect| matches!(effect, Effect::Send(_))).count();
        assert!(unanswered <= UNANSWERED_MAX + BOT_MESSAGES_MAX, "seed {seed}");
        last_effect = effects.last().cloned().or(last_effect);
        let Some(outcome) = run.outcome() else {
            assert!(
                run.due_at.is_some() || matches!(run.awaited(), Some(Awaited::Agent | Awaited::Callback)),
                "seed {seed}: no deadline"
            );
            continue;
        };
        let is_served = match outcome.ending {
            Ending::Assigned => matches!(last_effect, Some(Effect::Assign(_) | Effect::Callback(_))),
            Ending::Voicemail => matches!(last_effect, Some(Effect::Voicemail(_))),
            Ending::Forwarded => last_effect == Some(Effect::Forwarded),
            Ending::LinkSent => matches!(last_effect, Some(Effect::SendLink(_))),
            Ending::Callback => matches!(last_effect, Some(Effect::Callback(_))),
            Ending::Closed => matches!(last_effect, Some(Effect::Close(_))),
            Ending::Fallback => last_effect == Some(Effect::Fallback),
            Ending::Left => input == Input::Left,
        };
        assert!(is_served, "seed {seed}: the customer is dropped after {}", crate::path_of(&run));
        return (run, now < i64::from(flows::limits::RUN_MAX_S) * 1_000);
    }
    panic!("seed {seed}: the run does not end");
}

#[test]
fn any_checked_graph_ends_with_its_customer_served_and_replays_alike() {
    let kinds = kinds();
    let mut endings = BTreeSet::new();
    for seed in 0..GRAPHS {
        let random = &mut ChaCha8Rng::seed_from_u64(seed);
        let part = checked(random, &kinds[..kinds.len() - 1], None).main().clone();
        let program = checked(random, &kinds, Some(&part));
        for _ in 0..RUNS_OF_GRAPH {
            let (run, is_in_time) = finish(&program, random, seed);
            let outcome = run.outcome().unwrap().clone();
            endings.insert(outcome.ending);
            assert_eq!(serde_json::from_value::<Run>(json!(run)).unwrap(), run, "seed {seed}");
            if is_in_time && run.recording.is_whole() {
                assert_eq!(replay(&program, &run.recording), End::Ended(outcome), "seed {seed}");
            }
        }
    }
    assert_eq!(endings, Ending::ALL.into());
}
