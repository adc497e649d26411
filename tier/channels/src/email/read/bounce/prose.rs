//! Extracts the recipients, status and reason from the human-readable part of a bounce.

use crate::email::read::{Bounce, Mail};

const RECIPIENTS_MAX: usize = 100;
const REASON_LINES_MAX: usize = 4;
/// The prefixes of lines of the returned e-mail, where the report's own words have ended.
const RETURNED: [&str; 6] =
    ["received:", "return-path:", "x-received:", "dkim-signature:", "message-id:", "mime-version:"];
/// The prefixes of lines that describe that e-mail, and name no failure.
const DESCRIPTIONS: [&str; 5] = ["to:", "from:", "cc:", "subject:", "sender:"];
/// Headings that have no colon or other mark.
const HEADINGS: [&str; 6] =
    ["reason", "error", "details", "error details", "technical details", "diagnostic information"];
/// The words of a heading above the reason, and of one above the returned e-mail.
const REASON_WORDS: [&str; 4] = ["response was", "reason", "technical details", "error was"];
const COPY_WORDS: [&str; 2] = ["original message", "copy of"];
const DELAYS: &[&str] = &[
    "has been delayed",
    "delivery is delayed",
    "warning message only",
    "warning only",
    "only a warning",
    "will be retried",
    "will keep trying",
    "will retry",
    "not yet been delivered",
];

pub fn read(text: &str, mail: &Mail, failed_recipients: &str) -> Bounce {
    let own_lines = text.lines().map(str::trim).take_while(|line| !starts_with_any(line, &RETURNED));
    let lines: Vec<&str> = own_lines.filter(|line| !starts_with_any(line, &DESCRIPTIONS)).collect();
    let words = lines.join(" ").to_lowercase();
    let mut recipients: Vec<String> = addresses(failed_recipients).map(str::to_owned).collect();
    if recipients.is_empty() {
        recipients = named_recipients(&lines, mail);
    }
    Bounce {
        has_failed: !DELAYS.iter().any(|delay| words.contains(delay)),
        status: status(&words).unwrap_or_default(),
        reason: reason(&lines, &recipients),
        recipients,
        message_id: String::new(),
    }
}

/// The first code such as `5.1.1`.
pub fn status(text: &str) -> Option<String> {
    let is_status = |word: &&str| match word.split('.').collect::<Vec<_>>()[..] {
        ["4" | "5", subject, detail] => subject.len() == 1 && (1..=3).contains(&detail.len()),
        _ => false,
    };
    let numbers = text.split(|character: char| !character.is_ascii_digit() && character != '.');
    numbers.map(|number| number.trim_matches('.')).find(is_status).map(str::to_owned)
}

pub fn addresses(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|character: char| character.is_whitespace() || "<>()[]\",;:".contains(character));
    let is_address =
        |word: &&str| word.split_once('@').is_some_and(|(name, host)| !name.is_empty() && !host.is_empty());
    words.map(|word| word.trim_matches(['.', '\''])).filter(is_address)
}

fn named_recipients(lines: &[&str], mail: &Mail) -> Vec<String> {
    let parties: Vec<&str> = mail.from.iter().chain(&mail.to).map(|party| party.address.as_str()).collect();
    let mut recipients: Vec<String> = Vec::new();
    for address in lines.iter().flat_map(|line| addresses(line)).take(RECIPIENTS_MAX) {
        let mut known = parties.iter().copied().chain(recipients.iter().map(String::as_str));
        if !known.any(|known| known.eq_ignore_ascii_case(address))
            && !starts_with_any(address, &["postmaster@"])
        {
            recipients.push(address.to_owned());
        }
    }
    recipients
}

/// The line with a server's response, or else an announced reason, the words after the first recipient, or the first
/// words.
fn reason(lines: &[&str], recipients: &[String]) -> String {
    if let Some(answer) = lines.iter().position(|line| has_reply_code(line)) {
        return paragraphs(&lines[answer..]).next().map(joined).unwrap_or_default();
    }
    let copy = lines.iter().position(|line| is_heading(&[line]) && has_any(line, &COPY_WORDS));
    let lines = &lines[..copy.unwrap_or(lines.len())];
    let announcement = lines.iter().position(|line| line.ends_with(':') && has_any(line, &REASON_WORDS));
    let announced = announcement.and_then(|at| first_statement(&lines[at + 1..]));
    let after_recipient = recipients.first().and_then(|recipient| {
        let at = lines.iter().position(|line| line.contains(recipient))?;
        let (_, beside) = lines[at].rsplit_once(recipient)?;
        let has_reason_beside =
            beside.split_whitespace().filter(|word| word.contains(char::is_alphabetic)).count() > 1;
        first_statement(&lines[if has_reason_beside { at } else { at + 1 }..])
    });
    let statement = announced.or(after_recipient).or_else(|| first_statement(lines));
    statement.or_else(|| paragraphs(lines).next().map(joined)).unwrap_or_default()
}

/// The first paragraph that is more than a heading.
fn first_statement(lines: &[&str]) -> Option<String> {
    paragraphs(lines).find(|paragraph| !is_heading(paragraph)).map(joined)
}

fn is_heading(paragraph: &[&str]) -> bool {
    let is_decorated = |line: &str| starts_with_any(line, &["--", "==", "**", "__", "|-"]);
    match paragraph {
        [line] => {
            line.ends_with([':', '：'])
                || is_decorated(line)
                || has_any(line, &["automatically generated", "created automatically"])
                || HEADINGS.iter().any(|heading| line.eq_ignore_ascii_case(heading))
        }
        [_, underline] => !underline.contains(char::is_alphanumeric),
        _ => false,
    }
}

fn paragraphs<'a, 'b>(lines: &'a [&'b str]) -> impl Iterator<Item = &'a [&'b str]> {
    lines.split(|line| line.is_empty()).filter(|paragraph| !paragraph.is_empty())
}

fn joined(paragraph: &[&str]) -> String {
    paragraph[..paragraph.len().min(REASON_LINES_MAX)].join(" ")
}

fn has_reply_code(line: &str) -> bool {
    let is_code = |word: &str| matches!(word.as_bytes(), [b'4' | b'5', b'0'..=b'5', b'0'..=b'9']);
    line.split([' ', '\'', '-', '#']).any(is_code)
}

fn has_any(line: &str, phrases: &[&str]) -> bool {
    let line = line.to_lowercase();
    phrases.iter().any(|phrase| line.contains(phrase))
}

fn starts_with_any(line: &str, starts: &[&str]) -> bool {
    starts.iter().any(|start| line.get(..start.len()).is_some_and(|own| own.eq_ignore_ascii_case(start)))
}
