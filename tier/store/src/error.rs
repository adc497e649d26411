//! Refusals and failures of the store.

use std::collections::BTreeMap;

/// The result of any function of the store.
pub type Result<T = ()> = std::result::Result<T, Error>;

/// The message of a refusal. If it has a code, pages can translate it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Wording {
    /// The name of the sentence; empty for one that only operators and programmers meet.
    pub code: &'static str,
    /// The values in the sentence, by name. `what` is an English noun, which pages translate too.
    pub values: BTreeMap<&'static str, String>,
    /// The sentence in English.
    pub text: String,
}

/// A [`Wording`] from its code, its English sentence, and the variables that the sentence names.
#[macro_export]
macro_rules! wording {
    ($code:literal, $text:literal $(, $value:ident)* $(,)?) => {
        $crate::Wording {
            code: $code,
            values: [$((stringify!($value), $value.to_string())),*].into(),
            text: format!($text),
        }
    };
}

impl<T: Into<String>> From<T> for Wording {
    fn from(text: T) -> Self {
        Self { text: text.into(), ..Self::default() }
    }
}

impl std::fmt::Display for Wording {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.text)
    }
}

/// A refusal or a failure.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The input is wrong.
    #[error("{0}")]
    Invalid(Wording),
    /// A record of this kind is missing.
    #[error("this {0} does not exist, or was erased")]
    Unknown(&'static str),
    /// The current state forbids the change.
    #[error("{0}")]
    Conflict(Wording),
    /// A rule refuses the change, for a reason that callers tell apart.
    #[error("{message}")]
    Refused {
        /// The reason, such as `NOT_OWNER`.
        reason: &'static str,
        /// The name or id that the reason is about; optional.
        about: String,
        /// The reason in English.
        message: &'static str,
    },
    /// The database failed; a retry may succeed.
    #[error("the message store failed: {0}")]
    Database(String),
    /// Others use all that the request needs; a retry may succeed.
    #[error("{0}")]
    Busy(Wording),
    /// The database has ended a statement at its time limit, or at an operator's request.
    #[error("the message store has interrupted a statement")]
    Interrupted,
    /// A planned transaction has met work that needs locks. [`transact!`](crate::transact) repeats it with those.
    #[error("this transaction needs locks")]
    NeedsLocks,
    /// The store needs an operator.
    #[error("{0}")]
    Unusable(String),
}

/// An error's text, and that of its deepest cause.
pub(crate) fn with_cause(error: &dyn std::error::Error) -> String {
    let cause = std::iter::successors(error.source(), |cause| cause.source()).last();
    cause.map_or_else(|| error.to_string(), |cause| format!("{error}: {cause}"))
}

impl Error {
    /// [`Self::Invalid`].
    pub fn invalid(wording: impl Into<Wording>) -> Self {
        Self::Invalid(wording.into())
    }

    /// [`Self::Conflict`].
    pub fn conflict(wording: impl Into<Wording>) -> Self {
        Self::Conflict(wording.into())
    }

    /// [`Self::Database`], with the deepest cause.
    pub fn database(error: impl std::error::Error) -> Self {
        Self::Database(with_cause(&error))
    }

    pub(crate) fn damaged(cause: impl std::fmt::Display) -> Self {
        Self::Unusable(format!("a stored value cannot be read ({cause}): restore the store from a backup"))
    }
}
