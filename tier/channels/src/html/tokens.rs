//! Collects the events of the `html5gum` tokeniser into tags and text. No tree is built, so any depth of nesting takes
//! linear time.
//!
//! This is not a security boundary: only the sanitiser decides what reaches a browser.

use html5gum::emitters::callback::{Callback, CallbackEmitter, CallbackEvent};
use html5gum::{Span, State, Tokenizer};
use std::ops::Range;

/// The most attributes of one tag. The sanitiser's time grows with the square of their number.
pub(super) const ATTRIBUTES_MAX: usize = 200;
/// The elements whose content is neither markup nor shown.
const INVISIBLE: [&str; 3] = ["script", "style", "title"];

/// A piece of a document, with its entities decoded. Comments and the content of scripts and titles are left out.
pub(crate) enum Token {
    Text { text: String, at: usize },
    Open(Tag),
    Close(Tag),
    StyleSheet(String),
}

#[derive(Default)]
pub(crate) struct Tag {
    /// In lower case.
    pub name: String,
    /// Where the tag is in the document, including its angle brackets.
    pub span: Range<usize>,
    attributes: Vec<Attribute>,
    has_invisible_content: bool,
}

pub(crate) struct Attribute {
    name: String,
    pub value: String,
    /// Where the value is in the document, without its quotes.
    pub span: Range<usize>,
}

impl Tag {
    pub fn is(&self, name: &str) -> bool {
        self.name == name
    }

    pub fn is_any(&self, names: &[&str]) -> bool {
        names.contains(&self.name.as_str())
    }

    pub fn attribute(&self, name: &str) -> Option<&Attribute> {
        self.attributes.iter().find(|attribute| attribute.name == name)
    }

    /// An attribute's value, or an empty string if it is missing.
    pub fn get(&self, name: &str) -> &str {
        self.attribute(name).map_or("", |attribute| &attribute.value)
    }
}

pub(crate) fn tokens(html: &str) -> impl Iterator<Item = Token> {
    let mut tokenizer = Tokenizer::new_with_emitter(html, CallbackEmitter::new(Collector::default()));
    std::iter::from_fn(move || {
        let Ok(token) = tokenizer.next()?;
        if matches!(&token, Token::Open(tag) if tag.has_invisible_content) {
            tokenizer.set_state(State::RawText);
        }
        Some(token)
    })
}

#[derive(Default)]
struct Collector {
    tag: Tag,
    attribute_name: String,
    /// The name of the invisible element that is open.
    invisible: Option<String>,
}

impl Callback<Token, usize> for Collector {
    fn handle_event(&mut self, event: CallbackEvent<'_>, span: Span<usize>) -> Option<Token> {
        let span = span.start..span.end;
        let string = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        match event {
            CallbackEvent::OpenStartTag { name } => {
                self.tag = Tag { name: string(name), span, ..Tag::default() };
                None
            }
            CallbackEvent::AttributeName { name } => {
                self.attribute_name = string(name);
                None
            }
            CallbackEvent::AttributeValue { value } if self.tag.attributes.len() < ATTRIBUTES_MAX => {
                let name = std::mem::take(&mut self.attribute_name);
                self.tag.attributes.push(Attribute { name, value: string(value), span });
                None
            }
            CallbackEvent::CloseStartTag { self_closing } => {
                let mut tag = std::mem::take(&mut self.tag);
                tag.span.end = span.end;
                // Unlike a browser, we do not let XHTML's `<title/>` hide the rest of the text.
                tag.has_invisible_content = tag.is_any(&INVISIBLE) && !self_closing;
                self.invisible = tag.has_invisible_content.then(|| tag.name.clone());
                Some(Token::Open(tag))
            }
            CallbackEvent::EndTag { name } => {
                self.invisible = None;
                Some(Token::Close(Tag { name: string(name), span, ..Tag::default() }))
            }
            CallbackEvent::String { value } => match self.invisible.as_deref() {
                None => Some(Token::Text { text: string(value), at: span.start }),
                Some("style") => Some(Token::StyleSheet(string(value))),
                Some(_) => None,
            },
            _ => None,
        }
    }
}

pub(super) struct TagSize {
    pub bytes: usize,
    pub attributes: usize,
}

/// Measures the tag at the start of a text, if there is one. A tag that is never closed extends to the end.
pub(super) fn measure_tag(text: &str) -> Option<TagSize> {
    let name = text.strip_prefix("</").or_else(|| text.strip_prefix('<'))?;
    if !name.starts_with(|first: char| first.is_ascii_alphabetic()) {
        return None;
    }
    let mut attributes = 0;
    let find_end = |event: CallbackEvent<'_>, span: Span<usize>| {
        attributes += usize::from(matches!(event, CallbackEvent::AttributeName { .. }));
        let is_end = matches!(event, CallbackEvent::CloseStartTag { .. } | CallbackEvent::EndTag { .. });
        is_end.then_some(span.end)
    };
    let end = Tokenizer::new_with_emitter(text, CallbackEmitter::new(find_end)).flatten().next();
    Some(TagSize { bytes: end.unwrap_or(text.len()), attributes })
}
