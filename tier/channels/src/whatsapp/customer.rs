//! A customer's two addresses: a number, and a user id that holds for one business. Either may be missing.

use crate::incoming::Sender;

const PREFIX: &str = "whatsapp:";

/// A customer as a webhook names it.
#[derive(Debug, Clone, Default)]
pub(super) struct Customer {
    /// With its plus.
    pub(super) number: String,
    pub(super) user_id: String,
}

impl Customer {
    /// Takes the first number and the first user id: the fields for numbers may hold user ids too.
    pub(super) fn among(values: impl IntoIterator<Item = String>) -> Self {
        let mut customer = Self::default();
        for value in values.into_iter().filter(|value| !value.is_empty()) {
            let digits = value.trim_start_matches('+');
            if !digits.bytes().all(|byte| byte.is_ascii_digit()) {
                if customer.user_id.is_empty() {
                    customer.user_id = value;
                }
            } else if customer.number.is_empty() {
                customer.number = format!("+{digits}");
            }
        }
        customer
    }

    pub(super) fn is_anonymous(&self) -> bool {
        self.number.is_empty() && self.user_id.is_empty()
    }

    pub(super) fn sender(&self) -> Sender {
        let user = if self.user_id.is_empty() { String::new() } else { format!("{PREFIX}{}", self.user_id) };
        if self.number.is_empty() {
            Sender::user(user)
        } else {
            Sender { user, ..Sender::number(&dialled(&self.number)) }
        }
    }
}

/// WhatsApp still writes Mexican mobiles with a 1 that their numbers have lost. It takes both forms.
fn dialled(number: &str) -> String {
    match number.strip_prefix("+521") {
        Some(national) if national.len() == 10 => format!("+52{national}"),
        _ => number.to_owned(),
    }
}

/// The user id within an address, unless it is a number.
pub(super) fn user_id(address: &str) -> Option<&str> {
    address.strip_prefix(PREFIX)
}

/// The country that a user id starts with.
pub(super) fn country(address: &str) -> Option<&str> {
    user_id(address)?.split('.').next()
}
