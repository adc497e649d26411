//! The HTTP methods of operations, and how they enter the audit log.

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Method {
    Get,
    Post,
    /// A POST whose body is a file.
    Upload,
    Put,
    Patch,
    Delete,
}

impl Method {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Get => "GET",
            Self::Post | Self::Upload => "POST",
            Self::Put => "PUT",
            Self::Patch => "PATCH",
            Self::Delete => "DELETE",
        }
    }

    /// Whether it has a body in JSON. Otherwise its input is the query.
    pub(super) const fn has_body(self) -> bool {
        matches!(self, Self::Post | Self::Put | Self::Patch)
    }
}

/// An operation's entry in the audit log.
#[derive(Clone, Copy)]
pub(crate) enum Audit {
    Never,
    /// The action, and the fields whose values the entry shows. None may hold a secret or a customer's data.
    Always(&'static str, &'static [&'static str]),
    /// The action, if the conversation has ended.
    IfEnded(&'static str),
    /// The action, each time the content is read.
    EachReading(&'static str),
}
