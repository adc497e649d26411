//! Chooses the dropped senders that are reported. Scanners try every open SIP port all day, and must not fill the log.

use std::collections::HashMap;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::Instant;

use super::input::Input;
use super::stack::Stack;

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

    /// Has the server's name looked up again, and reports a sender that is still unknown then.
    pub fn report(&mut self, stack: &Arc<Stack>, sender: SocketAddr) {
        stack.lookup_wanted.notify_one();
        let address = sender.ip().to_canonical();
        self.reported_at.retain(|_, at| at.elapsed() < PERIOD);
        if self.reported_at.len() < ADDRESSES_MAX && !self.reported_at.contains_key(&address) {
            self.reported_at.insert(address, Instant::now());
            let (admitted, inputs) = (stack.admits_after_lookup(sender), self.inputs.clone());
            stack.spawn(async move {
                if !admitted.await {
                    inputs.send(Input::UnknownSender(address)).await.ok();
                }
            });
        }
    }
}
