//! Finds or creates the customer of an imported case.

use super::given::ImportedCase;
use crate::customers::address::{Address, Kind};
use crate::customers::contacts::{self, Contact, Identity, trusted_identity};
use crate::customers::custom_fields::Entity;
use crate::delivery::ingest::size_limits::line;
use crate::imports::records::Source;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Error, Result, Tx};

/// The customer that a case names.
pub(super) struct Customer {
    /// Absent if it has to be created.
    pub(super) contact: Option<Contact>,
    /// The address that replies go to; optional.
    pub(super) reply_to: String,
    identity: Identity,
    /// The given addresses that cannot be read.
    pub(super) unreadable: Vec<String>,
}

impl Customer {
    /// `None` if it is an imported contact that was erased here.
    pub(super) async fn find(
        tx: &Tx,
        mailbox: &TouchpointConfig,
        case: &ImportedCase,
    ) -> Result<Option<Self>> {
        let mut contact = None;
        if !case.contact.is_empty() {
            let named = contacts::get(tx, &case.contact.clone().into()).await?;
            contact = Some(
                Some(named).filter(|one| one.account == mailbox.account).ok_or(Error::Unknown("contact"))?,
            );
        } else if !case.contact_source_id.is_empty() {
            let source =
                Source { scope: &mailbox.account, kind: Entity::Contact, id: &case.contact_source_id };
            if let Some(record) = source.find(tx).await? {
                match contacts::get(tx, &record.id.into()).await {
                    Err(Error::Unknown(_)) => return Ok(None),
                    found => contact = Some(found?),
                }
            }
        }

        let country = trusted_identity::country(tx, mailbox).await?;
        let (mut addresses, mut unreadable, mut refusal) = (Vec::new(), Vec::new(), None);
        for (kind, text) in [(Kind::Email, &case.customer_email), (Kind::Phone, &case.customer_phone)] {
            match Address::read(kind, text, &country) {
                _ if text.trim().is_empty() => {}
                Ok(address) => addresses.push(address),
                Err(cause) => {
                    unreadable.push(text.clone());
                    refusal = Some(cause);
                }
            }
        }
        let name = line(&case.customer_name);
        if contact.is_none() && addresses.is_empty() && (refusal.is_some() || name.is_empty()) {
            return Err(refusal.unwrap_or_else(no_customer));
        }
        if let (None, Some(first)) = (&contact, addresses.first())
            && let Some(holder) = contacts::holder(tx, &mailbox.account, first).await?
        {
            contact = Some(contacts::get(tx, &holder).await?);
        }

        let mut reply_to = email_among(&addresses);
        if let Some(contact) = contact.as_ref().filter(|_| reply_to.is_empty()) {
            reply_to = email_among(&contacts::addresses(tx, &contact.root).await?);
        }
        let name = if name.is_empty() { reply_to.clone() } else { name };
        Ok(Some(Self { contact, reply_to, identity: Identity { name, addresses }, unreadable }))
    }

    /// Whether nothing but a name is known, which tells no two customers apart.
    pub(super) fn is_anonymous(&self) -> bool {
        self.contact.is_none() && self.identity.addresses.is_empty()
    }

    /// An existing contact keeps its name.
    pub(super) async fn find_or_create(&self, tx: &mut Tx, account: &str) -> Result<Contact> {
        match &self.contact {
            Some(contact) => contacts::keep_from_erasure(tx, &contact.id).await,
            None => {
                let id = contacts::resolve(tx, account, &self.identity).await?;
                contacts::get(tx, &id).await
            }
        }
    }
}

fn email_among(addresses: &[Address]) -> String {
    let email = addresses.iter().find(|address| address.kind == Kind::Email);
    email.map(|address| address.normal.clone()).unwrap_or_default()
}

fn no_customer() -> Error {
    Error::invalid(wording!(
        "import_no_customer",
        "the case has no customer: give an e-mail address, a phone number or a name"
    ))
}
