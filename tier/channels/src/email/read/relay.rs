//! The headers of an e-mail that a web form, a group address or a marketplace has passed on.

use super::mime::Headers;
use super::{Mailbox, auto_reply_detection};

/// What an e-mail's headers say about the service that passed it on.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Relay {
    /// `X-Original-From`, where a group that rewrites `From` keeps the writer.
    pub original_from: Option<Mailbox>,
    /// The address in `List-Post`, if there is one.
    pub list_address: String,
    suppresses_replies: bool,
}

impl Relay {
    pub(super) fn of(headers: &Headers) -> Self {
        let list_post = headers.get("list-post").to_ascii_lowercase();
        let link = list_post.split_once("mailto:").map_or("", |(_, link)| link);
        let suppressed = headers.get("x-auto-response-suppress").to_ascii_lowercase();
        Self {
            original_from: headers.mailboxes("x-original-from").into_iter().next(),
            list_address: link.split(['>', '?']).next().unwrap_or_default().trim().to_owned(),
            suppresses_replies: suppressed
                .split(',')
                .any(|kind| matches!(kind.trim(), "all" | "autoreply" | "oof")),
        }
    }

    /// Whether the original author may get an automatic reply, even if the relaying service accepts none.
    #[must_use]
    pub fn allows_reply_to(&self, writer: &str) -> bool {
        !self.suppresses_replies && !auto_reply_detection::is_no_reply_address(writer)
    }
}
