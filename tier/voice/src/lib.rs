//! Phone calls: the [`decision`] on a call's next step, and a [`Dialer`] that rings, joins and hangs up phones over SIP.
//!
//! This crate knows no SQL and no cluster. It carries no audio either: that flows between the phones, or through the PBX.
//! A *party* is one end of a call. *PBX* stands for the company's phone system or its SIP trunk.

mod attempt;
pub mod conference;
pub mod decision;
mod dialer;
mod event;
mod number;
pub mod simulated;
pub mod sip;

pub use attempt::Attempt;
pub use dialer::{Adopted, Dialer, PARTIES_MAX, Party, Reason, Refusal, Ring, SavedDialog};
pub use event::{Arrival, EVENTS_MAX, End, Event, Events, Fault, Header, Mismatch, Trunk};
pub use number::{Caller, InvalidNumber, Name, Number, Prefixes};
