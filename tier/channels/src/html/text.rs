//! Converts HTML to plain text.

use super::formats::{Format, Formats};
use super::sanitise::is_link;
use super::table::Table;
use super::tokens::{Tag, Token, tokens};

/// Deeper quotes and lists are written like these.
const DEPTH_MAX: usize = 8;
const STRIKE_MARK: &str = "~~";
const INDENT: &str = "    ";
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

/// The text of a document of any size: links as `text <address>`, items after `- ` or their number, quotes after `> `,
/// struck-out words between `~~`, and the columns of a table between `|`.
#[must_use]
pub fn to_text(html: &str) -> String {
    let mut writer = TextWriter::default();
    let mut tokens = tokens(html);
    while let Some(token) = tokens.next() {
        let table = match &token {
            Token::Open(tag) if tag.is("table") => Table::read(html, tag),
            _ => None,
        };
        match table {
            Some(table) => {
                writer.write_table(&table);
                tokens.find(|token| matches!(token, Token::Close(tag) if tag.is("table")));
            }
            None => writer.take(&token),
        }
    }
    writer.finish()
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
    /// `style` is the list's `type`, such as `a` for letters.
    Numbers {
        next: usize,
        style: String,
    },
}

struct Link {
    address: String,
    /// Where its first character is, once it has one.
    text_at: Option<usize>,
}

#[derive(Default)]
pub(super) struct TextWriter {
    text: String,
    gap: Gap,
    bullet: String,
    quotes: usize,
    lists: Vec<List>,
    link: Option<Link>,
    formats: Formats,
    /// Whether the text has a mark for struck-out words that is not closed yet.
    is_strike_open: bool,
    is_preformatted: bool,
    /// Word writes each line as a paragraph.
    is_in_word_line: bool,
}

impl TextWriter {
    pub fn take(&mut self, token: &Token) {
        match token {
            Token::Text { text, .. } => self.write(&self.formats.with_script(text)),
            Token::Open(tag) => self.open(tag),
            Token::Close(tag) => self.close(tag),
            Token::StyleSheet(_) => {}
        }
    }

    pub fn finish(mut self) -> String {
        self.end_link();
        self.end_strike();
        self.text.trim_end().to_owned()
    }

    fn write_table(&mut self, table: &Table) {
        for line in table.caption.lines().map(str::to_owned).chain(table.lines()) {
            self.gap = self.gap.max(Gap::Line);
            line.chars().for_each(|character| self.put(character));
        }
        self.gap = self.gap.max(Gap::Line);
    }

    fn open(&mut self, tag: &Tag) {
        self.formats.open(tag);
        match tag.name.as_str() {
            "br" => self.break_line(),
            "p" => self.is_in_word_line = tag.get("class").contains("Mso"),
            "pre" => self.is_preformatted = true,
            "blockquote" => self.quotes += 1,
            "ul" if self.lists.len() < DEPTH_MAX => self.lists.push(List::Bullets),
            "ol" if self.lists.len() < DEPTH_MAX => {
                let next = tag.get("start").parse::<u16>().map_or(1, usize::from);
                self.lists.push(List::Numbers { next, style: tag.get("type").to_owned() });
            }
            "li" => self.start_item(),
            "a" => self.start_link(tag.get("href")),
            "img" if !tag.get("alt").trim().is_empty() => self.write(&format!("[{}]", tag.get("alt"))),
            _ => {}
        }
        self.part(tag);
    }

    fn close(&mut self, tag: &Tag) {
        self.formats.close(tag);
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
            Some(List::Numbers { next, style }) => {
                self.bullet.push_str(&format!("{}. ", item_number(*next, style)));
                *next += 1;
            }
            _ => self.bullet.push_str("- "),
        }
    }

    fn start_link(&mut self, address: &str) {
        self.end_link();
        self.link = is_link(address).then(|| Link { address: address.trim().to_owned(), text_at: None });
    }

    fn end_link(&mut self) {
        let Some(Link { address, text_at: Some(text_at) }) = self.link.take() else { return };
        if without_scheme(&self.text[text_at..]) != without_scheme(&address) {
            self.text.push_str(" <");
            self.text.extend(address.split_whitespace());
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
        let is_struck = self.formats.count(Format::Struck) > 0;
        if starts_line || !is_struck {
            self.end_strike();
        }
        match gap {
            _ if self.text.is_empty() => {}
            Gap::None => {}
            Gap::Space => self.text.push(' '),
            Gap::Line => self.text.push('\n'),
            Gap::EmptyLine => self.text.push_str("\n\n"),
        }
        if starts_line {
            self.text.push_str(&"> ".repeat(self.quotes.min(DEPTH_MAX)));
            self.text.push_str(&INDENT.repeat(self.formats.count(Format::Indented).min(DEPTH_MAX)));
            self.text.push_str(&std::mem::take(&mut self.bullet));
        }
        if is_struck && !std::mem::replace(&mut self.is_strike_open, true) {
            self.text.push_str(STRIKE_MARK);
        }
        if let Some(link) = &mut self.link {
            link.text_at.get_or_insert(self.text.len());
        }
        self.text.push(character);
    }

    fn end_strike(&mut self) {
        if std::mem::take(&mut self.is_strike_open) {
            self.text.push_str(STRIKE_MARK);
        }
    }
}

/// A list item's number in the list's style, so that "see point b" still refers to something.
fn item_number(number: usize, style: &str) -> String {
    const ROMAN_ONES: [&str; 10] = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"];
    let written = match (style, u8::try_from(number)) {
        ("a" | "A", Ok(letter @ 1..=26)) => char::from(b'a' + letter - 1).to_string(),
        ("i" | "I", Ok(1..=39)) => "x".repeat(number / 10) + ROMAN_ONES[number % 10],
        _ => number.to_string(),
    };
    if matches!(style, "A" | "I") { written.to_ascii_uppercase() } else { written }
}

fn without_scheme(address: &str) -> &str {
    let bare =
        ["https://", "http://", "mailto:", "tel:"].iter().find_map(|scheme| address.strip_prefix(scheme));
    bare.unwrap_or(address).trim_end_matches('/')
}
