//! The endpoints for contacts. All staff can find names and addresses; the rest is for supervisors of all queues, and for
//! agents who have access to the contact.

pub mod companies;
pub mod personal_data;
mod sender_verification;

use crate::done;
use crate::feature::{Feature, endpoints};
use messages::base::limits;
use messages::customers::address::{Address, Kind};
use messages::customers::companies::{self as stored_companies, Company};
use messages::customers::contact_access::ContactAccess;
use messages::customers::contacts::search::{self, Match};
use messages::customers::contacts::trusted_identity::{self, Unattached};
use messages::customers::contacts::{self, Contact, Identity};
use messages::lists::conversation_lists::{self, Filter, Scope, Summary};
use messages::organisation::rights::Right::{
    EditContacts, ManageContacts, ManageCustomerData, SearchContacts, ViewContacts,
};
use messages::organisation::rights::Right::{UseDesk, ViewConversations};
use messages::{ContactId, Tx, wording};
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Problem, Result};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [SearchContacts, ViewContacts]:
            "contacts/search" => search,
            "contacts/get" => get,
            "companies" => companies::list,
            "companies/get" => companies::get;
        [UseDesk, ViewConversations]:
            "conversations/claim" => sender_verification::get;
        [EditContacts, ManageContacts]:
            "conversations/confirm" => sender_verification::confirm,
            "conversations/change-customer" => sender_verification::change_customer,
            "contacts/create" => create,
            "contacts/update" => update,
            "contacts/attach" => attach,
            "contacts/detach" => detach,
            "contacts/merge" => merge,
            "contacts/split" => split,
            "contacts/set-company" => companies::set_for_contact;
        [ViewContacts]:
            "contacts/list" => companies::browse;
        [ManageContacts]:
            "companies/save" => companies::save;
        [ManageCustomerData]:
            "contacts/erase" => personal_data::erase,
            "contacts/related" => personal_data::related,
            "companies/delete" => companies::delete;
    },
    not_audited: &[
        "conversations/claim",
        "contacts/search",
        "contacts/get",
        "companies",
        "companies/get",
        "contacts/create",
        "contacts/list",
        "contacts/related",
    ],
    audit_subjects: &[("contacts/erase", "/also"), ("companies/save", "/company/name")],
    with_large_body: &[],
};

/// Pages of a contact's past that are searched for the conversations that the caller may read.
const PAST_PAGES_MAX: usize = 10;

requests! {
    pub struct Search {
        query: String,
    }

    pub struct NewContact {
        name: String,
        /// The company's id of the customer.
        id: String,
        email: String,
        phone: String,
    }

    pub struct UpdateContact {
        id: ContactId,
        name: String,
        link: String,
        properties: limits::Fields,
    }

    pub struct Attach {
        id: ContactId,
        kind: Kind,
        address: String,
        /// For a number from a visitor's form: its touchpoint, whose country goes before the domain's.
        touchpoint: String,
    }

    pub struct Detach {
        id: ContactId,
        kind: Kind,
        normal: String,
        typed: String,
    }

    pub struct Merge {
        pub id: ContactId,
        pub into: ContactId,
    }
}

answers! {
    pub struct Found {
        #[serde(flatten)]
        found: Match,
        /// On the last one: further contacts match.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        more: Option<bool>,
    }

    pub(crate) struct Card {
        contact: Contact,
        addresses: Vec<Address>,
        unattached: Vec<Unattached>,
        block: Option<messages::customers::blocks::Block>,
        company: Option<Company>,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        held: Option<Held>,
    }

    /// The part of a card for a user who serves or supervises the contact.
    struct Held {
        properties: limits::Fields,
        merged: Vec<Merged>,
        former: Vec<Summary>,
        may_change: bool,
    }

    struct Merged {
        #[serde(flatten)]
        contact: Contact,
        may_split: bool,
    }
}

pub(crate) async fn search(caller: &Caller, request: Search) -> Result<Vec<Found>> {
    let search::Found { matches, more } =
        search::find(&caller.lists(), &caller.user.account, &request.query).await?;
    let mut found: Vec<Found> = matches.into_iter().map(|found| Found { found, more: None }).collect();
    // The released response is an array, so its last entry carries the flag.
    if let Some(last) = found.last_mut() {
        last.more = more.then_some(true);
    }
    Ok(found)
}

pub(crate) async fn get(caller: &Caller, Id { id }: Id<ContactId>) -> Result<Card> {
    let (store, contact) = (caller.store(), caller.contact(&id).await?);
    let reach = caller.reach(&contact.id).await?;
    let is_held = caller.sees_all_contacts() || reach.holds();
    let mut company = None;
    if stored_companies::exist(store, &contact.account).await? {
        company =
            stored_companies::find(store, &stored_companies::of_contact(store, &contact.id).await?).await?;
    }
    Ok(Card {
        company,
        addresses: contacts::addresses(store, &contact.id).await?,
        unattached: trusted_identity::unattached(store, &contact).await?,
        block: messages::customers::blocks::of(store, &contact.id).await?,
        held: if is_held { Some(held(caller, &contact.id, &reach).await?) } else { None },
        contact,
    })
}

