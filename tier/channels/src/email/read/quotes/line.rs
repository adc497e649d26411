//! Classifies one line of an e-mail's text, for the detection of quotes and signatures.

use super::words;

/// Lines that mail clients generate are never longer than this.
const MARK_BYTES_MAX: usize = 400;
const DEVICE_LINE_BYTES_MAX: usize = 100;
/// A company's name has fewer words, and may also end in a full stop.
const SENTENCE_WORDS_MIN: usize = 4;

pub struct Line<'a> {
    /// The byte of the text at which it starts.
    pub at: usize,
    text: &'a str,
    /// Without quote marks, in lower case; empty for a long line.
    pub words: String,
}

/// Whether a line announces a forwarded e-mail.
pub fn announces_forward(line: &str) -> bool {
    Line::new(0, line).announces_forward()
}

impl<'a> Line<'a> {
    pub fn new(at: usize, line: &'a str) -> Self {
        let text = line.trim();
        let unquoted = text.trim_start_matches(['>', ' ']);
        let words = if unquoted.len() <= MARK_BYTES_MAX { unquoted.to_lowercase() } else { String::new() };
        Self { at, text, words }
    }

    pub fn is_blank(&self) -> bool {
        self.text.is_empty()
    }

    pub fn is_quoted(&self) -> bool {
        self.text.starts_with('>')
    }

    /// Whether it is blank or a rule.
    pub fn is_filler(&self) -> bool {
        self.text.chars().all(|letter| "-_=*~+#ᐧ ".contains(letter))
    }

    pub fn letters(&self) -> usize {
        self.text.chars().filter(|letter| letter.is_alphanumeric()).count()
    }

    pub fn is_sentence(&self) -> bool {
        self.text.ends_with(['?', '!', '？', '。'])
            || self.text.ends_with('.') && self.text.split_whitespace().count() >= SENTENCE_WORDS_MIN
    }

    pub fn is_signature_mark(&self) -> bool {
        self.text == "--"
    }

    pub fn names_device(&self) -> bool {
        let shown = self.words.split('<').next().unwrap_or_default();
        shown.len() <= DEVICE_LINE_BYTES_MAX
            && !self.is_quoted()
            && !shown.contains([',', '?'])
            && words::SENT_FROM.iter().any(|start| shown.starts_with(start))
            && self.has_any(words::DEVICES)
    }

    pub fn announces_forward(&self) -> bool {
        let start = self.text.trim_start_matches(['>', ' ']);
        if start.starts_with("--") {
            // Some programs put the whole forward on this line.
            let start = start[..start.floor_char_boundary(MARK_BYTES_MAX)].to_lowercase();
            return words::FORWARDS.iter().any(|words| start.contains(words));
        }
        self.ends_in_colon() && self.has_any(words::FORWARDS)
    }

    pub fn announces_original(&self) -> bool {
        self.words.starts_with(['-', '_', '#', '='])
            && !self.words.starts_with("- ")
            && self.has_any(words::ORIGINALS)
    }

    pub fn ends_in_colon(&self) -> bool {
        self.words.ends_with([':', '：'])
    }

    /// The word before its colon, as in `From: Ana`.
    pub fn label(&self) -> Option<&str> {
        Some(self.words.split_once([':', '：'])?.0.trim_matches(['*', ' ', '\u{a0}', '\u{200e}', '\u{200f}']))
    }

    pub fn has_any(&self, list: &[&str]) -> bool {
        list.iter().any(|words| self.words.contains(words))
    }
}
