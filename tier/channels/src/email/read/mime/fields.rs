//! Parses header fields as text, addresses, message ids and dates.

use super::parameters::Parameters;
use super::{Headers, encoded_words};
use crate::email::read::Mailbox;
use mail_parser::parsers::MessageStream;
use mail_parser::{Addr, DateTime};

/// The addresses that are read of `To`, or of any other field.
const MAILBOXES_MAX: usize = 1000;

impl Headers<'_> {
    pub fn text(&self, name: &str) -> String {
        encoded_words::decode(&self.get(name))
    }

    pub fn parameters(&self, name: &str) -> Parameters {
        Parameters::parse(&self.get(name))
    }

    /// The first word of a field, in lower case.
    pub fn word(&self, name: &str) -> String {
        self.parameters(name).kind
    }

    pub fn mailboxes(&self, name: &str) -> Vec<Mailbox> {
        self.all(name).flat_map(|value| mailboxes(&value)).take(MAILBOXES_MAX).collect()
    }

    /// The ids in angle brackets, or the whole value if it is a single word.
    pub fn ids(&self, name: &str) -> Vec<String> {
        // Python's library writes a long id as encoded words.
        let value = if self.get(name).contains('<') { self.get(name) } else { self.text(name) };
        let value = value.replace(char::is_control, " ");
        if !value.contains(['<', ' ']) && !value.is_empty() {
            return vec![value];
        }
        let bracketed = value.split('<').skip(1).filter_map(|piece| piece.split_once('>'));
        bracketed.map(|(id, _)| id.replace(' ', "")).filter(|id| !id.is_empty()).collect()
    }

    /// `Date`, in Unix milliseconds.
    pub fn date(&self) -> Option<i64> {
        let date = DateTime::parse_rfc822(&format!("{}\n", self.get("date"))).filter(DateTime::is_valid)?;
        Some(date.to_timestamp() * 1000)
    }
}

fn mailboxes(value: &str) -> Vec<Mailbox> {
    let line = format!("{}\n", encoded_words::joined(value));
    let parsed = MessageStream::new(line.as_bytes()).parse_address();
    parsed.as_address().map(|list| list.iter().filter_map(mailbox).collect()).unwrap_or_default()
}

fn mailbox(parsed: &Addr) -> Option<Mailbox> {
    let name = encoded_words::one_line(parsed.name().unwrap_or_default());
    let address = encoded_words::one_line(parsed.address()?);
    // The parser takes a quoted local part for a name.
    if address.starts_with('@') && !name.is_empty() {
        let is_plain = name.chars().all(|c| c.is_alphanumeric() || ".+-_'".contains(c));
        let local = if is_plain { name } else { format!("\"{}\"", name.replace(['"', '\\'], "")) };
        return Some(Mailbox { name: String::new(), address: local + &address });
    }
    (!address.is_empty()).then_some(Mailbox { name, address })
}
