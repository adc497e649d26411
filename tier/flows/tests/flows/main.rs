//! Checks, runs and replays of whole flows; and rules.

mod actions;
mod calls;
mod cards;
mod checks;
mod graphs;
mod keypad;
mod questions;
mod replays;
mod rules;
mod runs;
mod sizes;
mod spoken;
mod timeouts;
mod translations;

use flows::answer::Addresses;
use flows::facts::Facts;
use flows::run::{self, Effect, Input, Run};
use flows::{Flow, Program};
use serde_json::{Value, json};

const ADDRESSES: Addresses = Addresses { email: |text| Some(text.to_owned()), phone: |_, _| None };

/// A flow that starts with its first step.
fn flow(steps: &Value) -> Flow {
    let file =
        json!({ "name": "Main", "fallback_queue": "Fallback", "start": steps[0]["name"], "steps": steps });
    Flow::read(&file.to_string()).unwrap()
}

fn program(steps: &Value) -> Program {
    Program::new(flow(steps), [].into(), ADDRESSES)
}

/// The errors of a flow whose names all exist.
fn faults(program: &Program) -> Vec<flows::Fault> {
    flows::check::problems(program, &|_| 1).into_iter().map(|problem| problem.fault).collect()
}

fn says(text: &str) -> Input {
    Input::Says(text.to_owned())
}

fn bot(reply: Value) -> Input {
    Input::Bot(serde_json::from_value(reply).unwrap())
}

/// A run after some inputs, and the texts that it has said.
fn play(program: &Program, inputs: impl IntoIterator<Item = Input>) -> (Run, Vec<String>) {
    let (mut run, mut texts) = (Run::new(Facts::default(), 0), Vec::new());
    for input in inputs {
        for effect in run::step(program, &mut run, input.clone(), 0)
            .unwrap_or_else(|_| panic!("{input:?} does not fit"))
        {
            if let Effect::Send(outgoing) = effect {
                texts.push(outgoing.text);
            }
        }
    }
    (run, texts)
}

/// A run's path, as `step>exit` in a line.
fn path_of(run: &Run) -> String {
    run.path
        .iter()
        .map(|passage| format!("{}>{}", passage.place.step, passage.exit))
        .collect::<Vec<_>>()
        .join(" ")
}
