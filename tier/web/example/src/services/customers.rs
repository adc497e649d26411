//! The simulated help desk's customers: those of the example, and the latest that rules have created.

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};
use std::sync::{LazyLock, Mutex, PoisonError};

const CREATED_MAX: usize = 200;
const FIRST_CREATED_ID: i64 = 1_000;

pub(super) static CUSTOMERS: LazyLock<Vec<Customer>> =
    LazyLock::new(|| serde_json::from_str(include_str!("customers.json")).expect("a test reads them"));

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Customer {
    pub(super) id: i64,
    pub(super) name: String,
    pub(super) external_id: String,
    pub(super) email: String,
    pub(super) phone: String,
    pub(super) user_fields: BTreeMap<String, String>,
}

/// The created ones, newest first.
#[derive(Default)]
pub(super) struct Customers(Mutex<VecDeque<Customer>>);

impl Customers {
    pub(super) fn all(&self, is_wanted: impl Fn(&Customer) -> bool) -> Vec<Customer> {
        let created = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        CUSTOMERS.iter().chain(created.iter()).filter(|customer| is_wanted(customer)).cloned().collect()
    }

    pub(super) fn get(&self, id: i64) -> Option<Customer> {
        self.all(|customer| customer.id == id).pop()
    }

    pub(super) fn create(&self, given: Customer) -> Customer {
        let mut created = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let customer = Customer { id: created.front().map_or(FIRST_CREATED_ID, |last| last.id + 1), ..given };
        created.push_front(customer.clone());
        created.truncate(CREATED_MAX);
        customer
    }
}
