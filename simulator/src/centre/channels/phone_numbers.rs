//! The customers' phone numbers. They must be valid ones, and reach no network, since the generator is the provider.

use crate::centre::generators::Share;
use crate::centre::message_marker::Customer;

/// Spanish mobiles.
const PREFIX: &str = "346";
/// Eight digits follow the prefix. The generators divide them among themselves.
const COUNT: u64 = 90_000_000;

/// One generator's numbers. Here they are digits, without a plus.
#[derive(Clone, Copy)]
pub(in crate::centre) struct CustomerNumbers {
    first: u64,
}

impl CustomerNumbers {
    pub(in crate::centre) fn new(share: &Share) -> Self {
        Self { first: COUNT / share.count as u64 * share.index as u64 }
    }

    pub(super) fn of(self, customer: Customer) -> String {
        format!("{PREFIX}{:08}", self.first + customer)
    }

    pub(super) fn customer_at(self, digits: &str) -> Option<Customer> {
        digits.strip_prefix(PREFIX)?.parse::<u64>().ok()?.checked_sub(self.first)
    }
}
