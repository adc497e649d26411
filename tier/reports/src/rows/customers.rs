//! Reads the conversations and customers for a page of a list. Erased ones are absent.

use super::{Cell, select_in};
use crate::Language;
use messages::{Db, Result, ThreadId};
use std::collections::HashMap;
use texts::text;

record! {
    /// A conversation that is stored, with its root contact.
    pub struct StoredConversation {
        id: String,
        domain: String,
        channel: String,
        pub(super) thread: ThreadId,
        pub(super) started_at: i64,
        pub(super) ended_at: Option<i64>,
        contact: String,
        visitor: i64,
        name: String,
        unverified_name: String,
    }
}

record! {
    pub struct Address { contact: String, kind: String, normal: String }
}

/// How much of a customer's data a reader may see.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Disclosure {
    Nothing,
    /// The same as in an agent's own history. Addresses are hidden, because they may come from an unverified merge.
    Name,
    All,
}

/// A stored conversation, with as much of its customer as the reader gets.
#[derive(Debug, Clone, Default)]
pub(super) struct Customer {
    pub(super) conversation: StoredConversation,
    pub(super) id: String,
    pub(super) name: String,
    pub(super) address: String,
}

impl Customer {
    pub(super) fn link(&self) -> Cell {
        Cell::Link(format!("/history/{}?domain={}", self.conversation.id, self.conversation.domain))
    }
}

/// Returns the customers by conversation ID.
pub(super) async fn read(
    db: &Db,
    conversations: &[String],
    disclosure: Disclosure,
    language: Language,
) -> Result<HashMap<String, Customer>> {
    let first = |column| {
        format!(
            "CASE WHEN root.{column} <> '' THEN root.{column} ELSE (SELECT {column} FROM contact
                WHERE contact.root = root.id AND {column} <> '' ORDER BY id LIMIT 1) END"
        )
    };
    let sql = format!(
        "SELECT c.id, c.domain, c.channel, c.thread, c.started_at, c.ended_at, root.id, root.visitor, {}, {}
        FROM conversation c JOIN contact own ON own.id = c.contact JOIN contact root ON root.id = own.root WHERE c.id",
        first("name"),
        first("unverified_name")
    );
    let stored: Vec<StoredConversation> = select_in(db, &sql, conversations).await?;
    let mut addresses: HashMap<String, Vec<Address>> = HashMap::new();
    if disclosure == Disclosure::All {
        let sql = "SELECT own.root, kind, normal FROM contact own JOIN address ON address.contact = own.id WHERE own.root";
        let roots: Vec<String> = stored.iter().map(|conversation| conversation.contact.clone()).collect();
        for address in select_in::<Address>(db, sql, &roots).await? {
            addresses.entry(address.contact.clone()).or_default().push(address);
        }
    }
    let customer = |conversation: StoredConversation| {
        let mut customer = Customer::default();
        if disclosure != Disclosure::Nothing {
            customer.id.clone_from(&conversation.contact);
            customer.name = conversation.name_in(language);
            customer.address =
                conversation.address_among(addresses.get(&customer.id).map_or(&[], Vec::as_slice));
        }
        (conversation.id.clone(), Customer { conversation, ..customer })
    };
    Ok(stored.into_iter().map(customer).collect())
}

impl StoredConversation {
    /// Names the contact in the same way as the pages do.
    fn name_in(&self, language: Language) -> String {
        match (self.name.as_str(), self.unverified_name.as_str()) {
            ("", "") => text!("customer.visitor").fill(language, &[("number", &self.visitor.to_string())]),
            ("", typed) => text!("customer.unverified").fill(language, &[("name", typed)]),
            (name, _) => name.to_owned(),
        }
    }

    fn address_among(&self, addresses: &[Address]) -> String {
        let kind = match self.channel.as_str() {
            "email" => "email",
            "voice" | "sms" | "whatsapp" => "phone",
            "messenger" => "user",
            _ => "id",
        };
        let best =
            addresses.iter().min_by_key(|address| (address.kind != kind, &address.kind, &address.normal));
        best.map(|address| address.normal.clone()).unwrap_or_default()
    }
}
