//! An address as `From`, `To`, `Contact` and `Record-Route` have it: `"Name" <uri>;parameters`.
//!
//! Its parts stay as they were written, since they are sent back: rsipstack's typed URI escapes a `%` a second time.

use crate::{Name, Number};

/// The parts of one address.
#[derive(Debug, PartialEq, Eq)]
pub struct Address<'a> {
    /// With its quotes, if it has any.
    pub name: &'a str,
    pub uri: &'a str,
    pub parameters: &'a str,
}

impl<'a> Address<'a> {
    pub fn parse(text: &'a str) -> Self {
        let opening = unquoted(text).find(|&(_, sign)| sign == '<');
        let Some((opening, _)) = opening else {
            let (uri, parameters) = text.split_once(';').unwrap_or((text, ""));
            return Self { name: "", uri: uri.trim(), parameters };
        };
        let rest = &text[opening + 1..];
        let (uri, parameters) = rest.split_once('>').unwrap_or((rest, ""));
        Self { name: text[..opening].trim(), uri: uri.trim(), parameters }
    }

    /// A parameter of the header, not of the URI.
    pub fn parameter(&self, name: &str) -> Option<&'a str> {
        let mut parameters = self.parameters.split(';').filter_map(|parameter| parameter.split_once('='));
        parameters.find(|(key, _)| key.trim().eq_ignore_ascii_case(name)).map(|(_, value)| value.trim())
    }
}

/// The tag of a `From` or a `To`.
pub fn tag(address: &str) -> Option<&str> {
    Address::parse(address).parameter("tag")
}

/// The addresses of a header that lists several.
pub fn list(text: &str) -> Vec<&str> {
    let mut addresses = Vec::new();
    let mut start = 0;
    let mut is_in_uri = false;
    for (at, sign) in unquoted(text) {
        match sign {
            '<' | '>' => is_in_uri = sign == '<',
            ',' if !is_in_uri => {
                addresses.push(text[start..at].trim());
                start = at + 1;
            }
            _ => {}
        }
    }
    addresses.push(text[start..].trim());
    addresses
}

/// The characters outside quotes, with their places.
fn unquoted(text: &str) -> impl Iterator<Item = (usize, char)> {
    let mut is_quoted = false;
    let mut is_escaped = false;
    text.char_indices().filter(move |&(_, sign)| {
        is_quoted ^= sign == '"' && !is_escaped;
        is_escaped = is_quoted && sign == '\\' && !is_escaped;
        !is_quoted
    })
}

/// The URI of a number at a host.
pub fn uri(number: &Number, host: &str) -> String {
    format!("sip:{}@{host}", number.as_str().replace('#', "%23"))
}

/// A URI with the name that is shown for it.
pub fn named(name: Option<&Name>, uri: &str) -> String {
    match name {
        Some(name) => format!("\"{}\" <{uri}>", name.as_str()),
        None => format!("<{uri}>"),
    }
}
