//! Conversations that an agent starts.

use crate::accounts::cluster_config;
use crate::base::{limits, refusals};
use crate::content::message::{self, Body, Draft};
use crate::conversations::conversation::{self, Conversation};
use crate::conversations::lifecycle;
use crate::conversations::threads::{self, Details, Thread};
use crate::customers::address::{Address, Kind};
use crate::customers::contacts::{self, Authority, Identity, trusted_identity};
use crate::customers::opt_outs;
use crate::delivery::ingest::Slot;
use crate::delivery::{reply_restrictions, sender_threads};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{ContactId, ConversationId, Error, Result, Tx, new_id};
use outside::Cause;

/// The conversation that an agent asks for.
#[derive(Debug, Clone, Default)]
pub struct OutboundRequest {
    /// A root contact.
    pub contact: ContactId,
    /// One of its addresses, as typed; optional if it has only one that fits.
    pub address: String,
    /// An optional subject.
    pub subject: String,
    /// The agent, and its session's epoch.
    pub desk: (String, u64),
    /// A conversation at another touchpoint that this one continues.
    pub continues: Option<Conversation>,
}

/// The root contact that has a typed number or e-mail address. It is made if there is none.
pub async fn contact_of(
    tx: &mut Tx,
    config: &TouchpointConfig,
    typed: &str,
    by: Authority,
) -> Result<ContactId> {
    let kind = config.capabilities()?.address_kind;
    if !matches!(kind, Kind::Phone | Kind::Email) {
        return Err(Error::invalid(wording!(
            "needs_contact",
            "this touchpoint writes to contacts alone: choose one"
        )));
    }
    let address = Address::read(kind, typed, &trusted_identity::country(tx, config).await?)?;
    if let Some(holder) = contacts::holder(tx, &config.account, &address).await? {
        return Ok(contacts::get(tx, &holder).await?.root);
    }
    let identity = Identity { name: address.normal.clone(), addresses: Vec::new() };
    let contact = contacts::resolve(tx, &config.account, &identity).await?;
    contacts::attach(tx, &contact, &address, by).await.map(|()| contact)
}

/// Starts it. An e-mail has a thread of its own; otherwise a customer has one conversation at a time at a touchpoint.
pub async fn begin(tx: &mut Tx, config: &TouchpointConfig, opening: OutboundRequest) -> Result<Conversation> {
    let subject = limits::name("subject", &opening.subject)?;
    let (mut thread, details) = match config.capabilities()?.address_kind {
        Kind::Id => in_app(tx, config, &opening.contact).await?,
        Kind::Email => by_email(tx, config, &opening).await?,
        Kind::Phone | Kind::User => by_message(tx, config, &opening).await?,
    };
    thread.set_details(tx, &Details { subject, ..details }).await?;
    match reply_restrictions::find(tx, config, &thread, &Body::default()).await? {
        Some(Cause::WindowClosed) if config.capabilities()?.has_templates => {}
        Some(cause) => return Err(refusals::reply_forbidden(cause)),
        None => {}
    }
    lifecycle::begin_outbound(tx, config, &mut thread, opening.desk, opening.continues).await
}

/// Records in a conversation that it continues at another touchpoint.
pub async fn note_continued(tx: &mut Tx, id: &ConversationId, touchpoint: &str) -> Result {
    let (thread, conversation) = conversation::lock(tx, id).await?;
    let event =
        Draft::event(message::Kind::Event, "continued", &cluster_config::name(tx, touchpoint).await?, "");
    message::append(tx, &thread, &conversation, event).await.map(drop)
}

async fn enter(tx: &mut Tx, config: &TouchpointConfig, handle: &str, address: Address) -> Result<Thread> {
    let slot = Slot::lock(tx, handle).await?;
    if slot.is_open() {
        return Err(Error::conflict(wording!(
            "outbound_open",
            "a conversation with this customer is still open here: continue that one"
        )));
    }
    let identity = Identity { addresses: vec![address], ..Identity::default() };
    slot.enter(tx, config, &identity, &Details::default()).await
}

