//! The payloads of `NOTIFY`: the sender's id, the notification's number, a space, and signals. Signals that exceed one
//! payload are cut into parts, which one statement sends, so they arrive in a row.

/// PostgreSQL's limit is 8,000 bytes, with the sender's id and the number.
const PART_BYTES: usize = 7_900;
/// Follows the sender's id in every part but the last.
const CONTINUED: char = '+';
/// Stands between the sender's id and the number in the last part.
const NUMBERED: char = '#';

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Notification<'a> {
    pub(super) sender: &'a str,
    /// It counts the sender's notifications.
    pub(super) number: u64,
    pub(super) text: String,
}

/// The payloads for a text. An empty text has one, which shows that its sender is alive.
pub(super) fn split(sender: &str, number: u64, mut text: &str) -> Vec<String> {
    let mut payloads = Vec::new();
    while text.len() > PART_BYTES {
        let end = (0..=PART_BYTES).rfind(|end| text.is_char_boundary(*end)).unwrap_or_default();
        // PostgreSQL drops a payload that equals an earlier one of its transaction.
        payloads.push(format!("{sender}{CONTINUED}{} {}", payloads.len(), &text[..end]));
        text = &text[end..];
    }
    payloads.push(format!("{sender}{NUMBERED}{number} {text}"));
    payloads
}

/// Puts the parts together again.
#[derive(Default)]
pub(super) struct Joiner {
    text: String,
}

impl Joiner {
    /// The whole notification, once its last part has come.
    pub(super) fn add<'a>(&mut self, payload: &'a str) -> Option<Notification<'a>> {
        let (head, part) = payload.split_once(' ')?;
        self.text.push_str(part);
        if head.contains(CONTINUED) {
            return None;
        }
        let text = std::mem::take(&mut self.text);
        let (sender, number) = head.split_once(NUMBERED)?;
        Some(Notification { sender, number: number.parse().ok()?, text })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_of_any_length_arrives_whole() {
        let sender = crate::new_id();
        for text in [String::new(), "a b".to_owned(), "x".repeat(PART_BYTES), "añ ".repeat(PART_BYTES)] {
            let payloads = split(&sender, u64::MAX, &text);
            assert!(payloads.iter().all(|payload| payload.len() < 8_000));
            assert_eq!(std::collections::BTreeSet::from_iter(&payloads).len(), payloads.len());
            let mut joiner = Joiner::default();
            let whole: Vec<_> = payloads.iter().filter_map(|payload| joiner.add(payload)).collect();
            assert_eq!(whole, [Notification { sender: &sender, number: u64::MAX, text }]);
        }
    }
}
