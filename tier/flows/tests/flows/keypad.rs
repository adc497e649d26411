//! The grouping of a caller's keys into answers.

use flows::run::Input;
use flows::spoken::{KeyEntry, Keypad};

const MENU: KeyEntry = KeyEntry { keys_max: 1, wait_s: 3, is_secret: false, follows_mistake: false };
const NUMBER: KeyEntry = KeyEntry { keys_max: 32, ..MENU };
const PIN: KeyEntry = KeyEntry { keys_max: 2, is_secret: true, ..MENU };

/// Each character of `seconds` is one second, with a key or with a dot for silence. `early` was pressed before.
fn answers(early: &str, seconds: &str, questions: &[KeyEntry]) -> Vec<String> {
    let (mut keypad, mut answers, mut asked_at) = (Keypad::default(), Vec::new(), 0);
    early.chars().for_each(|key| keypad.press(key, -60_000));
    for (now, key) in (1_000..).step_by(1_000).zip(seconds.chars()) {
        if key != '.' {
            keypad.press(key, now);
        }
        while let Some(input) =
            questions.get(answers.len()).and_then(|entry| keypad.take(*entry, asked_at, now))
        {
            answers.push(if let Input::Keys(keys) = input { keys } else { "timeout".to_owned() });
            asked_at = now;
        }
    }
    answers
}

#[test]
fn keys_become_answers() {
    for (about, early, seconds, questions, expected) in [
        ("one key chooses", "", "2", vec![MENU], vec!["2"]),
        ("the wait is not over", "", "..", vec![MENU], vec![]),
        ("the wait is over", "", "...", vec![MENU], vec!["timeout"]),
        ("each key renews the wait", "", "1..1..2#", vec![NUMBER], vec!["112#"]),
        ("a pause ends a number", "", "12...", vec![NUMBER], vec!["12"]),
        ("typed ahead", "2145#3", ".", vec![MENU, MENU, NUMBER, MENU], vec!["2", "1", "45#", "3"]),
        ("a number that was begun early", "4", ".5#", vec![NUMBER], vec!["45#"]),
        ("a needless hash", "", "1#2", vec![MENU, MENU], vec!["1", "2"]),
        ("a hash as a choice", "", "1.#", vec![MENU, MENU], vec!["1", "#"]),
        ("the rest of a secret", "", "739.4#", vec![PIN, NUMBER], vec!["73", "4#"]),
        ("the rest of a secret, typed ahead", "7391", "....", vec![PIN, NUMBER], vec!["73", "timeout"]),
        ("two secrets", "", "73#91", vec![PIN, PIN], vec!["73", "91"]),
    ] {
        assert_eq!(answers(early, seconds, &questions), expected, "{about}");
    }
}
