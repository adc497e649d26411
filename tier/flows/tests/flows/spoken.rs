//! Flows on lines that carry audio.

use super::{faults, flow, path_of, program};
use flows::check::OnCall;
use flows::facts::Facts;
use flows::replay::{self, End};
use flows::run::{self, Awaited, Effect, Ending, Input, Request, Response, Run};
use flows::spoken::{self, Source, Utterance};
use flows::{Fault, Program};
use serde_json::{Value, json};

const MENU: &str = "What do you need? For Sales, press 1. For Support, press 2.";

fn keys(keys: &str) -> Input {
    Input::Keys(keys.to_owned())
}

fn no_audio() -> Input {
    Input::Failure("no audio".to_owned())
}

fn caller() -> Facts {
    let data = [("caller".to_owned(), "+34600111222".to_owned())].into();
    Facts { channel: "voice".to_owned(), has_audio: true, data, ..Facts::default() }
}

/// A call's run after some inputs, and what its caller has heard.
fn call(program: &Program, facts: Facts, inputs: impl IntoIterator<Item = Input>) -> (Run, Vec<Utterance>) {
    let (mut run, mut heard) = (Run::new(facts, 0), Vec::new());
    for input in [Input::Timeout].into_iter().chain(inputs) {
        for effect in run::step(program, &mut run, input, 0).unwrap() {
            if let Effect::Speak(utterance) = effect {
                heard.push(utterance);
            }
        }
        run = serde_json::from_value(json!(run)).unwrap();
    }
    (run, heard)
}

fn texts(heard: &[Utterance]) -> Vec<&str> {
    heard
        .iter()
        .map(|Utterance { source: Source::Text(text) | Source::Prompt(text), .. }| text.as_str())
        .collect()
}

fn ending(run: &Run) -> Option<Ending> {
    run.outcome().map(|outcome| outcome.ending)
}

/// A question with other settings, and the step that all its exits lead to.
fn asking(settings: &Value, next: &Value) -> Value {
    let mut question = json!({
        "name": "ask", "kind": "question", "text": "What do you need?", "expects": "choice", "tries": 1,
        "choices": ["Sales", "Support"], "variable": "answer",
        "exits": { "answered": "next", "invalid": "next", "timeout": "next", "error": "next" },
    });
    question.as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
    json!([question, next])
}

fn question(settings: &Value) -> Program {
    program(&asking(settings, &json!({ "name": "next", "kind": "assign" })))
}

#[test]
fn no_step_passes_before_the_caller_has_heard_it() {
    let program = program(&json!([
        { "name": "hi", "kind": "message", "text": "Hello {contact.name|there}", "exits": { "next": "bye" } },
        { "name": "bye", "kind": "close", "text": "Not this", "prompt": "Goodbye" },
    ]));
    for (inputs, expected, end) in [
        (vec![], vec!["Hello there"], None),
        (vec![Input::Played], vec!["Hello there", "Goodbye"], None),
        (vec![Input::Played, Input::Played], vec!["Hello there", "Goodbye"], Some(Ending::Closed)),
        (vec![no_audio(), no_audio()], vec!["Hello there", "Goodbye"], Some(Ending::Closed)),
    ] {
        let (run, heard) = call(&program, caller(), inputs);
        assert_eq!((texts(&heard), ending(&run)), (expected, end));
    }
    let stalled = call(&program, caller(), []).0.due_input();
    assert_eq!(ending(&call(&program, caller(), [stalled]).0), Some(Ending::Fallback));

    let (beside_pbx, heard) = call(&program, Facts { has_audio: false, ..caller() }, []);
    assert_eq!((heard, ending(&beside_pbx)), (vec![], Some(Ending::Closed)));
    let stored = json!(beside_pbx).to_string();
    assert!(!stored.contains("has_audio") && !stored.contains("caller_state"), "{stored}");
}

