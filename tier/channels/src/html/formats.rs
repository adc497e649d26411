//! Tracks the formats that plain text must show, because the words would mean something else without them.

use super::inline_style::declarations;
use super::sanitise::INDENT_STYLE;
use super::tokens::Tag;
use std::borrow::Cow;

/// Formats that are nested more deeply are ignored.
const OPEN_MAX: usize = 16;
/// A longer raised or lowered text is small print, and not an exponent or an index.
const SCRIPT_CHARS_MAX: usize = 20;
const ORDINAL_ENDINGS: [&str; 10] = ["st", "nd", "rd", "th", "er", "re", "e", "ème", "º", "ª"];
/// These look raised already.
const RAISED_SIGNS: &str = "®™©*†‡°";
const WITH_SCRIPT_FORMS: &str = "0123456789+-−=()";
const RAISED_FORMS: &str = "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾";
const LOWERED_FORMS: &str = "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎";

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Format {
    Struck,
    Raised,
    Lowered,
    Indented,
}

struct OpenFormat {
    format: Format,
    element: String,
    /// How many elements of the same name are open, including this one.
    depth: usize,
}

/// The formats that apply at the current place in a document.
#[derive(Default)]
pub(super) struct Formats(Vec<OpenFormat>);

impl Formats {
    pub fn open(&mut self, tag: &Tag) {
        self.0.iter_mut().filter(|open| tag.is(&open.element)).for_each(|open| open.depth += 1);
        if let Some(format) = format_of(tag).filter(|_| self.0.len() < OPEN_MAX) {
            self.0.push(OpenFormat { format, element: tag.name.clone(), depth: 1 });
        }
    }

    pub fn close(&mut self, tag: &Tag) {
        self.0.iter_mut().filter(|open| tag.is(&open.element)).for_each(|open| open.depth -= 1);
        self.0.retain(|open| open.depth > 0);
    }

    pub fn count(&self, format: Format) -> usize {
        self.0.iter().filter(|open| open.format == format).count()
    }

    /// Writes a raised or lowered text as in `10²`, `H₂O` or `2^(n+1)`. Any other text is unchanged.
    pub fn with_script<'a>(&self, text: &'a str) -> Cow<'a, str> {
        let script = self.0.iter().rev().find_map(|open| match open.format {
            Format::Raised => Some(('^', RAISED_FORMS)),
            Format::Lowered => Some(('_', LOWERED_FORMS)),
            Format::Struck | Format::Indented => None,
        });
        let Some((sign, forms)) = script else { return text.into() };
        let words = text.trim();
        let is_clear = words.chars().all(|character| RAISED_SIGNS.contains(character))
            || (sign == '^' && ORDINAL_ENDINGS.contains(&words));
        if is_clear || words.chars().nth(SCRIPT_CHARS_MAX).is_some() {
            return text.into();
        }
        let form_of =
            |character| forms.chars().nth(WITH_SCRIPT_FORMS.chars().position(|one| one == character)?);
        let written = match words.chars().map(form_of).collect::<Option<String>>() {
            Some(written) => written,
            None => format!("{sign}({words})"),
        };
        text.replacen(words, &written, 1).into()
    }
}

fn format_of(tag: &Tag) -> Option<Format> {
    match tag.name.as_str() {
        "s" | "strike" | "del" => Some(Format::Struck),
        "sup" => Some(Format::Raised),
        "sub" => Some(Format::Lowered),
        "div" if tag.get("style") == INDENT_STYLE => Some(Format::Indented),
        "span" | "font" | "a" | "b" | "strong" | "i" | "em" | "div" | "td" | "th" => format_of_style(tag),
        _ => None,
    }
}

fn format_of_style(tag: &Tag) -> Option<Format> {
    let is_inline = !tag.is_any(&["div", "td", "th"]);
    declarations(tag.get("style")).find_map(|(property, value)| match property.as_str() {
        "text-decoration" | "text-decoration-line" if value.contains("line-through") => Some(Format::Struck),
        "vertical-align" if is_inline && value == "super" => Some(Format::Raised),
        "vertical-align" if is_inline && value == "sub" => Some(Format::Lowered),
        _ => None,
    })
}
