//! Chooses the dropped senders that are reported. Scanners try every open SIP port all day, and must not fill the log.

use std::collections::HashMap;
use std::net::IpAddr;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::Instant;

use super::input::Input;

/// Within this time an address is reported once, and at most [`ADDRESSES_MAX`] are.
const PERIOD: Duration = Duration::from_secs(600);
const ADDRESSES_MAX: usize = 16;

pub struct UnknownSenders {
    inputs: mpsc::Sender<Input>,
    reported_at: HashMap<IpAddr, Instant>,
}

impl UnknownSenders {
    pub fn new(inputs: mpsc::Sender<Input>) -> Self {
        Self { inputs, reported_at: HashMap::new() }
    }

    pub fn report(&mut self, address: IpAddr) {
        self.reported_at.retain(|_, at| at.elapsed() < PERIOD);
        let is_due = self.reported_at.len() < ADDRESSES_MAX && !self.reported_at.contains_key(&address);
        if is_due && self.inputs.try_send(Input::UnknownSender(address.to_canonical())).is_ok() {
            self.reported_at.insert(address, Instant::now());
        }
    }
}
