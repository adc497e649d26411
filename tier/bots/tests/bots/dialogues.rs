//! Confirmations, courtesy, protests and listed words.

use crate::knowledge;
use bots::built_in::Dialogue;
use bots::learn::NgramModel;
use bots::{Confirmation, Knowledge, Line, Settings, Turn};

const PERSON: &str = "I am passing you to a person.";
const CONFIRM: &str = "Is your question about “cards”?";
const ANSWER: &str = "About cards.";
const EXAMPLE: &str = "Order a new card!";
const STRAY: &str = "a thief is using my new card";

fn bank() -> Knowledge {
    knowledge(&[
        ("cards", "order a new card|when does my card arrive|my card has expired|my card is useless"),
        ("hours", "when do you open|what are your opening hours|is the branch open"),
    ])
}

/// The bot's reply to the last of these messages.
fn reply_of(settings: &Settings, knowledge: &Knowledge, messages: &[&str]) -> String {
    let model = NgramModel::learn(knowledge);
    let mut turn = Turn::default();
    for message in messages {
        turn.text = (*message).to_owned();
        let dialogue = Dialogue::new(settings, knowledge, &turn);
        let reaction =
            dialogue.without_scores().unwrap_or_else(|| dialogue.with_scores(&model.rank(message)));
        let text = dialogue.reply(&reaction).messages.remove(0).text;
        turn.history.push(Line { is_customer: false, text });
    }
    turn.history.pop().unwrap().text
}

/// A bar separates the messages, each of which follows `before` in a conversation of its own.
fn expect(before: &[&str], messages: &str, expected: &str) {
    for message in messages.split('|') {
        assert_eq!(
            reply_of(&Settings::default(), &bank(), &[before, &[message]].concat()),
            expected,
            "{message}"
        );
    }
}

#[test]
fn a_small_bot_confirms_everything_but_its_own_examples() {
    expect(&[], STRAY, CONFIRM);
    expect(&[], "Order a new card!|My card is useless", ANSWER);
    expect(&[STRAY], "yes please|Síii|ja, genau|oui merci|esatto|isso mesmo|👍🏽|Cards", ANSWER);
    expect(&[STRAY], "no thanks|No, my new card was stolen|nein|non|não", PERSON);
    expect(&[STRAY], "hello?|yes but my new card is gone", CONFIRM);
    expect(&[STRAY], "when do you open", "About hours.");
}

#[test]
fn the_size_and_the_setting_decide_on_a_confirmation() {
    let (small, mut large) = (bank(), bank());
    large.out_of_scope = (0..1_000).map(|number| number.to_string()).collect();
    for (confirmation, knowledge, expected) in [
        (Confirmation::WhileSmall, &small, CONFIRM),
        (Confirmation::WhileSmall, &large, ANSWER),
        (Confirmation::Always, &large, CONFIRM),
        (Confirmation::WhenUnsure, &small, ANSWER),
    ] {
        let settings = Settings { confirmation, ..Settings::default() };
        assert_eq!(reply_of(&settings, knowledge, &["I order a new card"]), expected, "{confirmation:?}");
    }
}

#[test]
fn courtesy_alone_keeps_the_conversation_open() {
    let greetings = "Hi there 👋|Good evening!|holaaa, buenas tardes|Grüß Gott|Bonjour Madame|Buonasera|Oi, tudo bem?|thx";
    expect(&[], greetings, "Hello! What is your question?");
    let thanks =
        "ok, thank you so much|muchas gracias|Vielen Dank!|merci beaucoup|grazie mille|muito obrigada|ok";
    expect(&[EXAMPLE], thanks, "Glad to help. Write again if you have another question.");
    expect(&[], "Hello, I want to order a new card|thanks, but my card has expired", CONFIRM);
}

#[test]
fn a_protest_hands_over_although_it_shares_words_with_an_answer() {
    for protest in [
        "That isn’t what I asked",
        "you didn't answer my question",
        "Eso no es lo que pregunté",
        "Das war nicht meine Frage",
        "Ce n'est pas ce que j'ai demandé",
        "Non hai capito",
        "Não foi isso que eu perguntei",
    ] {
        expect(&[EXAMPLE], &format!("{protest}: my card has expired"), PERSON);
    }
}

#[test]
fn a_listed_word_hands_over_wherever_it_stands() {
    let hand_over_words = ["Fraude", "was stolen", "*betrug*", "car", "*"].map(str::to_owned).into();
    let settings = Settings { hand_over_words, ..Settings::default() };
    for (ending, expected) in
        [("¡FRAUDE!", PERSON), ("it was\nstolen", PERSON), ("Kartenbetrugsfall", PERSON), ("stolen", CONFIRM)]
    {
        let message = "order a new card ".repeat(40) + ending;
        assert_eq!(reply_of(&settings, &bank(), &[&message]), expected, "{ending}");
    }
}

#[test]
fn a_bot_without_a_phrase_for_confirming_keeps_to_its_language() {
    for (unsure, none, expected) in [
        ("¿Te refieres a alguna de estas?", "Ninguna de estas", "¿Tu pregunta es sobre «cards»?"),
        ("Meinten Sie das?", "Nichts davon", "Geht es um „cards“?"),
        ("Вы об этом?", "Нет", "cards?"),
    ] {
        let stored =
            serde_json::json!({ "phrases": { "unsure": unsure, "none_of_these": none, "hand_over": "" } });
        assert_eq!(reply_of(&serde_json::from_value(stored).unwrap(), &bank(), &[STRAY]), expected);
    }
}
