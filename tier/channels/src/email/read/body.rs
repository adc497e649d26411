//! An e-mail's body, as text and as HTML.

use super::mime::charset;
use crate::html;

const PLACEHOLDER_BYTES_MAX: usize = 600;
/// How much of the HTML's text a suspected placeholder is compared with.
const COMPARED_BYTES_MAX: usize = 8 << 10;
/// The words by which a plain part refers its reader to the HTML. Most languages use the first.
const PLACEHOLDER_WORDS: [&str; 12] = [
    "html",
    "mime",
    "plain text",
    "text version",
    "mail client",
    "mail reader",
    "browser",
    "navegador",
    "navigateur",
    "cliente de correo",
    "texto plano",
    "mail-programm",
];

#[derive(Default)]
pub struct Body {
    pub text: String,
    /// Whether some of the text was written as text, and not made of HTML.
    has_plain: bool,
    /// The whole body as HTML. Empty if no part was HTML.
    html: String,
}

impl Body {
    pub fn of_text(text: &str) -> Self {
        let text = tidy(text);
        Self { has_plain: !text.is_empty(), text, html: String::new() }
    }

    pub fn of_html(html: &str) -> Self {
        let html = tidy(html);
        Self { text: tidy(&html::to_text(&html)), has_plain: false, html }
    }

    pub fn html(&self) -> &str {
        &self.html
    }

    pub fn is_empty(&self) -> bool {
        self.text.is_empty() && self.html.is_empty()
    }

    /// Appends the next part.
    pub fn append(&mut self, next: Self) {
        if self.html.is_empty() && !next.html.is_empty() {
            self.html = as_html(&self.text);
        }
        if !next.html.is_empty() {
            self.html.push_str(&next.html);
        } else if !self.html.is_empty() {
            self.html.push_str(&as_html(&next.text));
        }
        if !self.text.is_empty() && !next.text.is_empty() {
            self.text.push_str("\n\n");
        }
        self.text.push_str(&next.text);
        self.has_plain |= next.has_plain;
    }

    /// Fills in the missing text or HTML from an alternative part.
    pub fn complete(&mut self, other: Self) {
        let is_better = match (self.has_plain, other.has_plain) {
            (false, true) => !is_placeholder(&other.text, &self.text),
            (true, false) => is_placeholder(&self.text, &other.text),
            _ => false,
        };
        if self.text.is_empty() || is_better {
            self.text = other.text;
            self.has_plain = other.has_plain;
        }
        if !other.html.is_empty() {
            self.html = other.html;
        }
    }
}

/// Whether a plain part only says something like "This message is in HTML format", which the HTML does not say.
fn is_placeholder(plain: &str, text_of_html: &str) -> bool {
    if plain.len() > PLACEHOLDER_BYTES_MAX || text_of_html.is_empty() {
        return false;
    }
    let characters =
        |text: &str| text.to_lowercase().replace(|character: char| !character.is_alphanumeric(), "");
    let without_links: Vec<&str> = plain.split_whitespace().filter(|word| !word.contains("://")).collect();
    let said = without_links.join(" ").to_lowercase();
    let refers_to_html = PLACEHOLDER_WORDS.iter().any(|words| said.contains(words));
    let compared = &text_of_html[..text_of_html.floor_char_boundary(COMPARED_BYTES_MAX)];
    refers_to_html && !characters(compared).contains(&characters(&said))
}

/// Removes control characters, and empty lines at the start and end.
fn tidy(text: &str) -> String {
    let lines = text.replace("\r\n", "\n").replace('\r', "\n");
    let is_printable = |character: &char| !character.is_control() || matches!(character, '\n' | '\t');
    let printable: String = lines.chars().map(charset::fix).filter(is_printable).collect();
    printable.trim_start_matches('\n').trim_end().to_owned()
}

fn as_html(text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    let escaped = text.replace('&', "&amp;").replace('<', "&lt;");
    format!(r#"<p style="white-space:pre-wrap">{escaped}</p>"#)
}
