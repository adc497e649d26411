//! Compares our parsing of real e-mails with the results that their sources expect. The third-party data is in
//! `$CENTRALITA_DATA/../mail`.

use channels::email::read::{Attachment, Automatic, Bounce, Mail, Mailbox, read};
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;

const PERCENT_MIN: usize = 97;
/// A line for each fact that is read otherwise: the file's number, the fact and the reason.
const MISSES: &str = include_str!("misses.txt");

#[test]
fn real_mails_are_read_as_their_sources_say() {
    let folder = std::env::var_os("CENTRALITA_DATA").map(|data| Path::new(&data).join("../mail"));
    let Some(folder) = folder.filter(|folder| folder.is_dir()) else {
        eprintln!("skipped: no folder of mails lies beside CENTRALITA_DATA");
        return;
    };
    let expected = std::fs::read(folder.join("expected.json")).unwrap();
    let expected: BTreeMap<String, Value> = serde_json::from_slice(&expected).unwrap();
    let mut counted = 0;
    let mut met = 0;
    let mut misses = Vec::new();
    for (file, entry) in &expected {
        let mail = read(&std::fs::read(folder.join(file)).unwrap());
        for (fact, claim) in entry["expect"].as_object().unwrap() {
            let is_met = holds(&mail, fact, &claim["is"]);
            let counts = claim["by"] != "text";
            counted += usize::from(counts);
            met += usize::from(counts && is_met);
            if !is_met {
                misses.push(format!("{} {fact}", file.split('-').next().unwrap()));
            }
        }
    }
    println!("{met} of {counted} facts of {} files. The others:\n{MISSES}", expected.len());
    let mut explained: Vec<&str> = MISSES.lines().map(|line| line.split_once(':').unwrap().0).collect();
    explained.sort_unstable();
    misses.sort();
    assert_eq!(misses, explained);
    assert!(met * 100 >= counted * PERCENT_MIN);
}

fn holds(mail: &Mail, fact: &str, value: &Value) -> bool {
    let text = value.as_str().unwrap_or_default();
    let sender = mail.from.first().cloned().unwrap_or_default();
    let all_in = |whole: &str| texts(value).iter().all(|piece| contains(whole, piece));
    match fact {
        "subject" => same(&mail.subject, text),
        "subject_contains" => contains(&mail.subject, text),
        "from" => sender.address.eq_ignore_ascii_case(text),
        "from_name" => same(&sender.name, text),
        "to" => addresses(&mail.to) == texts(value),
        "cc" => addresses(&mail.cc) == texts(value),
        "message_id" => mail.message_id == text,
        "in_reply_to" => mail.in_reply_to == texts(value),
        "references" => mail.references == texts(value),
        "same_thread_as" if value.is_null() => mail.in_reply_to.is_empty() && mail.references.is_empty(),
        "same_thread_as" => mail.in_reply_to.iter().chain(&mail.references).any(|id| id == text),
        "list_id" => mail.list_id == text,
        "charset" => mail.charset.eq_ignore_ascii_case(text),
        "charset_real" => !mail.text.is_ascii() && !mail.text.contains(['\u{fffd}', 'Ã']),
        "text" => same(&mail.text, text),
        "text_starts" => squeezed(&mail.text).starts_with(&squeezed(text)),
        "text_contains" => all_in(&mail.text),
        "html_only" => same(&mail.text, &channels::html::to_text(&mail.html)) && !mail.text.is_empty(),
        "reply_text" => same(mail.reply_text(), text),
        "reply_text_contains" => all_in(mail.reply_text()),
        "reply_text_lacks" => !texts(value).iter().any(|piece| contains(mail.reply_text(), piece)),
        "has_quote" => *value == (mail.fold_at < mail.text.len()),
        "forwarded" => shows_forward(mail, value),
        "attachments" => are_files(&mail.attachments, value.as_array().unwrap()),
        "attachment_count" => *value == mail.attachments.len(),
        "winmail_files" => mail.attachments.iter().map(Attachment::file_name).eq(texts(value)),
        "signed" => mail.attachments.iter().any(|file| file.media_type == text),
        "calendar_method" => mail
            .attachments
            .iter()
            .any(|file| contains(&String::from_utf8_lossy(&file.bytes), &format!("METHOD:{text}"))),
        "automatic" => *value == mail.automatic.is_some(),
        "auto_kind" => mail.automatic == Some(Automatic::Reply),
        "bounce" => mail.bounce.as_ref().is_some_and(|bounce| is_bounce(bounce, value)),
        "bounce_verdict" => mail.bounce.as_ref().is_some_and(|bounce| has_codes(bounce, &value[0])),
        _ => panic!("the fact {fact} is not known"),
    }
}

/// A forward is not taken apart: its parties, subject and text must be in the unfolded part.
fn shows_forward(mail: &Mail, forward: &Value) -> bool {
    let shown = mail.reply_text().replace('>', "");
    forward.as_object().unwrap().values().flat_map(texts).all(|piece| contains(&shown, piece))
}

fn are_files(files: &[Attachment], expected: &[Value]) -> bool {
    let is_file = |(file, expected): (&Attachment, &Value)| {
        expected.get("name").is_none_or(|name| name.as_str() == file.name.as_deref())
            && expected.get("type").is_none_or(|media_type| *media_type == file.media_type)
            && expected.get("bytes").is_none_or(|bytes| *bytes == file.bytes.len())
    };
    files.len() == expected.len() && files.iter().zip(expected).all(is_file)
}

/// Of several statuses, a bounce has the first.
fn is_bounce(bounce: &Bounce, expected: &Value) -> bool {
    let action = if bounce.has_failed { "failed" } else { "delayed" };
    bounce.recipients == texts(&expected["recipients"])
        && expected.get("action").is_none_or(|actions| actions[0] == action)
        && expected.get("status").is_none_or(|statuses| statuses[0] == bounce.status)
}

/// The source's own classes of reasons have no counterpart here, so only the server's codes are compared.
fn has_codes(bounce: &Bounce, verdict: &Value) -> bool {
    let said = format!("{} {}", bounce.status, bounce.reason);
    ["status", "smtp_code"].iter().flat_map(|code| texts(&verdict[code])).all(|code| said.contains(code))
}

fn addresses(mailboxes: &[Mailbox]) -> Vec<&str> {
    mailboxes.iter().map(|mailbox| mailbox.address.as_str()).collect()
}

fn texts(value: &Value) -> Vec<&str> {
    match value {
        Value::Array(items) => items.iter().filter_map(Value::as_str).collect(),
        _ => value.as_str().into_iter().collect(),
    }
}

fn same(one: &str, other: &str) -> bool {
    squeezed(one) == squeezed(other)
}

fn contains(whole: &str, piece: &str) -> bool {
    squeezed(whole).contains(&squeezed(piece))
}

fn squeezed(text: &str) -> String {
    text.split_whitespace().collect()
}
