//! The searches for users and groups that have an index.

/// Which of an account's users or groups to find.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lookup<'a> {
    /// All of them.
    All,
    /// The one with this `userName`, or the group with this name, ignoring case.
    Name(&'a str),
    /// Those with this id at the provider.
    ExternalId(&'a str),
    /// The users with this address among their `emails`, ignoring case.
    Email(&'a str),
}
