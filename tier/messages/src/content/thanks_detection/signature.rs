//! Finds a signature that no `--` line introduces.

use super::vocabulary::{AROUND_CLOSINGS, CLOSINGS, DEVICES, IN_TITLES, REQUESTS, SENT, has};
use super::{Names, words};

const LINES_MAX: usize = 8;
const LINE_WORDS_MAX: usize = 8;

/// The text without its signature. That starts below the first line with a closing or a name, and every further line
/// must look like a title or like contact details.
pub(super) fn remove(text: &str, names: &Names) -> String {
    let mut lines: Vec<&str> = text.lines().take(1).collect();
    lines.extend(text.lines().skip(1).filter(|line| !words(line).is_empty() && !names_device(line)));
    let begins_at = |at: &usize| {
        is_closing_or_name(lines[*at], names) && lines[at + 1..].iter().all(|line| is_contact_detail(line))
    };
    let earliest = lines.len().saturating_sub(LINES_MAX).max(1);
    let start = (earliest..lines.len()).find(begins_at).unwrap_or(lines.len());
    lines[..start].join("\n")
}

fn names_device(line: &str) -> bool {
    let words = words(line);
    words.len() > 2 && has(SENT, &words[0]) && words[1..].iter().all(|word| has(DEVICES, word))
}

fn is_closing_or_name(line: &str, names: &Names) -> bool {
    let words = words(line);
    let is_essential = |word: &String| has(CLOSINGS, word) || names.has(word);
    words.iter().any(is_essential)
        && words.iter().all(|word| is_essential(word) || has(AROUND_CLOSINGS, word))
}

fn is_contact_detail(line: &str) -> bool {
    let is_link = |word: &str| word.contains('@') || word.contains("www.") || word.contains("://");
    let fits = |word: &str| {
        let parts = words(word);
        let is_capitalised =
            word.chars().find(|letter| letter.is_alphabetic()).is_none_or(char::is_uppercase);
        let is_request = parts.iter().any(|part| has(REQUESTS, part));
        !is_request && (is_capitalised || parts.iter().all(|part| has(IN_TITLES, part)))
    };
    !line.contains(['?', '!'])
        && line.split_whitespace().count() <= LINE_WORDS_MAX
        && line.split_whitespace().all(|word| is_link(word) || fits(word))
}
