//! What a connector can carry. Pages get it as data.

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
    /// Files of an answer.
    pub files_max: usize,
    /// Whether the editor sends a text at once, and each file after it by itself.
    pub sends_files_apart: bool,
    /// The largest file that a touchpoint may allow.
    pub file_bytes_max: usize,
    /// The largest file where a touchpoint names none.
    pub file_bytes_default: usize,
    /// Whether an answer has a subject, recipients and formatting, and can be a forward.
    pub has_letters: bool,
    /// The time after a customer's message in which agents may answer; without one, always.
    pub reply_window_ms: Option<i64>,
    /// Whether an agent may begin a conversation, with a customer's id; a letter, with an e-mail address.
    pub agent_may_begin: bool,
    /// Whether a message that is sent twice under one id arrives once.
    pub repeats_are_safe: bool,
}

impl Capabilities {
    /// The values that a connector begins with.
    pub const PLAIN: Self = Self {
        text_max: TEXT_MAX,
        files_max: FILES_MAX,
        sends_files_apart: false,
        file_bytes_max: STREAMED_BYTES_MAX,
        file_bytes_default: FILE_BYTES_MAX,
        has_letters: false,
        reply_window_ms: None,
        agent_may_begin: false,
        repeats_are_safe: false,
    };
}
