//! The token that links a customer's reply to its thread. It is in our `Message-ID`, and in a last line for mail
//! clients that drop references.

/// It is followed by the id.
const PREFIX: &str = "ref-";
/// The number of hexadecimal digits in an id.
const LENGTH: usize = 24;
/// Ids that are taken from an e-mail's text.
const FOUND_MAX: usize = 10;

/// It is followed by the id of the connection that has sent a rule's e-mail.
const CONNECTION_PREFIX: &str = "automation-";

/// The mark of a connection's e-mails.
pub(super) fn mark(connection: &str) -> String {
    format!("{CONNECTION_PREFIX}{connection}")
}

/// The connection in a mark, or in a `Message-ID` that starts with one.
pub(super) fn marked_connection(text: &str) -> Option<&str> {
    text.trim().strip_prefix(CONNECTION_PREFIX)?.split(['.', '@']).next()
}

/// The `Message-ID` for our id. Another's id stays as it is.
pub(super) fn message_id(id: &str, own_address: &str) -> String {
    if id.len() != LENGTH || !id.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return id.to_owned();
    }
    format!("{PREFIX}{id}@{}", own_address.rsplit('@').next().unwrap_or_default())
}

pub(super) fn last_line(id: &str) -> String {
    format!("[{PREFIX}{id}]")
}

/// Our ids in a text.
pub(super) fn found_in(text: &str) -> impl Iterator<Item = String> {
    let candidates = text.split(PREFIX).skip(1).filter_map(|rest| rest.get(..LENGTH));
    candidates.filter(|id| id.bytes().all(|byte| byte.is_ascii_hexdigit())).map(str::to_owned).take(FOUND_MAX)
}

/// Amazon SES replaces the `Message-ID`, and names the new one in its reply: `Ok ID`.
pub(super) fn ses_id_in_reply(reply: &str) -> Option<String> {
    ses_id(reply.strip_prefix("Ok ")?.trim())
}

/// Extracts the SES id from a `Message-ID`, whose domain depends on the region.
pub(super) fn ses_id_in_reference(message_id: &str) -> Option<String> {
    let (id, _) = message_id.strip_suffix(".amazonses.com")?.split_once('@')?;
    ses_id(id)
}

/// An id leads into its thread, so it counts only if it is long enough for the random UUID that SES includes.
fn ses_id(id: &str) -> Option<String> {
    let is_valid =
        (36..=100).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    is_valid.then(|| format!("ses {id}"))
}
