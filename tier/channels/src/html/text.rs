//! Converts HTML to plain text.

use super::sanitise::is_link;
use super::tokens::{Tag, Token, tokens};

/// Deeper quotes and lists are written like these.
const DEPTH_MAX: usize = 8;
const PARAGRAPHS: [&str; 9] = ["p", "h1", "h2", "h3", "h4", "h5", "h6", "pre", "hr"];
const BLOCKS: [&str; 17] = [
    "div",
    "li",
    "ul",
    "ol",
    "dl",
    "dt",
    "dd",
    "table",
    "tr",
    "blockquote",
    "center",
    "address",
    "section",
    "article",
    "header",
    "footer",
    "summary",
];

/// The text of a document of any size: links as `text <address>`, items after `- ` or their number, quotes after `> `.
#[must_use]
pub fn to_text(html: &str) -> String {
    let mut writer = TextWriter::default();
    for token in tokens(html) {
        match token {
            Token::Text { text, .. } => writer.write(&text),
            Token::Open(tag) => writer.open(&tag),
            Token::Close(tag) => writer.close(&tag),
            Token::StyleSheet(_) => {}
        }
    }
    writer.end_link();
    writer.text.trim_end().to_owned()
}

/// The gap before the next character.
#[derive(Default, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Gap {
    #[default]
    None,
    Space,
    Line,
    EmptyLine,
}

enum List {
    Bullets,
    Numbers { last: usize },
}

struct Link {
    address: String,
    text_at: usize,
}

#[derive(Default)]
struct TextWriter {
    text: String,
    gap: Gap,
    bullet: String,
    quotes: usize,
    lists: Vec<List>,
    link: Option<Link>,
    is_preformatted: bool,
    /// Word writes each line as a paragraph.
    is_in_word_line: bool,
}

impl TextWriter {
    fn open(&mut self, tag: &Tag) {
        match tag.name.as_str() {
            "br" => self.break_line(),
            "p" => self.is_in_word_line = tag.get("class").contains("Mso"),
            "pre" => self.is_preformatted = true,
            "blockquote" => self.quotes += 1,
            "ul" if self.lists.len() < DEPTH_MAX => self.lists.push(List::Bullets),
            "ol" if self.lists.len() < DEPTH_MAX => self.lists.push(List::Numbers { last: 0 }),
            "li" => self.start_item(),
            "a" => self.start_link(tag.get("href")),
            "img" if !tag.get("alt").trim().is_empty() => self.write(&format!("[{}]", tag.get("alt"))),
            _ => {}
        }
        self.part(tag);
    }

    fn close(&mut self, tag: &Tag) {
        match tag.name.as_str() {
            "pre" => self.is_preformatted = false,
            "blockquote" => self.quotes = self.quotes.saturating_sub(1),
            "ul" | "ol" => drop(self.lists.pop()),
            "li" => self.bullet.clear(),
            "a" => self.end_link(),
            _ => {}
        }
        self.part(tag);
    }

    fn part(&mut self, tag: &Tag) {
        let is_line = tag.is("p") && (self.is_in_word_line || !self.lists.is_empty());
        if is_line || tag.is_any(&BLOCKS) {
            self.gap = self.gap.max(Gap::Line);
        } else if tag.is_any(&PARAGRAPHS) {
            self.gap = Gap::EmptyLine;
        } else if tag.is_any(&["td", "th"]) {
            self.gap = self.gap.max(Gap::Space);
        }
    }

    fn break_line(&mut self) {
        self.gap = if self.gap >= Gap::Line { Gap::EmptyLine } else { Gap::Line };
    }

    fn start_item(&mut self) {
        self.bullet = "  ".repeat(self.lists.len().saturating_sub(1));
        match self.lists.last_mut() {
            Some(List::Numbers { last }) => {
                *last += 1;
                self.bullet.push_str(&format!("{last}. "));
            }
            _ => self.bullet.push_str("- "),
        }
    }

    fn start_link(&mut self, address: &str) {
        self.end_link();
        self.link =
            is_link(address).then(|| Link { address: address.trim().to_owned(), text_at: self.text.len() });
    }

    fn end_link(&mut self) {
        let Some(link) = self.link.take() else { return };
        let shown = self.text[link.text_at..].trim_start_matches(['>', ' ', '\n']);
        if !shown.is_empty() && without_scheme(shown) != without_scheme(&link.address) {
            self.text.push_str(" <");
            self.text.extend(link.address.split_whitespace());
            self.text.push('>');
        }
    }

    fn write(&mut self, text: &str) {
        for character in text.chars() {
            match character {
                '\n' if self.is_preformatted => self.break_line(),
                ' ' | '\t' if self.is_preformatted => self.put(character),
                '\u{a0}' if self.gap >= Gap::Line => self.gap = Gap::EmptyLine,
                '\u{ad}' | '\u{34f}' | '\u{200b}' | '\u{feff}' => {}
                _ if character.is_whitespace() => self.gap = self.gap.max(Gap::Space),
                _ => self.put(character),
            }
        }
    }

    fn put(&mut self, character: char) {
        let gap = std::mem::take(&mut self.gap);
        let starts_line = self.text.is_empty() || gap >= Gap::Line;
        match gap {
            _ if self.text.is_empty() => {}
            Gap::None => {}
            Gap::Space => self.text.push(' '),
            Gap::Line => self.text.push('\n'),
            Gap::EmptyLine => self.text.push_str("\n\n"),
        }
        if starts_line {
            self.text.push_str(&"> ".repeat(self.quotes.min(DEPTH_MAX)));
            self.text.push_str(&std::mem::take(&mut self.bullet));
        }
        self.text.push(character);
    }
}

fn without_scheme(address: &str) -> &str {
    let bare =
        ["https://", "http://", "mailto:", "tel:"].iter().find_map(|scheme| address.strip_prefix(scheme));
    bare.unwrap_or(address).trim_end_matches('/')
}