async fn in_app(tx: &mut Tx, config: &TouchpointConfig, root: &ContactId) -> Result<(Thread, Details)> {
    let address = customer_id(tx, root, &config.touchpoint).await?;
    let handle = threads::handle(&config.touchpoint, "outbound", &address.normal);
    let details = Details { customer_id: address.normal.clone(), ..Details::default() };
    Ok((enter(tx, config, &handle, address).await?, details))
}

/// A contact's only id, or the only one that has used this app. A guess could reach another customer.
async fn customer_id(tx: &Tx, root: &ContactId, touchpoint: &str) -> Result<Address> {
    let sql = "SELECT kind, normal, typed, (SELECT COUNT(*) FROM thread WHERE contact = a.contact AND touchpoint = $2)
        FROM address a WHERE kind = 'id' AND contact IN (SELECT id FROM contact WHERE root = $1)";
    let ids: Vec<(Address, bool)> = tx.all(sql, args![root, touchpoint]).await?;
    match ids.iter().filter(|(_, used)| *used || ids.len() == 1).collect::<Vec<_>>()[..] {
        [(only, _)] => Ok(only.clone()),
        _ if ids.is_empty() => Err(Error::conflict(wording!(
            "no_customer_id",
            "this contact has no customer id for the app: add one first"
        ))),
        _ => Err(Error::conflict(wording!(
            "several_customer_ids",
            "this contact has several customer ids: remove those that the app does not use"
        ))),
    }
}

/// The contact's addresses of a kind; of these, the typed one alone.
async fn candidates(
    tx: &Tx,
    config: &TouchpointConfig,
    opening: &OutboundRequest,
    kind: Kind,
) -> Result<Vec<Address>> {
    let country = trusted_identity::country(tx, config).await?;
    let wanted =
        Address::read(kind, &opening.address, &country).map(|address| address.normal).unwrap_or_default();
    let mut addresses = contacts::addresses(tx, &opening.contact).await?;
    addresses.retain(|one| one.kind == kind && (opening.address.is_empty() || one.normal == wanted));
    Ok(addresses)
}

async fn by_email(
    tx: &mut Tx,
    config: &TouchpointConfig,
    opening: &OutboundRequest,
) -> Result<(Thread, Details)> {
    let Ok([address]) = <[Address; 1]>::try_from(candidates(tx, config, opening, Kind::Email).await?) else {
        return Err(Error::conflict(wording!(
            "no_one_email",
            "choose one of this contact's e-mail addresses, or add one first"
        )));
    };
    let details = Details { reply_to: address.normal.clone(), ..Details::default() };
    Ok((enter(tx, config, &new_id(), address).await?, details))
}

/// In the thread that the customer's own messages go to.
async fn by_message(
    tx: &mut Tx,
    config: &TouchpointConfig,
    opening: &OutboundRequest,
) -> Result<(Thread, Details)> {
    let address = recipient(tx, config, opening).await?;
    let reply_to = address.normal.clone();
    let handle = sender_threads::handle(tx, &config.touchpoint, &[&reply_to]).await?;
    let mut thread = enter(tx, config, &handle, address).await?;
    sender_threads::bind(tx, &thread, &[&reply_to]).await?;
    opt_outs::bind(tx, config, &mut thread, &reply_to).await?;
    Ok((thread, Details { reply_to, ..Details::default() }))
}

/// A number; or else the id under which the contact has written to this touchpoint.
async fn recipient(tx: &Tx, config: &TouchpointConfig, opening: &OutboundRequest) -> Result<Address> {
    let takes_numbers = config.capabilities()?.address_kind == Kind::Phone;
    if takes_numbers && let [number] = &candidates(tx, config, opening, Kind::Phone).await?[..] {
        return Ok(number.clone());
    }
    for user in candidates(tx, config, opening, Kind::User).await? {
        if sender_threads::find(tx, &config.touchpoint, &[&user.normal]).await?.is_some() {
            return Ok(user);
        }
    }
    Err(Error::conflict(if takes_numbers {
        wording!("no_one_phone", "choose one of this contact's phone numbers, or add one first")
    } else {
        wording!(
            "has_not_written",
            "this contact has not written to this touchpoint, so it cannot be reached there"
        )
    }))
}