async fn held(caller: &Caller, root: &ContactId, reach: &ContactAccess) -> Result<Held> {
    let (sees_all, manages_all) = (caller.sees_all_contacts(), caller.manages_all_contacts());
    let family = contacts::family(caller.store(), root).await?;
    let open = if sees_all { family.clone() } else { reach.open_contacts() };
    let merged = family.into_iter().filter(|contact| contact.id != *root);
    Ok(Held {
        properties: contacts::properties(caller.store(), &open)?,
        merged: merged
            .map(|contact| Merged { may_split: manages_all || reach.may_split(&contact.id), contact })
            .collect(),
        former: former(caller, root, reach).await?,
        may_change: manages_all || reach.may_change(),
    })
}

async fn former(caller: &Caller, root: &ContactId, reach: &ContactAccess) -> Result<Vec<Summary>> {
    let queues = caller.queues().await?;
    let mut filter = Filter { contact: root.to_owned(), newest_first: true, ..Filter::default() };
    let mut former = Vec::new();
    for _ in 0..PAST_PAGES_MAX {
        let page = conversation_lists::page(caller.store(), Scope::Ended(&caller.domain.id), &filter).await?;
        let with_customer = page.rows.into_iter().filter(|row| !row.conversation.is_side);
        former.extend(with_customer.filter(|row| caller.reads_past(reach, &queues, &row.conversation)));
        filter.after = page.next;
        if filter.after.is_none() || former.len() >= limits::PAGE {
            break;
        }
    }
    former.truncate(limits::PAGE);
    Ok(former)
}

pub(crate) async fn create(caller: &Caller, request: NewContact) -> Result<Id<ContactId>> {
    let mut addresses = Vec::new();
    for (kind, text) in
        [(Kind::Id, &request.id), (Kind::Email, &request.email), (Kind::Phone, &request.phone)]
    {
        if !text.trim().is_empty() {
            addresses.push(Address::read(kind, text, &caller.domain.settings.country)?);
        }
    }
    let mut tx = caller.store().begin().await?;
    let id = add(caller, &mut tx, &request.name, &addresses).await?;
    tx.commit().await?;
    Ok(Id { id })
}

/// Creates a contact. An address that another contact has is refused.
pub async fn add(caller: &Caller, tx: &mut Tx, name: &str, addresses: &[Address]) -> Result<ContactId> {
    let identity = Identity { name: limits::required("name", name)?, addresses: Vec::new() };
    let id = contacts::resolve(tx, &caller.user.account, &identity).await?;
    for address in addresses {
        contacts::attach(tx, &id, address, caller.authority()).await?;
    }
    Ok(id)
}

/// Starts a change of the contact `id`.
pub async fn change(caller: &Caller, id: &ContactId) -> Result<Tx> {
    begin(caller, id, ContactAccess::may_change).await
}

async fn begin(caller: &Caller, id: &ContactId, allows: impl Fn(&ContactAccess) -> bool) -> Result<Tx> {
    let root = caller.contact(id).await?;
    if !caller.manages_all_contacts() && !allows(&caller.reach(&root.id).await?) {
        return Err(Problem::forbidden(wording!(
            "contact_not_held",
            "you can change a contact while you own a conversation that it began"
        )));
    }
    Ok(caller.store().begin().await?)
}

pub(crate) async fn update(caller: &Caller, request: UpdateContact) -> Result<Nothing> {
    let mut tx = change(caller, &request.id).await?;
    contacts::update(&mut tx, &request.id, &request.name, &request.link, &request.properties).await?;
    done(tx).await
}

pub(crate) async fn attach(caller: &Caller, request: Attach) -> Result<Nothing> {
    caller.check_id(&request.touchpoint)?;
    let touchpoint_config =
        messages::touchpoints::touchpoint_configs::get(caller.store(), &request.touchpoint).await?;
    let country = touchpoint_config
        .as_ref()
        .map(|touchpoint_config| &touchpoint_config.settings.country)
        .filter(|country| !country.is_empty());
    let address =
        Address::read(request.kind, &request.address, country.unwrap_or(&caller.domain.settings.country))?;
    let mut tx = change(caller, &request.id).await?;
    contacts::attach(&mut tx, &request.id, &address, caller.authority()).await?;
    done(tx).await
}

pub(crate) async fn detach(caller: &Caller, request: Detach) -> Result<Nothing> {
    let address = Address { kind: request.kind, normal: request.normal, typed: request.typed };
    let mut tx = change(caller, &request.id).await?;
    contacts::detach(&mut tx, &request.id, &address).await?;
    done(tx).await
}

pub async fn merge(caller: &Caller, request: Merge) -> Result<Nothing> {
    let into = caller.contact(&request.into).await?;
    let mut tx = change(caller, &request.id).await?;
    contacts::merge(&mut tx, &request.id, &into.id, caller.authority()).await?;
    done(tx).await
}

pub(crate) async fn split(caller: &Caller, request: Id<ContactId>) -> Result<Nothing> {
    let mut tx = begin(caller, &request.id, |reach| reach.may_split(&request.id)).await?;
    contacts::split(&mut tx, &request.id).await?;
    done(tx).await
}
