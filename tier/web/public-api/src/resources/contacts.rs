//! Contacts. They belong to the account, so all of its workspaces share them.

use crate::call::Call;
use crate::errors::unknown_reference;
use crate::operation::{Download, Identified, NoContent};
use crate::paging::{Page, Paging, list_query};
use crate::values::{FieldChanges, FieldValues, NoInput, Optional, choices, inputs, non_empty, outputs};
use messages::ContactId;
use messages::base::limits::{self, ADDRESSES_MAX, Fields};
use messages::customers::address::{Address as StoredAddress, Kind};
use messages::customers::companies;
use messages::customers::contacts as stored;
use messages::customers::contacts::full_records::{self, FullRecord};
use web_base::{Problem, Result};
use web_staff::contacts as pages;
use web_staff::contacts::companies::{SetCompany, set_for_contact};
use web_staff::contacts::personal_data::{self, ContactsOfPerson};

choices! {
    /// `external_id` is the customer's id in your own systems, and `provider_id` that at a provider such as Messenger.
    enum AddressKind { Email, Phone, ExternalId, ProviderId }
}

outputs! {
    /// A customer.
    pub(crate) struct Contact {
        id: String,
        name: Option<String>,
        /// The customer's page in another system.
        link: Option<String>,
        company_id: Option<String>,
        addresses: Vec<Address>,
        /// `null` unless the key holds `contacts.view` or `contacts.manage` for the whole workspace.
        fields: Option<FieldValues>,
    }

    struct Address {
        kind: AddressKind,
        /// In its normal form, such as `+34600111222`.
        value: String,
    }

    pub(crate) struct ContactMatches {
        /// The first 20 contacts that match.
        data: Vec<Contact>,
        /// Whether further contacts match. Add a word to find them.
        has_more: bool,
    }
}

list_query! {
    pub(crate) struct ContactsQuery {
        /// The contacts of this company.
        company_id: Optional<String>,
        /// The contact with this e-mail address.
        email: Optional<String>,
        /// The contact with this phone number.
        phone: Optional<String>,
        /// The contact with this id in your own systems.
        external_id: Optional<String>,
    }
}

inputs! {
    pub(crate) struct ContactSearch {
        /// The start of any part of a name or an address, or either end of a phone number.
        query: String,
    }

    pub(crate) struct NewContact {
        name: String,
        #[serde(default)]
        link: Optional<Option<String>>,
        #[serde(default)]
        company_id: Optional<Option<String>>,
        /// No other contact may have one of them.
        #[serde(default)]
        addresses: Optional<Vec<NewAddress>>,
        #[serde(default)]
        fields: Optional<FieldChanges>,
    }

    /// The fields that are left out stay as they are.
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct ContactChanges {
        name: Optional<Option<String>>,
        link: Optional<Option<String>>,
        /// The contact's unsolved cases in this workspace get the company too.
        company_id: Optional<Option<String>>,
        fields: Optional<FieldChanges>,
    }

    /// All of the changes are made, or none.
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct AddressChanges {
        add: Optional<Vec<NewAddress>>,
        remove: Optional<Vec<NewAddress>>,
    }

    pub(crate) struct ContactMerge {
        /// The contact that stays. The other's id then leads to it.
        into_contact_id: String,
    }

    struct NewAddress {
        kind: AddressKind,
        /// A phone number without a country code is read in the workspace's country.
        value: String,
    }
}

impl Identified for Contact {
    fn id(&self) -> String {
        self.id.clone()
    }
}

impl From<StoredAddress> for Address {
    fn from(address: StoredAddress) -> Self {
        let kind = match address.kind {
            Kind::Email => AddressKind::Email,
            Kind::Phone => AddressKind::Phone,
            Kind::Id => AddressKind::ExternalId,
            Kind::User => AddressKind::ProviderId,
        };
        Self { kind, value: address.normal }
    }
}

fn read_address(call: &Call, kind: AddressKind, value: &str) -> Result<StoredAddress> {
    let kind = match kind {
        AddressKind::Email => Kind::Email,
        AddressKind::Phone => Kind::Phone,
        AddressKind::ExternalId => Kind::Id,
        AddressKind::ProviderId => Kind::User,
    };
    Ok(StoredAddress::read(kind, value, &call.caller.domain.settings.country)?)
}

fn read_addresses(call: &Call, given: Optional<Vec<NewAddress>>) -> Result<Vec<StoredAddress>> {
    let given = given.or_default();
    limits::count("addresses", given.len(), ADDRESSES_MAX)?;
    given.iter().map(|address| read_address(call, address.kind, &address.value)).collect()
}

/// Some root contacts of the caller's account, in the given order.
pub(super) async fn describe(call: &Call, roots: &[ContactId]) -> Result<Vec<Contact>> {
    let sees_fields = call.caller.sees_all_contacts();
    let contact = |FullRecord { contact, addresses, company, fields }| Contact {
        id: contact.id.to_string(),
        name: non_empty(&contact.name),
        link: non_empty(&contact.link),
        company_id: non_empty(&company),
        addresses: addresses.into_iter().map(Address::from).collect(),
        fields: sees_fields.then_some(FieldValues(fields)),
    };
    Ok(full_records::read(call.store(), roots).await?.into_iter().map(contact).collect())
}

