//! What a connector can carry. Pages get it as data.

use crate::{AddressKind, media_types};

/// Characters of a message, note or template.
pub const TEXT_MAX: usize = 10_000;
/// Files of a message.
pub const FILES_MAX: usize = 10;
/// Bytes of a file that comes within a request's JSON or protobuf, and of any file by default.
pub const FILE_BYTES_MAX: usize = 10 << 20;
/// Bytes of a file that is streamed, where its touchpoint allows it.
pub const STREAMED_BYTES_MAX: usize = 25 << 20;

/// What a connector can carry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
pub struct Capabilities {
    /// Characters of an answer.
    pub text_max: usize,
    /// Characters of one message at its provider. A longer answer leaves as several.
    pub part_max: usize,
    /// Whether a text is billed in the segments of SMS.
    pub has_segments: bool,
    /// The buttons below a text.
    pub buttons: Buttons,
    /// Files of an answer.
    pub files_max: usize,
    /// Whether a text leaves at once, and each file after it by itself.
    pub sends_files_apart: bool,
    /// The files that its provider sends; empty: all.
    pub file_kinds: &'static [FileKind],
    /// The largest file that a touchpoint may allow.
    pub file_bytes_max: usize,
    /// The largest file where a touchpoint names none.
    pub file_bytes_default: usize,
    /// Whether an answer has a subject, recipients and formatting, and can be a forward.
    pub has_letters: bool,
    /// The time after a customer's message in which agents may answer; without one, always.
    pub reply_window_ms: Option<i64>,
    /// Whether its provider keeps approved templates, which may be sent outside that time.
    pub has_templates: bool,
    /// Whether an agent may begin a conversation.
    pub agent_may_begin: bool,
    /// The kind of address that such a conversation goes to.
    pub address_kind: AddressKind,
    /// Whether the customer is told that an agent has read a message.
    pub sends_receipts: bool,
    /// Whether its conversations are telephone calls, in which nothing is written to the customer.
    pub has_calls: bool,
    /// Whether its provider is asked for the name of a customer who comes without one.
    pub asks_names: bool,
    /// Whether its provider keeps a profile of the company.
    pub has_profile: bool,
    /// Whether a message that is sent twice under one id arrives once.
    pub repeats_are_safe: bool,
}

/// The limits of a text with buttons, in units of UTF-16.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
pub struct Buttons {
    /// Their number; 0: the channel has none.
    pub count_max: usize,
    /// One's label.
    pub label_max: usize,
    /// The text.
    pub text_max: usize,
}

/// Files that share a limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
pub struct FileKind {
    /// The endings of their names.
    pub endings: &'static [&'static str],
    /// The size of one.
    pub bytes_max: usize,
}

impl FileKind {
    /// Whether a file of this name is of this kind.
    #[must_use]
    pub fn has(&self, name: &str) -> bool {
        media_types::ending(name).is_some_and(|ending| self.endings.contains(&ending.as_str()))
    }
}

impl Capabilities {
    /// The values that a connector begins with.
    pub const PLAIN: Self = Self {
        text_max: TEXT_MAX,
        part_max: TEXT_MAX,
        has_segments: false,
        buttons: Buttons { count_max: 0, label_max: 0, text_max: 0 },
        files_max: FILES_MAX,
        sends_files_apart: false,
        file_kinds: &[],
        file_bytes_max: STREAMED_BYTES_MAX,
        file_bytes_default: FILE_BYTES_MAX,
        has_letters: false,
        reply_window_ms: None,
        has_templates: false,
        agent_may_begin: false,
        address_kind: AddressKind::Id,
        sends_receipts: false,
        has_calls: false,
        asks_names: false,
        has_profile: false,
        repeats_are_safe: false,
    };
}
