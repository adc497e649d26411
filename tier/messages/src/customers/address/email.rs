//! E-mail addresses. The normal form is bare, in lower case, and has its host in Unicode.

use crate::base::limits::NAME_MAX;
use idna::uts46::{AsciiDenyList, DnsLength, Hyphens, Uts46};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Pairs of marks around an address. Curly apostrophes are straight by then.
const WRAPPINGS: [&str; 11] = ["<>", "()", "[]", "''", "\"\"", "“”", "„“", "«»", "»«", "‹›", "「」"];
/// The signs that RFC 5322 allows before the `@`.
const SIGNS: &str = ".!#$%&'*+-/=?^_`{|}~";

/// The normal form of a text that holds one address.
pub(crate) fn normal(typed: &str) -> Option<String> {
    let plain: String = typed.chars().filter_map(straight).nfkc().filter_map(straight).collect();
    let mut text = plain.clone();
    while let Some(inner) = unwrapped(&text) {
        text = inner;
    }
    let normal = bare(&text)?;
    let words = plain.split(|c: char| " <>()[],;:".contains(c));
    let mut others = words.filter_map(|word| bare(word.trim_matches(|c: char| !c.is_alphanumeric())));
    // Of a list of addresses, the last would pass as an address with a name before it.
    let is_alone = plain.matches('@').count() <= 1 || others.all(|other| other == normal);
    is_alone.then_some(normal)
}

/// Whether an address that a provider has verified equals a stored one, with its host in either form. Unlike typed text
/// it must match exactly, because a look-alike is another person's mailbox.
#[must_use]
pub fn is_same(stored: &str, trusted: &str) -> bool {
    let ascii = || {
        let (user, host) = stored.split_once('@')?;
        Some(format!("{user}@{}", ascii_host(host)?))
    };
    stored.eq_ignore_ascii_case(trusted) || ascii().is_some_and(|ascii| ascii.eq_ignore_ascii_case(trusted))
}

/// Undoes the typography of phones and word processors.
fn straight(c: char) -> Option<char> {
    match c {
        '‘' | '’' | 'ʼ' | '´' | '′' => Some('\''),
        '\u{2010}'..='\u{2013}' | '\u{2212}' => Some('-'),
        '\u{ad}' | '\u{2060}' => None,
        _ => Some(c),
    }
}

/// A text without its outermost wrapping, if it has one. The result is shorter.
fn unwrapped(text: &str) -> Option<String> {
    let trimmed = text.trim_start().trim_end_matches([' ', '.', ',', ';', '。']);
    if trimmed.len() < text.len() {
        return Some(trimmed.to_owned());
    }
    let within = |pair: &str| text.strip_prefix(pair.chars().next()?)?.strip_suffix(pair.chars().last()?);
    let inner = without_name(text).or_else(|| WRAPPINGS.into_iter().find_map(within));
    if let Some(inner) = inner.or_else(|| after_scheme(text, "smtp:")) {
        return Some(inner.to_owned());
    }
    let link = after_scheme(text, "mailto:")?;
    let recipient = link.split_once('?').map_or(link, |(recipient, _)| recipient);
    Some(percent_encoding::percent_decode_str(recipient).decode_utf8().ok()?.into_owned())
}

/// The address of `Ana <ana@example.com>`, `Ana [mailto:ana@example.com]` or `ana@example.com (Ana)`.
fn without_name(text: &str) -> Option<&str> {
    [('<', '>'), ('[', ']'), ('(', ')')].into_iter().find_map(|(open, close)| {
        let (before, within) = text.strip_suffix(close)?.rsplit_once(open)?;
        [within, before].into_iter().find(|part| part.contains('@'))
    })
}

fn after_scheme<'a>(text: &'a str, scheme: &str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(scheme.len())?;
    start.eq_ignore_ascii_case(scheme).then_some(rest)
}

fn bare(text: &str) -> Option<String> {
    let (user, host) = text.split_once('@')?;
    let normal = format!("{}@{}", normal_user(user)?, normal_host(host)?);
    (normal.chars().count() <= NAME_MAX).then_some(normal)
}

fn normal_user(user: &str) -> Option<String> {
    let unquoted = user.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(user);
    let user: String =
        unquoted.chars().filter_map(straight).nfkc().collect::<String>().to_lowercase().nfc().collect();
    let is_allowed = |c: char| c.is_alphanumeric() || is_combining_mark(c) || SIGNS.contains(c);
    // A leading apostrophe is half a wrapping, or a spreadsheet's mark for text.
    (!user.is_empty() && !user.starts_with('\'') && user.chars().all(is_allowed)).then_some(user)
}

fn normal_host(host: &str) -> Option<String> {
    let ascii = ascii_host(host)?;
    let is_name =
        ascii.contains('.') && ascii.chars().all(|c| c.is_ascii_alphanumeric() || ".-_".contains(c));
    let (unicode, outcome) = Uts46::new().to_unicode(ascii.as_bytes(), AsciiDenyList::URL, Hyphens::Allow);
    (is_name && outcome.is_ok()).then(|| unicode.into_owned())
}

fn ascii_host(host: &str) -> Option<String> {
    let ascii = Uts46::new().to_ascii(host.as_bytes(), AsciiDenyList::URL, Hyphens::Allow, DnsLength::Verify);
    ascii.ok().map(Into::into)
}