#[test]
fn keys_are_read_by_the_kind_of_answer() {
    for (settings, pressed, answer) in [
        (json!({}), "2", json!("Support")),
        (json!({}), "3", json!(null)),
        (json!({}), "#", json!(null)),
        (json!({ "keys": "0, #" }), "0", json!("Sales")),
        (json!({ "keys": "0, #" }), "#", json!("Support")),
        (json!({ "keys": "0, #" }), "1", json!(null)),
        (json!({ "expects": "number", "max": 12 }), "012#", json!(12)),
        (json!({ "expects": "number", "max": 12 }), "13", json!(null)),
        (json!({ "expects": "number" }), "99999999999999999999", json!(null)),
        (json!({ "expects": "code" }), "007#", json!("007")),
        (json!({ "expects": "code" }), "1*2", json!(null)),
        (json!({ "expects": "code" }), "#", json!(null)),
        (json!({ "expects": "code", "digits": 4 }), "123#", json!(null)),
        (json!({ "expects": "phone" }), "12", json!(null)),
    ] {
        let (run, _) = call(&question(&settings), caller(), [keys(pressed)]);
        assert_eq!(json!(run.variables.get("answer")), answer, "{settings} {pressed}");
        assert_eq!(path_of(&run), if answer.is_null() { "ask>invalid" } else { "ask>answered" });
    }
}

#[test]
fn a_question_is_repeated_after_silence_and_after_a_wrong_key() {
    let program = question(&json!({ "tries": 3, "retry": "Not that key." }));
    for (last, path) in
        [(keys("1"), "ask>answered"), (keys("9"), "ask>invalid"), (Input::Timeout, "ask>timeout")]
    {
        let (run, heard) = call(&program, caller(), [Input::Timeout, keys("9"), last]);
        assert_eq!(texts(&heard), [MENU, MENU, "Not that key.", MENU]);
        assert_eq!(path_of(&run), path);
    }
}

#[test]
fn a_caller_who_presses_nothing_is_never_cut_off_without_a_word() {
    for (text, inputs, expected) in [
        ("", vec![Input::Timeout], Ending::Fallback),
        ("Goodbye", vec![Input::Timeout, no_audio()], Ending::Fallback),
        ("Goodbye", vec![Input::Timeout, Input::Played], Ending::Closed),
        ("", vec![keys("1")], Ending::Closed),
    ] {
        let program = program(&asking(&json!({}), &json!({ "name": "next", "kind": "close", "text": text })));
        assert_eq!(ending(&call(&program, caller(), inputs).0), Some(expected));
    }
}

#[test]
fn a_run_asks_only_for_audio_that_publishing_makes() {
    let program = question(&json!({ "translations": {
        "es": { "text": "¿Qué necesita?", "labels": { "Sales": "Ventas", "Support": "Ayuda" } },
        "de": { "text": "Drücken Sie die Eins oder die Zwei." },
        "nl": { "text": "Kies." },
    } }));
    let published = spoken::utterances(program.main());
    for (asked, language, text) in [
        ("", "en", MENU),
        ("fr", "en", MENU),
        ("es-MX", "es", "¿Qué necesita? Para Ventas, pulse 1. Para Ayuda, pulse 2."),
        ("de", "de", "Drücken Sie die Eins oder die Zwei."),
        ("nl", "nl", "Kies. Sales: 1. Support: 2."),
    ] {
        let (_, heard) = call(&program, Facts { language: asked.to_owned(), ..caller() }, []);
        assert_eq!((texts(&heard), heard[0].language.as_str()), (vec![text], language));
        assert!(published.iter().any(|(_, utterance)| *utterance == heard[0]));
    }
}

#[test]
fn a_question_that_cannot_be_spoken_has_a_note_and_takes_its_error_exit() {
    for (settings, inputs, note) in [
        (json!({ "expects": "email" }), vec![], OnCall::NeedsWords),
        (json!({ "text": "Well, {contact.name}?" }), vec![], OnCall::HasPlaceholder),
        (json!({}), vec![no_audio()], OnCall::LacksAudio),
    ] {
        let program = question(&settings);
        assert_eq!(spoken::notes(program.main(), |_| false)[0].on_call, note);
        assert_eq!(path_of(&call(&program, caller(), inputs).0), "ask>error");
    }
    assert_eq!(spoken::notes(question(&json!({})).main(), |_| true), []);
}

