//! The payloads of `NOTIFY`: the sender's id, a space, and signals. Signals that exceed one payload are cut into parts,
//! which one statement sends, so they arrive in a row.

/// PostgreSQL's limit is 8,000 bytes, with the sender's id.
const PART_BYTES: usize = 7_900;
/// Follows the sender's id in every part but the last.
const CONTINUED: char = '+';

/// The payloads for a text. An empty text has one, which shows that its sender is alive.
pub(super) fn split(sender: &str, mut text: &str) -> Vec<String> {
    let mut payloads = Vec::new();
    while text.len() > PART_BYTES {
        let end = (0..=PART_BYTES).rfind(|end| text.is_char_boundary(*end)).unwrap_or_default();
        // PostgreSQL drops a payload that equals an earlier one of its transaction.
        payloads.push(format!("{sender}{CONTINUED}{} {}", payloads.len(), &text[..end]));
        text = &text[end..];
    }
    payloads.push(format!("{sender} {text}"));
    payloads
}

/// Puts the parts together again.
#[derive(Default)]
pub(super) struct Joiner {
    text: String,
}

impl Joiner {
    /// The sender and its whole text, once the last part has come.
    pub(super) fn add<'a>(&mut self, payload: &'a str) -> Option<(&'a str, String)> {
        let (sender, part) = payload.split_once(' ')?;
        self.text.push_str(part);
        (!sender.contains(CONTINUED)).then(|| (sender, std::mem::take(&mut self.text)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_of_any_length_arrives_whole() {
        for text in [String::new(), "a b".to_owned(), "x".repeat(PART_BYTES), "añ ".repeat(PART_BYTES)] {
            let payloads = split("sender", &text);
            assert!(payloads.iter().all(|payload| payload.len() < 8_000));
            assert_eq!(std::collections::BTreeSet::from_iter(&payloads).len(), payloads.len());
            let mut joiner = Joiner::default();
            let whole: Vec<_> = payloads.iter().filter_map(|payload| joiner.add(payload)).collect();
            assert_eq!(whole, [("sender", text)]);
        }
    }
}
