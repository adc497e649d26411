//! The media server, which carries the audio of calls, and the client that controls it.
//!
//! Each call has one room on one [`Server`]. Its controller, a web instance, gets a [`Room`] from [`Servers`] and sends
//! it the whole wanted state. A room outlives its controller, so that a successor can attach to it.

mod client;
mod protocol;
mod server;
mod state;
mod turn;

pub use client::{Acknowledger, Deployment, RemoteServers, Room, Servers};
pub use protocol::secret::Secret;
pub use server::{PortRange, Server, ServerSettings};
pub use state::{Connection, Endpoints, Error, Measurement, MissingAudio, RoomAddress, RoomEvent, RoomState};
pub use turn::{TurnCredentials, TurnServers, TurnUrl};

use ring::rand::{SecureRandom, SystemRandom};
use std::sync::{Mutex, MutexGuard, PoisonError};

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn random_bytes<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    SystemRandom::new().fill(&mut bytes).expect("the system has a source of entropy");
    bytes
}

fn random_number() -> u64 {
    u64::from_le_bytes(random_bytes())
}
