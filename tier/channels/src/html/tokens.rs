//! Splits HTML into tags and text. It builds no tree and does not recurse, so any input takes linear time and constant
//! stack.
//!
//! It is not a security boundary: only the sanitiser decides what reaches a browser.

use mail_parser::decoders::html::add_html_token;

/// The elements whose content is neither markup nor shown.
const INVISIBLE: [&str; 3] = ["script", "style", "title"];
const ENTITY_BYTES_MAX: usize = 34;

/// A piece of a document. Texts and attributes still have their entities.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Token<'a> {
    Text(&'a str),
    Open(Tag<'a>),
    Close(Tag<'a>),
    Sheet(&'a str),
    /// A comment, a declaration, a script or a title.
    Invisible,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Tag<'a> {
    pub name: &'a str,
    /// The tag's source text, including its angle brackets.
    pub source: &'a str,
    attributes: &'a str,
}

pub(crate) struct Attribute<'a> {
    name: &'a str,
    value: &'a str,
}

/// A token with its byte offset.
pub(crate) struct PositionedToken<'a> {
    pub at: usize,
    pub token: Token<'a>,
}

pub(crate) fn tokens(html: &str) -> impl Iterator<Item = PositionedToken<'_>> {
    let mut rest = html;
    std::iter::from_fn(move || {
        let at = html.len() - rest.len();
        Some(PositionedToken { at, token: take_token(&mut rest)? })
    })
}

/// Parses the tag at the start of a text, regardless of its context.
pub(super) fn tag_at(mut text: &str) -> Option<Tag<'_>> {
    let opening = if text.starts_with("</") { "</" } else { "<" };
    let is_tag = text.strip_prefix(opening)?.starts_with(|character: char| character.is_ascii_alphabetic());
    is_tag.then(|| take_tag(&mut text, opening))
}

impl<'a> Tag<'a> {
    pub fn is(&self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
    }

    pub fn is_any(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.is(name))
    }

    pub fn attributes(&self) -> impl Iterator<Item = Attribute<'a>> + use<'a> {
        let mut rest = self.attributes;
        std::iter::from_fn(move || take_attribute(&mut rest))
    }

    /// An attribute's value; empty if it is missing.
    pub fn get(&self, name: &str) -> &'a str {
        let found = self.attributes().find(|attribute| attribute.name.eq_ignore_ascii_case(name));
        found.map_or("", |attribute| attribute.value)
    }
}

fn take_token<'a>(rest: &mut &'a str) -> Option<Token<'a>> {
    Some(match rest.as_bytes() {
        [] => return None,
        [b'<', b'!', b'-', b'-', ..] => skip_past(rest, "-->"),
        [b'<', b'!' | b'?', ..] => skip_past(rest, ">"),
        [b'<', b'/', character, ..] if character.is_ascii_alphabetic() => Token::Close(take_tag(rest, "</")),
        [b'<', character, ..] if character.is_ascii_alphabetic() => take_opening(rest),
        [_, later @ ..] => {
            let length = later.iter().position(|byte| *byte == b'<').unwrap_or(later.len());
            Token::Text(take(rest, length + 1))
        }
    })
}

fn take_opening<'a>(rest: &mut &'a str) -> Token<'a> {
    let tag = take_tag(rest, "<");
    if !tag.is_any(&INVISIBLE) || tag.source.ends_with("/>") {
        return Token::Open(tag);
    }
    let closes = |at: &usize| rest[at + 2..].get(..tag.name.len()).is_some_and(|name| tag.is(name));
    let length = rest.match_indices("</").map(|(at, _)| at).find(closes).unwrap_or(rest.len());
    let content = take(rest, length);
    if tag.is("style") { Token::Sheet(content) } else { Token::Invisible }
}

fn take_tag<'a>(rest: &mut &'a str, opening: &str) -> Tag<'a> {
    let start = *rest;
    take(rest, opening.len());
    let name =
        take_until(rest, |character| character.is_ascii_whitespace() || matches!(character, '/' | '>'));
    let after_name = *rest;
    while take_attribute(rest).is_some() {}
    let attributes = &after_name[..after_name.len() - rest.len()];
    *rest = rest.strip_prefix('>').unwrap_or(rest);
    Tag { name, attributes, source: &start[..start.len() - rest.len()] }
}

fn take_attribute<'a>(rest: &mut &'a str) -> Option<Attribute<'a>> {
    take_until(rest, |character| !character.is_ascii_whitespace() && character != '/');
    if rest.is_empty() || rest.starts_with('>') {
        return None;
    }
    // An equals sign at the start of a name is a part of it.
    let sign = usize::from(rest.starts_with('='));
    let ends_name = |character: char| character.is_ascii_whitespace() || matches!(character, '/' | '>' | '=');
    let name = take(rest, rest[sign..].find(ends_name).map_or(rest.len(), |length| sign + length));
    let Some(after_sign) = rest.trim_ascii_start().strip_prefix('=') else {
        return Some(Attribute { name, value: "" });
    };
    *rest = after_sign.trim_ascii_start();
    let Some(quote) = rest.chars().next().filter(|character| matches!(character, '"' | '\'')) else {
        let value = take_until(rest, |character| character.is_ascii_whitespace() || character == '>');
        return Some(Attribute { name, value });
    };
    take(rest, 1);
    let value = take_until(rest, |character| character == quote);
    *rest = rest.strip_prefix(quote).unwrap_or(rest);
    Some(Attribute { name, value })
}

fn skip_past<'a>(rest: &mut &'a str, end: &str) -> Token<'a> {
    *rest = rest.split_once(end).map_or("", |(_, after)| after);
    Token::Invisible
}

fn take_until<'a>(rest: &mut &'a str, ends: impl Fn(char) -> bool) -> &'a str {
    take(rest, rest.find(ends).unwrap_or(rest.len()))
}

fn take<'a>(rest: &mut &'a str, length: usize) -> &'a str {
    let (taken, after) = rest.split_at(length);
    *rest = after;
    taken
}

/// Decodes HTML entities.
pub(crate) fn unescape(text: &str) -> String {
    let mut pieces = text.split('&');
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.bytes().take(ENTITY_BYTES_MAX).position(|byte| byte == b';') {
            Some(end) => {
                add_html_token(&mut plain, format!("&{}", &piece[..=end]).as_bytes(), false);
                plain.push_str(&piece[end + 1..]);
            }
            None => plain.extend(["&", piece]),
        }
    }
    plain
}
