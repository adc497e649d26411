//! The details of a thread that agents see: subject, form answers, page and browser.

use crate::Result;
use crate::base::limits::{self, Fields, NAME_MAX, VALUE_MAX};
use crate::encryption::Key;
use serde::{Deserialize, Serialize};

/// The field of [`Details::data`] with the address that the customer wrote to, at a mailbox with aliases.
pub(crate) const MAILBOX: &str = "mailbox";

words! {
    /// What staff have said about the sender of an e-mail that the mail server did not verify.
    #[derive(ts_rs::TS)]
    pub enum SenderCheck {
        /// Flows and rules see nothing of the contact, and no CRM is searched.
        Unverified = "unverified",
        /// Flows and rules see the contact, but no CRM is searched.
        ConfirmedByAgent = "confirmed_by_agent",
        /// A user who may read every conversation has confirmed it, so it counts as verified.
        Confirmed = "confirmed",
    }
}

/// The context that an agent sees. A visitor's is unverified.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Details {
    pub subject: String,
    /// The name of the app.
    pub source_app: String,
    /// The app's id of the thread.
    pub interaction_id: String,
    /// The app's id of the customer.
    pub customer_id: String,
    /// The address that a provider sends replies to.
    pub reply_to: String,
    /// The addresses that get a copy of each e-mail to the customer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<String>>", optional)]
    pub copies: Vec<String>,
    /// The address of the visitor's page.
    pub page: String,
    /// The visitor's browser and system.
    pub browser: String,
    /// A keyed hash of the visitor's network address, for the daily limits of bots. Only a chat with a flow has it.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(skip)]
    pub network: String,
    /// The line's number that an agent's call shows. Empty stands for its main number.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[ts(skip)]
    pub caller_id: String,
    /// Whether an agent calls an emergency number.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(skip)]
    pub is_emergency: bool,
    /// The ISO code of the visitor's country; optional.
    pub country: String,
    /// The language of the visitor's widget.
    pub language: String,
    /// The answers in the form before a chat.
    pub form: Fields,
    /// Data of the site or app.
    pub data: Fields,
    /// Present if an unverified e-mail address led to the contact.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub sender_check: Option<SenderCheck>,
    /// The properties that flows set while the sender was unverified. They do not change the contact.
    #[serde(skip_serializing_if = "Fields::is_empty")]
    #[ts(as = "Option<Fields>", optional)]
    pub properties: Fields,
}

impl Details {
    pub(crate) fn is_sender_unverified(&self) -> bool {
        self.sender_check == Some(SenderCheck::Unverified)
    }

    /// The name in the visitor's form, on one line.
    #[must_use]
    pub fn unverified_name(&self) -> String {
        let typed = self.form.get("name").map_or("", String::as_str);
        limits::name("name", &format!("{typed:.NAME_MAX$}")).unwrap_or_default()
    }

    pub(crate) fn encrypted(&self, key: &Key, thread: &str) -> Result<Vec<u8>> {
        for (what, text) in [
            ("subject", &self.subject),
            ("source app", &self.source_app),
            ("interaction id", &self.interaction_id),
            ("customer id", &self.customer_id),
        ] {
            limits::length(what, text, NAME_MAX)?;
        }
        limits::length("page", &self.page, VALUE_MAX)?;
        limits::fields(&self.form)?;
        limits::fields(&self.data)?;
        limits::fields(&self.properties)?;
        Ok(key.encrypt_json(thread, self))
    }
}
