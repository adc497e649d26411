//! Connections: a company's accounts at outside services. Rules and flows name one, and so hold no address and no secret.

mod changes;
mod connection;
pub mod health;
mod log;
mod proven;
mod standing;
mod uses;

pub use changes::{Change, Saved, delete, renew_signing_secret, replace_credential, save};
pub use connection::{Connection, get, list, lock, open, pause, resume};
pub use log::log;
pub use proven::proven;
pub use uses::{User, Uses};
