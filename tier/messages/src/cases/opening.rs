//! Opens a case for a customer who has written elsewhere, as in a shop's form. It is routed like an e-mail to its mailbox.

use crate::base::limits::{self, Fields};
use crate::cases::content::Content;
use crate::cases::locking;
use crate::cases::row::Case;
use crate::content::message::Draft;
use crate::conversations::thread_details::SenderCheck;
use crate::conversations::threads::{self, Details, Thread};
use crate::conversations::{lifecycle, tags};
use crate::customers::address::{Address, Kind};
use crate::customers::contacts::{self, Identity, unverified};
use crate::customers::{blocks, opt_outs};
use crate::delivery::ingest;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{ContactId, Db, Error, Result, Tx, new_id};
use channels::incoming::Envelope;

/// The customer of a new case.
#[derive(Debug, Clone)]
#[allow(missing_docs)]
pub enum Customer {
    /// A root contact that the company has identified. The address chooses among several of its own.
    Known { contact: ContactId, address: Option<Address> },
    /// An address that was only typed. It chooses the contact as an unverified e-mail does, and proves nothing.
    Typed { address: Address, name: String },
}

/// A case to open.
#[derive(Debug, Clone)]
#[allow(missing_docs)]
pub struct Opening {
    pub customer: Customer,
    pub subject: String,
    /// The customer's first message.
    pub message: Draft,
    /// It goes before that of the mailbox's route or flow.
    pub priority: Option<u8>,
    pub fields: Fields,
    pub tags: Vec<String>,
}

/// Opens a case at a mailbox. The caller has checked the right.
#[store::boxed_future]
pub async fn open(tx: &mut Tx, mailbox: &TouchpointConfig, opening: Opening) -> Result<Case> {
    let Opening { customer, subject, mut message, priority, fields, tags } = opening;
    let subject = limits::required("subject", &subject)?;
    let mut content = Content::default();
    content.change(tx, &mailbox.account, None, &fields).await?;

    let mut thread = create_thread(tx, mailbox, customer, subject).await?;
    let details = thread.details(tx)?;
    let mut own_addresses = mailbox.own_addresses()?;
    if own_addresses.iter().any(|own| own.eq_ignore_ascii_case(&details.reply_to)) {
        return Err(Error::invalid("this is the mailbox's own address: give the customer's"));
    }
    blocks::refuse(tx, &thread.contact).await?;
    opt_outs::bind(tx, mailbox, &mut thread, &details.reply_to).await?;

    let conversation = lifecycle::begin_case(tx, mailbox, &mut thread, priority, content).await?;
    if !tags.is_empty() {
        tags::change(tx, &conversation.id, &tags, &[]).await?;
    }
    own_addresses.truncate(1);
    message.body.envelope = Some(Envelope {
        from_name: details.unverified_name(),
        from: details.reply_to,
        to: own_addresses,
        subject: details.subject,
        ..Envelope::default()
    });
    ingest::write(tx, mailbox, &mut thread, message).await?;
    locking::get(tx, &conversation.case_id).await
}

async fn create_thread(
    tx: &mut Tx,
    mailbox: &TouchpointConfig,
    customer: Customer,
    subject: String,
) -> Result<Thread> {
    match customer {
        Customer::Known { contact, address } => {
            let address = address_of(tx, &contact, address).await?;
            let holder = contacts::holder(tx, &mailbox.account, &address).await?.unwrap_or(contact);
            let details = Details { subject, reply_to: address.normal.clone(), ..Details::default() };
            let thread = threads::create(tx, &new_id(), &mailbox.touchpoint, &holder, &details).await?;
            let identity = Identity { addresses: vec![address], ..Identity::default() };
            contacts::note_address(tx, &thread.id, &mailbox.account, &identity).await?;
            Ok(thread)
        }
        Customer::Typed { address, name } => {
            let name = Some(limits::name("name", &name)?).filter(|name| !name.is_empty());
            let name = name.unwrap_or_else(|| address.normal.clone());
            let contact = unverified::contact(tx, &mailbox.account, &address, &name).await?;
            let details = Details {
                subject,
                reply_to: address.normal.clone(),
                form: [("name".to_owned(), name), ("email".to_owned(), address.normal.clone())].into(),
                sender_check: Some(SenderCheck::Unverified),
                ..Details::default()
            };
            let thread = threads::create(tx, &new_id(), &mailbox.touchpoint, &contact, &details).await?;
            unverified::limit_access(tx, &thread.id, &address).await?;
            threads::lock(tx, &thread.id).await
        }
    }
}

/// The wanted one of a contact's e-mail addresses, or its only one.
async fn address_of(db: &Db, contact: &ContactId, wanted: Option<Address>) -> Result<Address> {
    let mut addresses = contacts::addresses(db, contact).await?;
    addresses.retain(|own| {
        own.kind == Kind::Email && wanted.as_ref().is_none_or(|wanted| wanted.normal == own.normal)
    });
    let [address] = <[Address; 1]>::try_from(addresses).map_err(|_| {
        Error::conflict(wording!(
            "no_one_email",
            "choose one of this contact's e-mail addresses, or add one first"
        ))
    })?;
    Ok(address)
}
