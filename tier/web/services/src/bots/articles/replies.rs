//! The messages with which a bot gives or offers articles. They are plain text, which every channel can show.

use crate::knowledge::help_centre::Links;
use ::bots::built_in::ArticleChoice;
use ::flows::limits::{NAME_MAX, TEXT_MAX};
use ::flows::reply::{BotMessage, Choice, Reply};
use ::knowledge::search::Hit;
use channels::{Channel, registry};

/// With a usual title and link, such a quote fits the 1,024 characters of a WhatsApp message that has buttons.
const QUOTE_MAX: usize = 700;
/// Each segment of an SMS costs money.
const SMS_QUOTE_MAX: usize = 300;

/// The article's title, the part of its passage that fits the question best, and its link.
pub(super) fn quoted(hit: &Hit, question: &str, channel: Channel, links: Option<&Links>) -> Reply {
    let has_segments = registry::of_channel(channel, "").is_some_and(|one| one.capabilities.has_segments);
    let characters_max = if has_segments { SMS_QUOTE_MAX } else { QUOTE_MAX };
    let quote = hit.quote(question, characters_max);
    let link = links.map(|links| links.article(hit.id, &hit.language, &hit.title));
    // A list can mean the opposite without its heading, such as "Not covered".
    let heading = hit.passage.heading.as_str();
    let heading = heading.strip_prefix(&format!("{} › ", hit.title)).unwrap_or(heading);
    let adds_nothing = heading.is_empty() || heading == hit.title;
    let quote = if adds_nothing { quote } else { format!("{heading}\n{quote}") };
    of_paragraphs([hit.title.clone(), quote].into_iter().chain(link))
}

/// A model's answer, followed by the title and link of each article that it cites.
pub(super) fn written(text: &str, cited: &[&Hit], links: Option<&Links>) -> Reply {
    let sources = cited.iter().map(|hit| match links {
        Some(links) => format!("{}\n{}", hit.title, links.article(hit.id, &hit.language, &hit.title)),
        None => format!("({})", hit.title),
    });
    of_paragraphs(std::iter::once(text.to_owned()).chain(sources))
}

/// One button for each title. A flow tells buttons apart by their labels, so only the first of equal ones is kept.
pub(super) fn buttons(hits: &[Hit]) -> Vec<Choice> {
    let mut buttons: Vec<Choice> = Vec::new();
    for hit in hits {
        let label = label(&hit.title);
        if buttons.iter().all(|button| button.label != label) {
            buttons.push(ArticleChoice { id: hit.id, language: &hit.language }.button(label));
        }
    }
    buttons
}

fn label(title: &str) -> String {
    if title.chars().count() <= NAME_MAX {
        return title.to_owned();
    }
    title.chars().take(NAME_MAX - 1).chain(['…']).collect()
}

/// A paragraph that does not fit starts another message, so that no link is cut.
fn of_paragraphs(paragraphs: impl Iterator<Item = String>) -> Reply {
    let mut messages: Vec<BotMessage> = Vec::new();
    for text in paragraphs.filter(|text| !text.is_empty()) {
        let added = format!("\n\n{text}");
        match messages.last_mut() {
            Some(last) if last.text.chars().count() + added.chars().count() <= TEXT_MAX => {
                last.text += &added
            }
            _ => messages.push(BotMessage { text, choices: Vec::new() }),
        }
    }
    Reply { messages, ..Reply::default() }
}
