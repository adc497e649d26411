//! Telephone calls: a dialer that rings, joins and hangs up, and its SIP. No SQL, no cluster, and no sound: that flows
//! between the phones, or through the exchange.
//!
//! A *party* is one end of a call. The *exchange* is the company's PBX or trunk.

mod attempt;
pub mod decision;
mod dialer;
mod event;
mod number;
pub mod simulated;
pub mod sip;

pub use attempt::Attempt;
pub use dialer::{Dialer, PARTIES_MAX, Party, Reason, Refusal, Ring, SavedDialog};
pub use event::{Arrival, EVENTS_MAX, End, Event, Events, Fault, Header};
pub use number::{Caller, Name, Number, Prefixes, Undiallable};
