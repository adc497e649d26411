//! Decides whether the sender is verified, from the topmost `Authentication-Results` header (RFC 8601).

use super::mime::Headers;
use super::{Authentication, Mailbox};

pub fn of(headers: &Headers, from: &[Mailbox]) -> Option<Authentication> {
    let value = headers.all("authentication-results").next()?;
    let bare = without_free_text(&value.to_ascii_lowercase());
    let first_word = bare.split(';').next()?.split_whitespace().next().unwrap_or_default();
    let server = if first_word.contains('=') { "" } else { first_word };
    let domain = only_domain(headers, from);
    let verifies_sender =
        domain.is_some_and(|domain| bare.split(';').any(|result| verifies(result, &domain)));
    Some(Authentication { server: server.to_owned(), verifies_sender })
}

fn only_domain(headers: &Headers, from: &[Mailbox]) -> Option<String> {
    let [sender] = from else { return None };
    let (_, domain) = sender.address.split_once('@')?;
    let is_only = !headers.is_cut && headers.all("from").count() == 1;
    (is_only && !domain.is_empty() && !domain.contains('@')).then(|| domain.to_ascii_lowercase())
}

fn verifies(result: &str, domain: &str) -> bool {
    let property = |name| result.split_whitespace().find_map(|word| word.strip_prefix(name));
    let named = match result.split_whitespace().next() {
        Some("dmarc=pass") => property("header.from="),
        Some("dkim=pass") => property("header.d=").or_else(|| property("header.i=")),
        _ => None,
    };
    named.and_then(|named| named.rsplit('@').next()) == Some(domain)
}

/// Comments and quoted strings may repeat a sender's words, which must not be read as results.
fn without_free_text(value: &str) -> String {
    let mut bare = String::new();
    let mut comments = 0_usize;
    let mut is_quoted = false;
    let mut characters = value.chars();
    while let Some(character) = characters.next() {
        match character {
            '\\' => drop(characters.next()),
            '"' if comments == 0 => is_quoted = !is_quoted,
            _ if is_quoted => {
                bare.push(if character == ';' || character.is_whitespace() { '_' } else { character })
            }
            '(' => comments += 1,
            ')' => {
                comments = comments.saturating_sub(1);
                bare.push(' ');
            }
            _ if comments == 0 => bare.push(character),
            _ => {}
        }
    }
    bare
}
