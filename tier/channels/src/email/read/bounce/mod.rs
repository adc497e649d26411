//! Recognises and parses bounces (delivery status notifications).

mod prose;
mod status;

use super::mime::Part;
use super::{Bounce, Mail, auto_reply_detection};

/// The bytes of a report's text, of its status part and of the returned e-mail that are searched.
const SEARCHED_BYTES_MAX: usize = 64 << 10;
const REASON_CHARS_MAX: usize = 500;
const SUBJECTS: &[&str] = &[
    "undeliver",
    "delivery status",
    "delivery fail",
    "delivery has failed",
    "delivery delayed",
    "delivery notification",
    "mail delivery",
    "failure notice",
    "returned mail",
    "not delivered",
    "could not be delivered",
    "could not send",
    "no se puede entregar",
    "no entregado",
    "unzustellbar",
    "non remis",
    "non recapitabile",
    "não é possível entregar",
    "onbestelbaar",
];

pub fn of(root: &Part, mail: &Mail, text: &str) -> Option<Bounce> {
    let is_report = root.content_type.word("report-type").ends_with("delivery-status");
    let status_part = root.find(&is_status_part);
    if !is_report && !is_from_mail_system(root, mail, status_part.is_some()) {
        return None;
    }
    let text = &text[..text.floor_char_boundary(SEARCHED_BYTES_MAX)];
    let mut bounce = prose::read(text, mail, &root.headers.get("x-failed-recipients"));
    if let Some(part) = status_part {
        bounce = status::read(&beginning(part), bounce)?;
    }
    if !is_report && bounce.recipients.is_empty() && !has_bounce_subject(mail) {
        return None;
    }
    bounce.reason = one_line(&bounce.reason);
    bounce.message_id = returned_id(root, text).or_else(|| replied_id(mail)).unwrap_or_default();
    Some(bounce)
}

/// Whether a part of a report is for programs only.
pub fn is_machine_part(part: &Part) -> bool {
    let is_for_programs = is_status_part(part)
        || matches!(part.media_type(), "text/rfc822-headers" | "message/disposition-notification");
    is_for_programs && !part.is_attached()
}

fn is_status_part(part: &Part) -> bool {
    matches!(part.media_type(), "message/delivery-status" | "message/global-delivery-status")
}

fn is_from_mail_system(root: &Part, mail: &Mail, has_status: bool) -> bool {
    let sender =
        mail.from.first().map(|sender| auto_reply_detection::local_part(&sender.address)).unwrap_or_default();
    let may_be = sender == "postmaster" || auto_reply_detection::has_system_sender(&root.headers);
    sender == "mailer-daemon"
        || root.headers.has("x-failed-recipients")
        || (may_be && (has_status || has_bounce_subject(mail)))
}

fn has_bounce_subject(mail: &Mail) -> bool {
    let subject = mail.subject.to_lowercase();
    let own_words = subject.split(':').next().unwrap_or_default();
    SUBJECTS
        .iter()
        .any(|words| own_words.contains(words) || subject.starts_with(&format!("warning: {words}")))
}

fn returned_id(root: &Part, text: &str) -> Option<String> {
    let is_returned = |part: &Part| {
        matches!(part.media_type(), "message/rfc822" | "message/global")
            || part.media_type().ends_with("-headers")
    };
    let in_part = root.find(&is_returned).and_then(|part| message_id(&beginning(part)));
    in_part.or_else(|| message_id(text))
}

fn message_id(text: &str) -> Option<String> {
    let at = format!("\n{text}").to_ascii_lowercase().find("\nmessage-id:")?;
    let value = text[at..].split_once(':')?.1.split_whitespace().next()?;
    Some(value.trim_matches(['<', '>']).to_owned())
}

fn replied_id(mail: &Mail) -> Option<String> {
    mail.in_reply_to.first().or(mail.references.last()).cloned()
}

fn beginning(part: &Part) -> String {
    let bytes = part.bytes();
    String::from_utf8_lossy(&bytes[..bytes.len().min(SEARCHED_BYTES_MAX)]).into_owned()
}

fn one_line(text: &str) -> String {
    let words: Vec<&str> =
        text.split(|character: char| character <= ' ').filter(|word| !word.is_empty()).collect();
    words.join(" ").chars().take(REASON_CHARS_MAX).collect()
}
