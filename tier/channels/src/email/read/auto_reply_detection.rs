//! Detects automatic e-mails, and decides whether an e-mail may get an automatic reply (RFC 3834).

use super::mime::{Headers, Part};
use super::{Automatic, Mail};

/// The prefixes of subjects that only programs write.
const REPLY_SUBJECTS: &[&str] = &[
    "automatic reply:",
    "auto reply:",
    "auto-reply:",
    "autoreply:",
    "auto response:",
    "auto-response:",
    "out of office autoreply:",
    "out of office reply:",
    "respuesta automática:",
    "resposta automática:",
    "resposta automàtica:",
    "réponse automatique:",
    "automatische antwort:",
    "abwesenheitsnotiz:",
    "risposta automatica:",
    "automatisch antwoord:",
    "automatiskt svar:",
    "automatisk svar:",
    "autosvar:",
    "odpowiedź automatyczna:",
    "автоматический ответ:",
    "自动答复",
    "自動応答",
];
/// Words that a person may write too, so they count only in a subject of a program's e-mail.
const ABSENCE_WORDS: &[&str] = &[
    "out of office",
    "out of the office",
    "automatic response",
    "vacation",
    "fuera de la oficina",
    "ausente",
    "absence",
    "abwesen",
    "fuori sede",
    "afwezig",
];
const LIST_FIELDS: [&str; 4] = ["list-id", "list-post", "list-unsubscribe", "list-help"];
const NO_REPLY_NAMES: [&str; 7] =
    ["mailerdaemon", "postmaster", "noreply", "donotreply", "noresponder", "listserv", "majordomo"];

pub fn kind(root: &Part, mail: &Mail) -> Option<Automatic> {
    let report = root.content_type.word("report-type");
    if mail.bounce.is_some() || report.ends_with("delivery-status") {
        Some(Automatic::Report)
    } else if mail.declares_automatic_reply || looks_like_reply(&root.headers, &mail.subject) {
        Some(Automatic::Reply)
    } else {
        is_generated(&root.headers).then_some(Automatic::Generated)
    }
}

pub fn reply_address(headers: &Headers, mail: &Mail) -> Option<String> {
    let suppressed = headers.get("x-auto-response-suppress").to_ascii_lowercase();
    let is_forbidden = mail.automatic.is_some()
        || headers.has_any(&LIST_FIELDS)
        || headers.word("precedence") == "list"
        || suppressed.split(',').any(|kind| matches!(kind.trim(), "all" | "autoreply" | "oof"))
        || mail.from.iter().any(|sender| is_no_reply_address(&sender.address));
    let address = return_path(headers).or_else(|| Some(mail.from.first()?.address.clone()))?;
    let is_address = address.contains('@') && !address.contains(|letter: char| letter <= ' ');
    (is_address && !is_forbidden && !is_no_reply_address(&address)).then_some(address)
}

/// Whether the envelope has no sender, or the mail system itself.
pub fn has_system_sender(headers: &Headers) -> bool {
    return_path(headers).is_some_and(|path| path.is_empty() || local_part(&path) == "mailer-daemon")
}

pub fn local_part(address: &str) -> String {
    address.split('@').next().unwrap_or_default().to_ascii_lowercase()
}

fn return_path(headers: &Headers) -> Option<String> {
    let path = headers.all("return-path").next()?;
    let bracketed = path.split_once('<').and_then(|(_, rest)| rest.split('>').next());
    Some(bracketed.unwrap_or(&path).trim().to_owned())
}

/// Whether the headers state that a program wrote the e-mail in reply to another.
pub fn declares_reply(root: &Part, mail: &Mail) -> bool {
    let headers = &root.headers;
    let is_answer =
        !mail.in_reply_to.is_empty() || !mail.references.is_empty() || has_reply_prefix(&mail.subject);
    root.content_type.word("report-type").ends_with("disposition-notification")
        || headers.word("auto-submitted") == "auto-replied"
        || headers.word("precedence") == "auto_reply"
        || headers.word("x-apple-action") == "vacation"
        || (has_responder_header(headers) && is_answer)
}

/// Web forms set these headers too, to keep automatic replies away.
fn has_responder_header(headers: &Headers) -> bool {
    let is_set = |name| headers.has(name) && !matches!(headers.word(name).as_str(), "no" | "false" | "0");
    ["x-autoreply", "x-autorespond", "x-autoresponder"].into_iter().any(is_set)
}

fn has_reply_prefix(subject: &str) -> bool {
    // French puts a space before a colon.
    let subject = subject.to_lowercase().replace(['\u{a0}', '\u{202f}'], " ").replace(" :", ":");
    REPLY_SUBJECTS.iter().any(|start| subject.starts_with(start))
}

fn looks_like_reply(headers: &Headers, subject: &str) -> bool {
    let lower = subject.to_lowercase();
    let mentions_absence =
        lower.starts_with("auto:") || ABSENCE_WORDS.iter().any(|words| lower.contains(words));
    has_responder_header(headers)
        || has_reply_prefix(subject)
        || (is_generated(headers) && !headers.has_any(&LIST_FIELDS) && mentions_absence)
}

/// People write to lists too, and a company's address may be one: only a list that takes no posts is a newsletter.
fn is_generated(headers: &Headers) -> bool {
    let is_bulk =
        matches!(headers.word("precedence").as_str(), "bulk" | "junk") || headers.has("list-unsubscribe");
    !matches!(headers.word("auto-submitted").as_str(), "" | "no")
        || has_system_sender(headers)
        || (is_bulk && !headers.has("list-post"))
}

pub fn is_no_reply_address(address: &str) -> bool {
    let name = local_part(address);
    let letters = name.replace(['-', '_', '.'], "");
    name.starts_with("owner-")
        || ["-request", "-owner", "-bounces"].iter().any(|end| name.ends_with(end))
        || NO_REPLY_NAMES.iter().any(|pattern| letters.contains(pattern))
}
