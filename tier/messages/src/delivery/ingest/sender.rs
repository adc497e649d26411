//! Identifies the sender of an incoming message, as far as its channel verifies them.

use super::size_limits;
use super::thread_writing::Slot;
use crate::conversations::thread_details::{MAILBOX, SenderCheck};
use crate::conversations::threads::{self, Details, Thread};
use crate::conversations::{conversation, customer_actions};
use crate::customers::address::{Address, Kind};
use crate::customers::contacts::{self, Identity, trusted_identity, unverified};
use crate::customers::opt_outs;
use crate::delivery::sender_threads;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Result, Store, Tx};
use channels::incoming::{Envelope, Sender};
use tokio::sync::OnceCell;

pub(super) struct Customer {
    /// The address that answers go to; in its normal form, if it has one.
    pub(super) address: String,
    /// Its id at the provider, beside a number; optional.
    user: String,
    pub(super) is_verified: bool,
    /// Of a verified sender: its name and addresses as the provider gives them.
    given: Identity,
    /// Those as they apply to its contact. Most messages do not need that, which takes queries.
    identity: OnceCell<Identity>,
    account: String,
    /// The address of an unverified e-mail, which chooses the contact without changing it.
    unverified_address: Option<Address>,
    /// Of an unverified sender: its claims, which become suggestions for the contact as a visitor's form does.
    details: Details,
}

impl Customer {
    pub(super) async fn of(store: &Store, config: &TouchpointConfig, sender: &Sender) -> Result<Self> {
        let name = size_limits::line(&sender.name);
        let read =
            Address::read(sender.kind, &sender.address, &trusted_identity::country(store, config).await?)
                .ok();
        let address = read
            .as_ref()
            .map_or_else(|| size_limits::line(&sender.address), |address| address.normal.clone());
        let user = Address::read(Kind::User, &sender.user, "").ok();
        let mut customer = Self {
            details: Details { reply_to: address.clone(), ..Details::default() },
            given: Identity::default(),
            identity: OnceCell::new(),
            account: config.account.clone(),
            unverified_address: None,
            is_verified: sender.is_verified,
            user: user.as_ref().map(|user| user.normal.clone()).unwrap_or_default(),
            address,
        };
        let addresses: Vec<Address> = user.into_iter().chain(read.clone()).collect();
        if sender.is_verified && !addresses.is_empty() {
            customer.given = Identity { name, addresses };
        } else {
            let name = if name.is_empty() { customer.address.clone() } else { name };
            let field = if sender.kind == Kind::Id { "address" } else { sender.kind.word() };
            let claims = [("name".to_owned(), name), (field.to_owned(), customer.address.clone())];
            customer.details.form.extend(claims.into_iter().filter(|(_, claim)| !claim.is_empty()));
            // A web form may send all its customers' requests from the mailbox's own address.
            if config.connector()?.capabilities.has_letters
                && !config.own_addresses()?.contains(&customer.address)
            {
                customer.details.sender_check = read.is_some().then_some(SenderCheck::Unverified);
                customer.unverified_address = read;
            }
        }
        Ok(customer)
    }

    async fn identity(&self, db: &Db) -> Result<&Identity> {
        let Identity { name, addresses } = self.given.clone();
        self.identity.get_or_try_init(|| identity(db, &self.account, name, addresses)).await
    }

    /// Records which address the customer wrote to, if the mailbox has aliases.
    pub(super) fn writing_to(
        mut self,
        config: &TouchpointConfig,
        envelope: Option<&Envelope>,
    ) -> Result<Self> {
        let Some(envelope) = envelope else { return Ok(self) };
        let own = config.own_addresses()?;
        if let [main, _, ..] = &own[..] {
            let mut recipients = envelope.to.iter().chain(&envelope.cc);
            let used = recipients.find_map(|to| own.iter().find(|own| own.eq_ignore_ascii_case(to)));
            self.details.data.insert(MAILBOX.to_owned(), used.unwrap_or(main).clone());
        }
        Ok(self)
    }

    /// The addresses that lead to its thread, the most lasting first.
    pub(super) fn keys(&self) -> Vec<&str> {
        [&*self.user, &self.address].into_iter().filter(|key| !key.is_empty()).collect()
    }

    pub(super) async fn handle(&self, tx: &Tx, config: &TouchpointConfig) -> Result<String> {
        if self.is_verified {
            return sender_threads::handle(tx, &config.touchpoint, &self.keys()).await;
        }
        Ok(threads::handle(&config.touchpoint, "unproven", &self.address))
    }

