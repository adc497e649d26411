//! A provider's table of error codes. `docs/reference/provider-errors.md` is generated from these tables.

use super::{Cause, Fault, Trace};
use std::fmt::Display;

/// The error codes of one provider.
#[derive(Debug)]
pub struct ErrorTable {
    /// The provider's name in the manual.
    pub provider: &'static str,
    /// Its known codes. Each is in one row.
    pub rows: &'static [ErrorRow],
}

/// Codes that mean the same.
#[derive(Debug)]
pub struct ErrorRow {
    /// The codes as the provider writes them.
    pub codes: &'static [&'static str],
    /// Gives their scope, retry and remedy.
    pub cause: Cause,
    /// Their meaning, as a sentence.
    pub meaning: &'static str,
    /// The minimum pause before the next attempt.
    pub pause_ms: i64,
}

impl ErrorTable {
    /// The row of a code.
    #[must_use]
    pub fn find(&self, code: &str) -> Option<&'static ErrorRow> {
        self.rows.iter().find(|row| row.codes.contains(&code))
    }
}

impl ErrorRow {
    /// A row without a pause.
    #[must_use]
    pub const fn new(codes: &'static [&'static str], cause: Cause, meaning: &'static str) -> Self {
        Self { codes, cause, meaning, pause_ms: 0 }
    }

    /// Sets the minimum pause before a retry.
    #[must_use]
    pub const fn pause_ms(self, pause_ms: i64) -> Self {
        Self { pause_ms, ..self }
    }

    /// The error of a response with one of its codes.
    pub fn fault(&self, code: &str, detail: impl Display) -> Fault {
        Fault { wait_ms: self.pause_ms, trace: Trace::default().with_code(code), ..self.cause.with(detail) }
    }
}
