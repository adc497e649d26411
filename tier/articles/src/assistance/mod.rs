//! The part of a conversation that a model is shown. What it writes is kept by `messages`, as notes and translations.

use messages::content::message::{self, Author, Kind, Mark, Message, View};
use messages::conversations::threads::Thread;
use messages::{Db, Result};
use std::collections::VecDeque;

/// About 3,000 tokens, which fits the context of a small local model.
const CHARACTERS_MAX: usize = 12_000;
const LINE_CHARACTERS_MAX: usize = 4_000;

/// Who wrote a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Speaker {
    /// The customer.
    Customer,
    /// An agent or a bot, to the customer.
    Company,
    /// A note, or an e-mail to or from a third party. The customer has not seen it.
    Internal,
}

/// A message as text.
#[derive(Debug, Clone)]
#[allow(missing_docs)]
pub struct Line {
    pub speaker: Speaker,
    pub text: String,
}

/// Whom a model's text is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Recipient {
    /// The model sees only what the customer has seen.
    Customer,
    /// It sees internal lines too.
    Colleague,
}

/// A conversation's first message, and as many of its last ones as fit.
#[derive(Debug, Clone, Default)]
pub struct Transcript {
    /// In their order.
    pub lines: VecDeque<Line>,
    /// Whether anything was left out for its length.
    pub is_shortened: bool,
    characters: usize,
}

impl Transcript {
    /// Reads a conversation.
    pub async fn read(db: &Db, thread: &Thread, view: View<'_>, recipient: Recipient) -> Result<Self> {
        let mut transcript = Self::default();
        let mut page = message::after(db, thread, view, 0).await?;
        while let Some(last) = page.last() {
            for message in &page {
                match speaker(message) {
                    None => {}
                    Some(Speaker::Internal) if recipient == Recipient::Customer => {}
                    Some(speaker) => transcript.add(speaker, message),
                }
            }
            page = message::after(db, thread, view, last.head.number).await?;
        }
        Ok(transcript)
    }

    fn add(&mut self, speaker: Speaker, Message { body, .. }: &Message) {
        // The subject of a first e-mail often holds the question.
        let envelope = body.envelope.as_ref().filter(|_| self.lines.is_empty());
        let subject = envelope.map_or("", |envelope| envelope.subject.as_str());
        let whole = format!("{subject}\n{}", body.text);
        let text = shortened(whole.trim()).to_owned();
        if text.is_empty() {
            return;
        }
        self.is_shortened |= text != whole.trim();
        self.characters += text.chars().count();
        self.lines.push_back(Line { speaker, text });
        while self.characters > CHARACTERS_MAX
            && let Some(removed) = self.lines.remove(1)
        {
            self.characters -= removed.text.chars().count();
            self.is_shortened = true;
        }
    }

    /// The customer's messages, newest first.
    pub fn questions(&self) -> impl Iterator<Item = &str> {
        self.lines
            .iter()
            .rev()
            .filter(|line| line.speaker == Speaker::Customer)
            .map(|line| line.text.as_str())
    }

    /// One line for each message, so that no text can pass for another speaker's.
    #[must_use]
    pub fn to_text(&self) -> String {
        let labelled = |line: &Line| {
            let label = match line.speaker {
                Speaker::Customer => "Customer",
                Speaker::Company => "Agent",
                Speaker::Internal => "Internal note",
            };
            format!("{label}: {}", Vec::from_iter(line.text.split_whitespace()).join(" "))
        };
        Vec::from_iter(self.lines.iter().map(labelled)).join("\n")
    }
}

/// It never ends within a number, because masking would not recognise half of a card's.
fn shortened(text: &str) -> &str {
    match text.char_indices().nth(LINE_CHARACTERS_MAX) {
        Some((end, _)) => text[..end].trim_end_matches(|character: char| !character.is_alphabetic()),
        None => text,
    }
}

/// `None` for events and automatic messages.
fn speaker(Message { head, body, .. }: &Message) -> Option<Speaker> {
    let is_with_third_party =
        body.is_forward || body.marks.iter().any(|mark| matches!(mark, Mark::ThirdParty | Mark::Forward));
    match (head.kind, head.author) {
        (Kind::Notice | Kind::Event, _) => None,
        _ if is_with_third_party => Some(Speaker::Internal),
        (Kind::Note, _) => Some(Speaker::Internal),
        (Kind::Aside, _) if body.transcript.is_none() => None,
        (_, Author::System) => None,
        (_, Author::Customer) => Some(Speaker::Customer),
        (_, Author::Agent | Author::Bot) => Some(Speaker::Company),
    }
}
