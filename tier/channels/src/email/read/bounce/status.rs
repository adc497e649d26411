//! The status part of a report (RFC 3464): a block of fields for each recipient.

use super::prose;
use crate::email::read::Bounce;
use crate::email::read::mime::Headers;

/// Corrects what was read from the human-readable part. Returns `None` if the e-mail reached every recipient.
pub fn read(part: &str, prose: Bounce) -> Option<Bounce> {
    let lines = part.replace('\r', "");
    let blocks = lines.split("\n\n").map(|block| Headers::take(&mut block.trim_start().as_bytes()));
    let blocks: Vec<Headers> = blocks.filter(|block| block.has("action")).collect();
    if blocks.is_empty() {
        return Some(prose);
    }
    let with_action = |start: &str| -> Vec<&Headers> {
        blocks.iter().filter(|block| block.word("action").starts_with(start)).collect()
    };
    let failed = with_action("fail");
    let has_failed = !failed.is_empty();
    let reported = if has_failed { failed } else { with_action("delay") };
    let first = reported.first()?;
    let recipients: Vec<String> = reported.iter().filter_map(|block| recipient(block)).collect();
    let diagnosis = first.get("diagnostic-code");
    Some(Bounce {
        has_failed,
        recipients: if recipients.is_empty() { prose.recipients } else { recipients },
        status: prose::status(&first.get("status")).unwrap_or(prose.status),
        reason: if diagnosis.is_empty() { prose.reason } else { without_kind(&diagnosis).to_owned() },
        message_id: String::new(),
    })
}

/// The original recipient is the address that we wrote to, before any forwarding.
fn recipient(block: &Headers) -> Option<String> {
    let address = |name| prose::addresses(without_kind(&block.get(name))).next().map(str::to_owned);
    address("original-recipient").or_else(|| address("final-recipient"))
}

fn without_kind(value: &str) -> &str {
    value.split_once(';').map_or(value, |(_, rest)| rest).trim()
}
