//! The refusals that pages put into their own words.

use crate::{ContactId, Error};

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

/// The channel takes no answer so long after the customer's last message.
#[must_use]
pub fn window_closed() -> Error {
    let message = "the time for answers on this channel is over: wait until the customer writes again";
    Error::Refused { reason: "WINDOW_CLOSED", about: String::new(), message }
}

/// The customer has forbidden messages.
#[must_use]
pub fn opted_out() -> Error {
    let message = "this customer has asked for no more messages on this channel";
    Error::Refused { reason: "OPTED_OUT", about: String::new(), message }
}

/// The address belongs to the contact with this id.
#[must_use]
pub fn address_taken(contact: &ContactId) -> Error {
    let message = "another contact has this address: merge the two if they are one person";
    Error::Refused { reason: "ADDRESS_TAKEN", about: contact.to_string(), message }
}
