//! An e-mail on its way from a mailbox's bytes to the tier's events.

use crate::assert_bounded;
use channels::email::simulated;
use channels::incoming::{Event, Message, Source};
use outside::form::Values;
use std::sync::LazyLock;

/// Fri, 15 Jan 2027 08:00:00 GMT
const NOW_MS: i64 = 1_800_000_000_000;
/// A byte may become three in UTF-8 and five as an entity, and a line of HTML gets the marks of eight quotes.
const GROWTH_MAX: usize = 32;

static SETTINGS: LazyLock<Values> = LazyLock::new(|| {
    let settings = [("address", "help@a.test"), ("trust", "header"), ("checker", "mx.a.test")];
    settings.into_iter().map(|(name, value)| (name.to_owned(), value.into())).collect()
});

/// Receives an e-mail, and asserts that it is one message of a modest size.
pub fn receive(raw: &[u8]) -> Message {
    let mut events = simulated::receive(&SETTINGS, raw.to_vec(), NOW_MS).expect("the settings are right");
    let Some(Event::Message(message)) = events.pop() else { panic!("a mail was lost") };
    let file_bytes = message.media.iter().map(|file| match &file.source {
        Source::Bytes(bytes) => file.name.len() + bytes.len(),
        Source::Reference(_) => panic!("a mail brings its files along"),
    });
    let texts = [&message.text, &message.quote, &message.html, &message.envelope.subject];
    assert_bounded(file_bytes.chain(texts.map(String::len)).sum(), raw, GROWTH_MAX);
    assert!(!message.text.contains(['\0', '\r']), "a control character in the text");
    assert!(message.quote.is_empty() || !message.text.trim().is_empty(), "all of the text is folded away");
    assert!(message.written_at <= Some(NOW_MS));
    *message
}
