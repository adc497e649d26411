//! The refusals that pages recognise by their reason and translate.

use crate::{ContactId, Error};
use outside::Cause;

/// The agent does not own the conversation. `owner` is the name of its owner, if it has one.
#[must_use]
pub fn not_owner(owner: String) -> Error {
    Error::Refused { reason: "NOT_OWNER", about: owner, message: "this conversation is no longer yours" }
}

/// The contact with the customer is over.
#[must_use]
pub fn ended() -> Error {
    let message = "this conversation has ended: write a note, or start a new one";
    Error::Refused { reason: "ENDED", about: String::new(), message }
}

/// The action is only possible in written conversations.
#[must_use]
pub fn not_for_calls() -> Error {
    Error::conflict(wording!(
        "is_a_call",
        "this conversation is a call: speak to the customer, or write a note"
    ))
}

/// A channel's rule forbids a reply.
#[must_use]
pub fn reply_forbidden(cause: Cause) -> Error {
    let (reason, message) = match cause {
        Cause::OptedOut => ("OPTED_OUT", "this customer has asked for no more messages on this channel"),
        Cause::BlockedCountry => {
            ("BLOCKED_COUNTRY", "this channel sends nothing to this customer's country: use another channel")
        }
        Cause::NoMms => ("NO_MMS", "one of the two numbers is in a country without MMS: send a link instead"),
        _ => (
            "WINDOW_CLOSED",
            "the time for answers on this channel is over: wait until the customer writes again",
        ),
    };
    Error::Refused { reason, about: String::new(), message }
}

/// The address belongs to the contact with this id.
#[must_use]
pub fn address_taken(contact: &ContactId) -> Error {
    let message = "another contact has this address: merge the two if they are one person";
    Error::Refused { reason: "ADDRESS_TAKEN", about: contact.to_string(), message }
}
