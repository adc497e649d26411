//! How much a success shows. A test that only signs in must not clear a failure of real traffic, such as a used-up quota.

use outside::Cause;

/// What a successful request has shown, from the least to the most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    /// Nothing about real traffic. A trunk that answers a ping may still refuse every call.
    Nothing,
    /// The server answers.
    Reachable,
    /// It accepts the credentials and settings.
    SignedIn,
    /// It has accepted a message to an administrator.
    TestMessage,
    /// It has accepted real traffic.
    Traffic,
}

impl Evidence {
    /// The least that shows that a failure with this stored cause is over.
    fn needed_for(cause: &str) -> Self {
        let Some(cause) = Cause::from_word(cause) else { return Self::Nothing };
        match cause {
            Cause::Store
            | Cause::Unreachable
            | Cause::ProviderDown
            | Cause::NoAnswer
            | Cause::Encryption
            | Cause::BadAddress
            | Cause::PrivateAddress => Self::Reachable,
            Cause::Credentials
            | Cause::ProtocolDisabled
            | Cause::UnknownAccount
            | Cause::OtherService
            | Cause::NotMyDomain
            | Cause::NoRunAsUser
            | Cause::NoExternalId => Self::SignedIn,
            // Meta lets an app write to its own developers before the review.
            Cause::AppNotReviewed => Self::Traffic,
            _ => Self::TestMessage,
        }
    }

    /// The failure of real traffic that remains after this success.
    pub(crate) fn leaves(self, traffic_cause: &str) -> Option<Cause> {
        Cause::from_word(traffic_cause).filter(|_| self < Self::needed_for(traffic_cause))
    }
}

/// Stores the cause of a new failure, unless the stored one needs more evidence. So a short outage hides no used-up quota.
pub(crate) fn add_failure(traffic_cause: &mut String, cause: Cause) {
    if Evidence::needed_for(cause.word()) >= Evidence::needed_for(traffic_cause) {
        cause.word().clone_into(traffic_cause);
    }
}
