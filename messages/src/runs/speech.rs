//! A flow's messages, as each channel carries them.

use crate::conversations::{Author, Conversation};
use crate::message::{self, Body, Draft, Mark, View};
use crate::threads::Thread;
use crate::{Result, Tx, entrances, letters};
use channels::incoming::Envelope;
use channels::{Capabilities, Connector};
use flows::person;
use flows::run::Speech;

/// Stores and sends the messages of one step. False if the customer must not get them.
pub(super) async fn say(
    tx: &mut Tx,
    thread: &Thread,
    conversation: &Conversation,
    speeches: Vec<Speech>,
) -> Result<bool> {
    if speeches.is_empty() {
        return Ok(true);
    }
    let Some(connector) = entrances::connector(tx, &thread.touchpoint).await? else { return Ok(false) };
    let mut bodies: Vec<Body> = speeches.into_iter().map(|speech| body(connector, speech)).collect();
    if connector.capabilities.has_letters {
        let Some(letter) = letter(tx, thread, conversation, bodies).await? else { return Ok(false) };
        bodies = vec![letter];
    }
    for body in bodies {
        for part in
            (Draft { author: Author::Bot, body, ..Draft::default() }).into_parts(&connector.capabilities)
        {
            message::append(tx, thread, conversation, part).await?;
        }
    }
    Ok(true)
}

fn body(connector: &Connector, Speech { mut text, choices, person, bot, is_first }: Speech) -> Body {
    // A provider shows no author.
    if is_first && connector.has_provider() {
        text = format!("{bot} (bot): {text}");
    }
    let person = Some(person).filter(|label| !label.is_empty());
    let buttons: Vec<String> = choices.iter().chain(&person).cloned().collect();
    if fits(&connector.capabilities, &text, &buttons) {
        return Body { text, buttons, name: bot, ..Body::default() };
    }
    let numbered = (1..).zip(&choices).map(|(number, label)| format!("\n{number}. {label}"));
    let lines: String =
        numbered.chain(person.map(|label| format!("\n{}. {label}", person::NUMBER))).collect();
    Body { text: format!("{text}\n{lines}"), name: bot, ..Body::default() }
}

fn fits(capabilities: &Capabilities, text: &str, buttons: &[String]) -> bool {
    let units = |text: &str| text.encode_utf16().count();
    let limits = &capabilities.buttons;
    let is_distinct = (1..buttons.len()).all(|index| !buttons[..index].contains(&buttons[index]));
    buttons.is_empty()
        || is_distinct
            && buttons.len() <= limits.count_max
            && units(text) <= limits.text_max
            && buttons.iter().all(|label| units(label) <= limits.label_max)
}

/// All messages as one reply. A mailing list, or an address that takes no replies, gets none.
async fn letter(
    tx: &Tx,
    thread: &Thread,
    conversation: &Conversation,
    bodies: Vec<Body>,
) -> Result<Option<Body>> {
    let details = thread.details(tx)?;
    let parent = match conversation.last_text {
        0 => Body::default(),
        number => message::get(tx, thread, View::All, number).await?.body,
    };
    if parent.takes_no_replies || details.reply_to.is_empty() {
        return Ok(None);
    }
    let envelope = Envelope {
        id: letters::new_id(),
        subject: letters::reply_subject(&details.subject),
        to: vec![details.reply_to],
        references: parent.envelope.as_ref().map(letters::references_to).unwrap_or_default(),
        ..Envelope::default()
    };
    let text = bodies.iter().map(|body| body.text.as_str()).collect::<Vec<_>>().join("\n\n");
    let name = bodies.into_iter().map(|body| body.name).find(|name| !name.is_empty()).unwrap_or_default();
    Ok(Some(Body { text, name, envelope: Some(envelope), marks: vec![Mark::Automatic], ..Body::default() }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn choices_are_buttons_where_they_fit_and_numbers_elsewhere() {
        let numbered = |first: &str| format!("Ada (bot): Which?\n\n1. {first}\n2. B\n0. Person");
        for (connector, first, text, buttons) in [
            ("chat", "A", "Which?".to_owned(), 3),
            ("whatsapp", "A", "Ada (bot): Which?".to_owned(), 3),
            ("whatsapp", "A label that is too long for it", numbered("A label that is too long for it"), 0),
            ("messenger", "B", numbered("B"), 0),
            ("sms", "A", numbered("A"), 0),
        ] {
            let choices = vec![first.to_owned(), "B".to_owned()];
            let speech = Speech {
                text: "Which?".into(),
                choices,
                person: "Person".into(),
                bot: "Ada".into(),
                is_first: true,
            };
            let connector =
                channels::registry::CONNECTORS.iter().find(|one| one.channel.word() == connector).unwrap();
            let body = body(connector, speech);
            assert_eq!((body.text, body.buttons.len()), (text, buttons));
        }
    }
}
