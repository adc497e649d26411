//! The passages that a redaction looks for in the rest of a conversation.

/// Replaces the removed text.
pub(crate) const BAR: &str = "████";
/// A shorter passage may occur by chance.
const DISTINCT_CHARS_MIN: usize = 6;
/// The most lines of a removed message that are looked for one by one.
const LINES_MAX: usize = 100;

/// A removed text, and the forms in which rules and flows copy it.
pub(crate) struct Passages(Vec<String>);

fn is_distinct(passage: &str) -> bool {
    passage.chars().count() >= DISTINCT_CHARS_MIN
}

impl Passages {
    pub(crate) fn of(text: &str) -> Self {
        let text = text.trim();
        let lines = text.lines().map(str::trim).filter(|line| is_distinct(line)).take(LINES_MAX);
        let mut passages: Vec<String> = [text].into_iter().chain(lines).map(str::to_owned).collect();
        let digits = text.replace([' ', '-'], "");
        if digits.bytes().all(|byte| byte.is_ascii_digit()) {
            passages.push(digits);
        }
        passages.retain(|passage| !passage.is_empty() && !BAR.contains(passage.as_str()));
        passages.dedup();
        Self(passages)
    }

    /// Whether the text is long enough that another occurrence is no coincidence.
    pub(crate) fn is_distinct(&self) -> bool {
        self.0.first().is_some_and(|text| is_distinct(text))
    }

    /// Removes them from texts; a short one only where it is a whole word. True if any was found.
    pub(crate) fn remove_from<'a>(&self, texts: impl IntoIterator<Item = &'a mut String>) -> bool {
        let mut is_found = false;
        for text in texts {
            for passage in &self.0 {
                let cleaned = if is_distinct(passage) {
                    text.replace(passage, BAR)
                } else {
                    without_word(text, passage)
                };
                is_found |= cleaned != *text;
                *text = cleaned;
            }
        }
        is_found
    }
}

fn without_word(text: &str, word: &str) -> String {
    let mut cleaned = String::new();
    let mut copied = 0;
    for (start, _) in text.match_indices(word) {
        let end = start + word.len();
        if !text[..start].ends_with(char::is_alphanumeric) && !text[end..].starts_with(char::is_alphanumeric)
        {
            cleaned.push_str(&text[copied..start]);
            cleaned.push_str(BAR);
            copied = end;
        }
    }
    cleaned + &text[copied..]
}
