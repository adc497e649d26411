//! Refusals and failures of the store.

/// The result of any function of the store.
pub type Result<T = ()> = std::result::Result<T, Error>;

/// A refusal or a failure.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// The input is wrong.
    #[error("{0}")]
    Invalid(String),
    /// A record of this kind is missing.
    #[error("this {0} does not exist, or was erased")]
    Unknown(&'static str),
    /// The present state forbids the change.
    #[error("{0}")]
    Conflict(String),
    /// A rule refuses the change, for a reason that callers tell apart.
    #[error("{message}")]
    Refused {
        /// The reason's code, such as `NOT_OWNER`.
        code: &'static str,
        /// The name or id that the reason is about; optional.
        about: String,
        /// The reason in English.
        message: &'static str,
    },
    /// The database failed; a retry may succeed.
    #[error("the message store failed: {0}")]
    Database(String),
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
    #[must_use]
    pub fn invalid(text: &str) -> Self {
        Self::Invalid(text.to_owned())
    }

    /// [`Self::Conflict`].
    #[must_use]
    pub fn conflict(text: &str) -> Self {
        Self::Conflict(text.to_owned())
    }

    /// [`Self::Database`], with the deepest cause.
    pub fn database(error: impl std::error::Error) -> Self {
        Self::Database(with_cause(&error))
    }

    pub(crate) fn damaged(cause: impl std::fmt::Display) -> Self {
        Self::Unusable(format!("a stored value cannot be read ({cause}): restore the store from a backup"))
    }
}