pub(crate) async fn list(call: &Call, query: ContactsQuery) -> Result<Page<Contact>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let mut addresses = Vec::new();
    for (kind, value) in [
        (AddressKind::Email, query.email.0),
        (AddressKind::Phone, query.phone.0),
        (AddressKind::ExternalId, query.external_id.0),
    ] {
        addresses.extend(value.map(|value| read_address(call, kind, &value)).transpose()?);
    }
    let filter = full_records::Filter {
        company: query.company_id.or_default(),
        addresses,
        after: paging.after.clone().unwrap_or_default(),
    };
    let mut ids =
        full_records::ids(call.store(), &call.caller.user.account, &filter, paging.limit + 1).await?;
    let next = paging.cut(&mut ids, false, ContactId::to_string);
    let contacts = describe(call, &ids).await?;
    Ok(paging.page(contacts, next))
}

pub(crate) async fn search(call: &Call, ContactSearch { query }: ContactSearch) -> Result<ContactMatches> {
    let found = stored::search::find(call.store(), &call.caller.user.account, &query).await?;
    let ids: Vec<ContactId> = found.matches.into_iter().map(|one| one.contact.id).collect();
    Ok(ContactMatches { data: describe(call, &ids).await?, has_more: found.more })
}

/// The id of the contact, or of the one that it was merged into.
pub(super) async fn root(call: &Call, id: &str) -> Result<ContactId> {
    Ok(call.caller.contact(&id.to_owned().into()).await?.id)
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<Contact> {
    let root = root(call, id).await?;
    describe(call, &[root]).await?.pop().ok_or_else(|| Problem::unknown("contact"))
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<Contact> {
    read(call, call.id()).await
}

/// A user with less may change the contacts that they are serving, but a key serves none.
pub(super) fn check_may_change(call: &Call) -> Result {
    if call.caller.manages_all_contacts() {
        return Ok(());
    }
    Err(Problem::forbidden("this needs the right 'contacts.manage' for the whole workspace"))
}

pub(crate) async fn create(call: &Call, new: NewContact) -> Result<Contact> {
    check_may_change(call)?;
    let addresses = read_addresses(call, new.addresses)?;
    let fields = new.fields.or_default().applied_to(Fields::new());
    let (link, company) = (new.link.text().unwrap_or_default(), new.company_id.text().unwrap_or_default());
    let mut tx = call.store().begin().await?;
    let id = pages::add(&call.caller, &mut tx, &new.name, &addresses).await?;
    stored::update(&mut tx, &id, &new.name, &link, &fields).await?;
    companies::set_for_contact(&tx, &call.caller.user.account, &id, &company)
        .await
        .map_err(unknown_reference)?;
    call.commit(tx, &id).await?;
    read(call, &id).await
}

pub(crate) async fn update(call: &Call, changes: ContactChanges) -> Result<Contact> {
    check_may_change(call)?;
    let (id, account) = (root(call, call.id()).await?, &call.caller.user.account);
    let company = changes.company_id.text();
    let mut tx = pages::change(&call.caller, &id).await?;
    if let Some(company) = company.as_ref().filter(|company| !company.is_empty()) {
        companies::get(&tx, account, company).await.map_err(unknown_reference)?;
    }
    let present = full_records::lock(&tx, &id).await?;
    let name = changes.name.text().unwrap_or(present.contact.name);
    let link = changes.link.text().unwrap_or(present.contact.link);
    let fields = changes.fields.or_default().applied_to(present.fields);
    stored::update(&mut tx, &id, &name, &link, &fields).await?;
    tx.commit().await?;
    if let Some(company) = company {
        set_for_contact(&call.caller, SetCompany { id: id.clone(), company })
            .await
            .map_err(unknown_reference)?;
    }
    read(call, &id).await
}

pub(crate) async fn change_addresses(call: &Call, changes: AddressChanges) -> Result<Contact> {
    check_may_change(call)?;
    let id = root(call, call.id()).await?;
    let (added, removed) = (read_addresses(call, changes.add)?, read_addresses(call, changes.remove)?);
    let mut tx = pages::change(&call.caller, &id).await?;
    for address in &removed {
        stored::detach(&mut tx, &id, address).await?;
    }
    for address in &added {
        stored::attach(&mut tx, &id, address, call.caller.authority()).await?;
    }
    tx.commit().await?;
    read(call, &id).await
}

pub(crate) async fn merge(call: &Call, ContactMerge { into_contact_id }: ContactMerge) -> Result<Contact> {
    check_may_change(call)?;
    let id = root(call, call.id()).await?;
    let into = root(call, &into_contact_id).await.map_err(unknown_reference)?;
    pages::merge(&call.caller, pages::Merge { id, into: into.clone() }).await?;
    read(call, &into).await
}

pub(crate) async fn export(call: &Call, _: NoInput) -> Result<Download> {
    let person = ContactsOfPerson { id: call.id().to_owned().into(), also: Vec::new() };
    personal_data::export(&call.caller, &person).await.map(Download)
}

pub(crate) async fn erase(call: &Call, _: NoInput) -> Result<NoContent> {
    let person = ContactsOfPerson { id: call.id().to_owned().into(), also: Vec::new() };
    personal_data::erase(&call.caller, person).await?;
    Ok(NoContent)
}