    /// A thread keeps the customer who started it, and takes the subject of each conversation's first message.
    pub(super) async fn enter(
        &self,
        tx: &mut Tx,
        config: &TouchpointConfig,
        slot: Slot,
        subject: String,
    ) -> Result<Thread> {
        let is_new = slot.known.is_none();
        if is_new && let Some(address) = &self.unverified_address {
            let details = Details { subject, ..self.details.clone() };
            let contact =
                unverified::contact(tx, &config.account, address, &details.unverified_name()).await?;
            let mut thread =
                threads::create(tx, &slot.handle, &config.touchpoint, &contact, &details).await?;
            unverified::limit_access(tx, &thread.id, address).await?;
            opt_outs::bind(tx, config, &mut thread, &self.address).await?;
            return Ok(thread);
        }
        let identity = if slot.is_open() { &self.given } else { self.identity(tx).await? };
        let mut thread = slot.enter(tx, config, identity, &Details::default()).await?;
        if is_new {
            opt_outs::bind(tx, config, &mut thread, &self.address).await?;
        }
        if !thread.open {
            let former = if is_new { self.details.clone() } else { thread.details(tx)? };
            customer_actions::describe(tx, config, &mut thread, &Details { subject, ..former }).await?;
        }
        Ok(thread)
    }

    /// Lets its addresses lead to its thread. The contact learns those that are new.
    pub(super) async fn bind(&self, tx: &mut Tx, thread: &mut Thread) -> Result {
        if self.is_verified
            && (sender_threads::bind(tx, thread, &self.keys()).await? || thread.customer_at.is_none())
        {
            let identity = self.identity(tx).await?;
            contacts::refresh(tx, &thread.contact, identity).await?;
        }
        Ok(())
    }

    /// Takes over the thread and the contact of the sender's previous address.
    pub(super) async fn take_over(&self, tx: &mut Tx, thread: &mut Thread, former: &Self) -> Result {
        let known = former.identity(tx).await?.addresses.iter().take(1);
        let addresses = known.chain(&self.identity(tx).await?.addresses).cloned().collect();
        contacts::refresh(tx, &thread.contact, &Identity { addresses, ..Identity::default() }).await?;
        let details = Details { reply_to: self.address.clone(), ..thread.details(tx)? };
        thread.set_details(tx, &details).await
    }
}

/// An address that a contact has comes first, and so names it. People choose their names at a provider as they like, so
/// one replaces no other name; without one, a new contact is named after its number or e-mail address.
async fn identity(db: &Db, account: &str, name: String, mut addresses: Vec<Address>) -> Result<Identity> {
    for at in 0..addresses.len() {
        let Some(holder) = contacts::holder(db, account, &addresses[at]).await? else { continue };
        addresses.swap(0, at);
        let known = contacts::whole(db, &holder).await?;
        let is_nameless = known.is_provisional
            || known.name.is_empty()
            || addresses.iter().any(|address| address.normal == known.name);
        return Ok(Identity { name: if is_nameless { name } else { String::new() }, addresses });
    }
    let readable = addresses.iter().find(|address| address.kind != Kind::User).filter(|_| name.is_empty());
    Ok(Identity { name: readable.map_or(name, |address| address.normal.clone()), addresses })
}

/// Whether a sender has a conversation under way. It reads the caches and locks nothing, so the answer is only good for
/// deciding which message to serve first.
pub async fn has_open_conversation(
    store: &Store,
    config: &TouchpointConfig,
    sender: &Sender,
) -> Result<bool> {
    let customer = Customer::of(store, config, sender).await?;
    let handle = customer.handle(&store.plan(), config).await?;
    let thread = threads::find(&store.with_cached_rows(), &handle).await?;
    Ok(thread.is_some_and(|thread| thread.open))
}

/// Gives a thread's contact the name that its provider has returned.
pub async fn name_sender(tx: &mut Tx, config: &TouchpointConfig, thread: &Thread, name: &str) -> Result {
    let user = Address::read(Kind::User, &thread.details(tx)?.reply_to, "")?;
    let identity = identity(tx, &config.account, size_limits::line(name), vec![user]).await?;
    threads::lock(tx, &thread.id).await?.wake(tx);
    conversation::get(tx, &thread.conversation).await?.wake(tx);
    contacts::refresh(tx, &thread.contact, &identity).await
}
