//! Connections: a company's accounts at outside services. Rules and flows name one, and so hold no address and no secret.

mod changes;
mod connection;
pub mod health;
mod health_change;
mod request_log;
mod uses;
mod verified_addresses;

pub use changes::{Change, Saved, delete, renew_signing_secret, replace_credential, save};
pub use connection::{Connection, get, list, lock, open, pause, resume};
pub use request_log::log;
pub use uses::{User, Uses};
pub use verified_addresses::verified;