#[test]
fn keys_and_secrets_are_checked() {
    let misplaced = Fault::SecretVariable { name: "answer".to_owned() };
    for (settings, expected) in [
        (json!({ "keys": "9 *" }), vec![]),
        (json!({ "keys": "1" }), vec![Fault::BadKeys]),
        (json!({ "keys": "1 1" }), vec![Fault::BadKeys]),
        (json!({ "keys": "1 a" }), vec![Fault::BadKeys]),
        (json!({ "is_secret": true }), vec![Fault::SecretNeedsCode]),
        (json!({ "is_secret": true, "expects": "code", "retry": "{vars.answer}" }), vec![misplaced]),
    ] {
        assert_eq!(faults(&question(&settings)), expected, "{settings}");
    }
}

#[test]
fn secret_digits_reach_only_a_look_up() {
    let mut steps = asking(
        &json!({ "expects": "code", "digits": 5, "tries": 2, "is_secret": true }),
        &json!({
            "name": "next", "kind": "look_up", "address": "https://bank.example", "method": "post",
            "body": { "pin": "{vars.answer}" }, "save": { "said": "said" },
            "exits": { "found": "end", "refused": "end" },
        }),
    );
    steps.as_array_mut().unwrap().push(json!({ "name": "end", "kind": "close" }));
    let program = program(&steps);
    assert_eq!(faults(&program), []);
    let (mut run, _) = call(&program, caller(), [keys("7391#"), keys("73915")]);
    let Some(Request::LookUp(request)) = run.request() else { panic!("{run:?}") };
    assert_eq!(json!(request.body), json!({ "pin": "73915" }));

    let echo = Response { status: 200, body: json!({ "said": "73915 is right", "pins": [73915] }) };
    run::step(&program, &mut run, Input::Response(echo), 0).unwrap();
    assert_eq!(json!(run.variables), json!({ "answer": "••••", "said": "•••• is right" }));
    assert!(!json!(run).to_string().contains("7391"));
    assert_eq!(replay::replay(&program, &run.recording), End::Ended(run.outcome().unwrap().clone()));
    assert_eq!(path_of(&call(&program, Facts::default(), []).0), "ask>error");
}

#[test]
fn a_voicemail_follows_its_greeting() {
    let steps = json!([{ "name": "box", "kind": "voicemail", "text": "Speak.", "farewell": "Thanks" }]);
    assert!(flows::check::is_spoken(&flow(&steps)));
    let program = program(&steps);
    let (recording, _) = call(&program, caller(), [Input::Played]);
    assert_eq!(recording.awaited(), Some(Awaited::Voicemail));
    for (has_audio, inputs, expected, end) in [
        (true, vec![Input::Played, recording.due_input()], vec!["Speak.", "Thanks"], Ending::Voicemail),
        (true, vec![Input::Left], vec!["Speak."], Ending::Left),
        (true, vec![no_audio()], vec!["Speak."], Ending::Fallback),
        (false, vec![], vec![], Ending::Fallback),
    ] {
        let (run, heard) = call(&program, Facts { has_audio, ..caller() }, inputs);
        assert_eq!((texts(&heard), ending(&run)), (expected, Some(end)));
    }
}

#[test]
fn a_link_is_confirmed_only_if_it_was_sent() {
    let program =
        program(&json!([{ "name": "link", "kind": "send_link", "text": "Here:", "farewell": "Sent" }]));
    for (result, is_confirmed) in
        [(Input::Done(String::new()), true), (Input::Failure("landline".to_owned()), false)]
    {
        assert_eq!(call(&program, caller(), [result]).0.farewell().is_some(), is_confirmed);
    }
}
