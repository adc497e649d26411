//! Refuses a client that is outside the allowed networks.

use crate::{Problem, Result};
use messages::base::networks::Networks;
use messages::wording;
use std::net::IpAddr;

/// The reason of such a refusal.
pub const NETWORK_NOT_ALLOWED: &str = "NETWORK_NOT_ALLOWED";

/// Checks the networks of an account's staff.
pub fn check_staff(networks: &Networks, address: IpAddr) -> Result {
    if networks.allow(address) {
        return Ok(());
    }
    let message = wording!(
        "network_not_allowed",
        "your account does not allow access from {address}: connect to the company's network, or ask an administrator",
        address
    );
    Err(Problem::forbidden(message).with_reason(NETWORK_NOT_ALLOWED))
}

/// Checks the networks of a key.
pub fn check_key(networks: &Networks, address: IpAddr) -> Result {
    if networks.allow(address) {
        return Ok(());
    }
    let message = format!(
        "this key may not be used from {address}: add that to the key's networks under Administration"
    );
    Err(Problem::forbidden(message).with_reason(NETWORK_NOT_ALLOWED))
}
