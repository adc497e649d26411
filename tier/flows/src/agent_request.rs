//! Detects that a customer asks for a human agent, without consulting the bot.
//! The words are English, Spanish, French, German, Italian and Portuguese.

use crate::text_normalisation::words;

/// The number that asks for a person where a channel has no buttons.
pub const NUMBER: &str = "0";

const PERSONS: &str = "human person agent operator representative someone somebody advisor \
    humano humana persona agente operador operadora asesor alguien humain personne conseiller quelqu \
    mensch menschen mitarbeiter mitarbeiterin berater umano operatore qualcuno pessoa atendente alguem";
const SPEAKING: &str = "talk speak chat connect transfer hablar pasame paseme pasarme parler sprechen reden verbinden \
    parlare falar";
/// A word from `PERSONS` is a request if only these words surround it.
const FILLERS: &str = "i d a an the want need like would get give me please pls now real live being can just \
    quiero necesito un una el por favor real ya je veux une s il vous plait ich will mochte einen ein bitte \
    voglio per favore quero um uma";

/// Whether a text presses the button with this label, or is such a wish.
pub(crate) fn is_asked_for(text: &str, label: &str) -> bool {
    let typed = words(text);
    typed == [NUMBER]
        || text.trim() == label
        || !typed.is_empty() && typed == words(label)
        || asks_for_agent(text)
}

pub(crate) fn asks_for_agent(text: &str) -> bool {
    let typed = words(text);
    let is_in = |list: &str, word: &String| list.split(' ').any(|known| known == word);
    let is_bare = typed.iter().all(|word| is_in(PERSONS, word) || is_in(FILLERS, word));
    typed.iter().any(|word| is_in(PERSONS, word))
        && (is_bare || typed.iter().any(|word| is_in(SPEAKING, word)))
}

#[test]
fn a_wish_for_a_person_is_told_from_a_mention_of_one() {
    for (text, expected) in [
        ("0", true),
        ("ask the TEAM", true),
        ("Agent!!", true),
        ("I want a real person please", true),
        ("can I speak to someone about my bill?", true),
        ("Quiero hablar con una persona", true),
        ("Ich möchte mit einem Menschen sprechen", true),
        ("I need a bike for one person", false),
        ("someone stole my bike", false),
        ("can I transfer money?", false),
        ("10", false),
        ("", false),
    ] {
        assert_eq!(is_asked_for(text, "Ask the team"), expected, "{text}");
    }
}
