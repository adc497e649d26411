//! The identifiers with which a provider's support can find a request.

use serde::{Deserialize, Serialize};

const CODE_BYTES_MAX: usize = 64;
const REQUEST_ID_BYTES_MAX: usize = 128;

/// The identifiers of one request. They are stored unencrypted and exported, so free text is left out.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "RequestTrace")]
pub struct Trace {
    /// The status of HTTP, SMTP or SIP.
    pub status: Option<u16>,
    /// The provider's own error code. May be empty.
    pub code: String,
    /// The provider's id of the request, or a Call-ID. May be empty.
    pub request_id: String,
}

impl Trace {
    /// The trace of a response with this status.
    #[must_use]
    pub fn of_status(status: u16) -> Self {
        Self { status: Some(status), ..Self::default() }
    }

    /// Sets the provider's error code, if it looks like an identifier.
    #[must_use]
    pub fn with_code(self, code: &str) -> Self {
        Self { code: identifier(code, "._-/:", CODE_BYTES_MAX), ..self }
    }

    /// Sets the request's id, if it looks like an identifier.
    #[must_use]
    pub fn with_request_id(self, id: &str) -> Self {
        Self { request_id: identifier(id, "._-/:+=@", REQUEST_ID_BYTES_MAX), ..self }
    }

    pub(super) fn forget(&mut self, secret: &str) {
        for part in [&mut self.code, &mut self.request_id] {
            if part.contains(secret) {
                part.clear();
            }
        }
    }
}

fn identifier(text: &str, punctuation: &str, bytes_max: usize) -> String {
    let is_allowed = |character: char| character.is_ascii_alphanumeric() || punctuation.contains(character);
    if text.len() <= bytes_max && text.chars().all(is_allowed) { text.to_owned() } else { String::new() }
}
