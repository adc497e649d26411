//! The phone in the browser: who uses it, and the rows in which a page and a call's switchboard meet.

pub mod page;
mod party;
mod preferences;
pub mod switchboard;

pub use party::{NewParty, PartyId, Purpose, Stage, StoredParty, get};
pub use preferences::{Preferences, is_chosen, preferences, save_preferences, user_of_agent};
