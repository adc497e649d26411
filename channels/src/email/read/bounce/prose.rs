//! The facts in a report's prose.

use crate::email::read::{Bounce, Mail};

const RECIPIENTS_MAX: usize = 100;
const REASON_LINES_MAX: usize = 4;
/// The beginnings of lines of the returned mail, where the report's own words have ended.
const RETURNED: [&str; 6] =
    ["received:", "return-path:", "x-received:", "dkim-signature:", "message-id:", "mime-version:"];
/// The beginnings of lines that describe that mail, and name no failure.
const DESCRIPTIONS: [&str; 5] = ["to:", "from:", "cc:", "subject:", "sender:"];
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
    let own_lines = text.lines().map(str::trim).take_while(|line| !begins_with_any(line, &RETURNED));
    let lines: Vec<&str> = own_lines.filter(|line| !begins_with_any(line, &DESCRIPTIONS)).collect();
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
    let numbers = text.split(|letter: char| !letter.is_ascii_digit() && letter != '.');
    numbers.map(|number| number.trim_matches('.')).find(is_status).map(str::to_owned)
}

pub fn addresses(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|letter: char| letter.is_whitespace() || "<>()[]\",;:".contains(letter));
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
            && !begins_with_any(address, &["postmaster@"])
        {
            recipients.push(address.to_owned());
        }
    }
    recipients
}

/// The line with a server's answer, or else the lines after the first recipient, or else the first.
fn reason(lines: &[&str], recipients: &[String]) -> String {
    let answer = lines.iter().position(|line| has_reply_code(line));
    let recipient = recipients.first().and_then(|first| lines.iter().position(|line| line.contains(first)));
    let below = recipient.map(|at| at + 1).filter(|at| lines[*at..].iter().any(|line| !line.is_empty()));
    let rest = &lines[answer.or(below).unwrap_or(0)..];
    let paragraph = rest.iter().skip_while(|line| line.is_empty()).take_while(|line| !line.is_empty());
    paragraph.take(REASON_LINES_MAX).copied().collect::<Vec<_>>().join(" ")
}

fn has_reply_code(line: &str) -> bool {
    let is_code = |word: &str| matches!(word.as_bytes(), [b'4' | b'5', b'0'..=b'5', b'0'..=b'9']);
    line.split([' ', '\'', '-', '#']).any(is_code)
}

fn begins_with_any(line: &str, starts: &[&str]) -> bool {
    starts.iter().any(|start| line.get(..start.len()).is_some_and(|own| own.eq_ignore_ascii_case(start)))
}
