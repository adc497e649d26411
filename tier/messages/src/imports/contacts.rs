//! Imports a contact.

use super::companies as imported_companies;
use super::outcome::Imported;
use super::records::{self, Comparison, Source, Values, left_out};
use crate::accounts::domains::Domain;
use crate::base::limits::{ADDRESSES_MAX, Fields};
use crate::customers::address::{Address, Kind};
use crate::customers::companies;
use crate::customers::contacts::full_records::{self, FullRecord};
use crate::customers::contacts::{self, Authority, Identity};
use crate::customers::custom_fields::Entity;
use crate::delivery::ingest::size_limits::line;
use crate::{ContactId, Error, Result, Store, Tx, Wording};

const NAME: &str = "name";
const COMPANY: &str = "company";
const FIELD: &str = "field ";

/// A customer as another system has it.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct ImportedContact {
    pub source_id: String,
    pub name: String,
    /// The first is its main address.
    pub emails: Vec<String>,
    pub phones: Vec<String>,
    /// The customer's id in the company's own systems.
    pub external_id: String,
    pub company_source_id: String,
    pub fields: Fields,
}

/// Creates or updates a contact.
pub async fn import(store: &Store, domain: &Domain, given: &ImportedContact) -> Result<Imported> {
    let (account, mut warnings) = (domain.account.as_str(), Vec::new());
    let addresses = read_addresses(given, &domain.settings.country, &mut warnings);
    let (fields, others) = records::read_fields(store, account, Entity::Contact, &given.fields).await?;
    warnings.extend(others.iter().map(|(_, value, cause)| left_out(value, cause)));

    let mut tx = store.begin().await?;
    let company = imported_companies::find(&tx, account, &given.company_source_id).await?;
    if company.is_empty() && !given.company_source_id.is_empty() {
        warnings.push(imported_companies::missing(&given.company_source_id));
    }
    tx.exclusively(account).await?;
    let source = Source { scope: account, kind: Entity::Contact, id: &given.source_id };
    let record = source.find(&tx).await?;
    let holders = holders(&tx, account, &addresses).await?;
    let known =
        record.as_ref().map(|record| record.id.clone().into()).or_else(|| same_person(&addresses, &holders));
    let known = match &known {
        Some(id) => match contacts::get(&tx, id).await {
            Err(Error::Unknown(_)) => return Ok(Imported::erased("contact")),
            found => Some(found?),
        },
        None => None,
    };

    let mut usable = Vec::new();
    for (address, holder) in addresses.into_iter().zip(holders) {
        if holder.is_none() || holder.as_ref() == known.as_ref().map(|contact| &contact.root) {
            usable.push(address);
        } else {
            warnings.push(left_out(&address.typed, "another contact has this address"));
        }
    }
    let (name, is_new) = (line(&given.name), known.is_none());
    let contact = match known {
        Some(contact) => contact,
        None => {
            let identity = Identity { name: name.clone(), addresses: usable.clone() };
            let id = contacts::resolve(&mut tx, account, &identity).await?;
            contacts::get(&tx, &id).await?
        }
    };

    let mut present = full_records::read(&tx, std::slice::from_ref(&contact.root)).await?;
    let present = present.pop().ok_or(Error::Unknown("contact"))?;
    // The name of a contact that an unverified e-mail has made is only that e-mail's claim.
    let present_name = if present.contact.is_provisional { "" } else { &present.contact.name };
    let here = values(present_name, &present.company, &present.addresses, &present.fields);
    let is_new_record = record.is_none();
    let last = record.map(|record| record.last_values.0).unwrap_or_default();
    let comparison =
        Comparison::new(&contact.key(&tx)?, &last, &here, &values(&name, &company, &usable, &fields));
    apply(&mut tx, &present, &usable, &comparison).await?;
    if is_new_record || comparison.last_values != last {
        source.save(&tx, &contact.id, comparison.last_values.clone()).await?;
    }
    tx.commit().await?;
    Ok(comparison.into_result(contact.root.to_string(), is_new, warnings))
}

fn read_addresses(given: &ImportedContact, country: &str, warnings: &mut Vec<Wording>) -> Vec<Address> {
    let emails = given.emails.iter().map(|text| (Kind::Email, text));
    let phones = given.phones.iter().map(|text| (Kind::Phone, text));
    let mut addresses: Vec<Address> = Vec::new();
    for (kind, text) in emails.chain([(Kind::Id, &given.external_id)]).chain(phones) {
        match Address::read(kind, text, country) {
            _ if text.trim().is_empty() => {}
            Ok(address) if addresses.iter().any(|other| other.is_same(&address)) => {}
            Ok(_) if addresses.len() == ADDRESSES_MAX => {
                warnings.push(left_out(text, "there are too many addresses"))
            }
            Ok(address) => addresses.push(address),
            Err(cause) => warnings.push(left_out(text, cause)),
        }
    }
    addresses
}

/// The root contact that has each address.
async fn holders(tx: &Tx, account: &str, addresses: &[Address]) -> Result<Vec<Option<ContactId>>> {
    let mut roots = Vec::new();
    for address in addresses {
        roots.push(match contacts::holder(tx, account, address).await? {
            Some(holder) => Some(contacts::get(tx, &holder).await?.root),
            None => None,
        });
    }
    Ok(roots)
}

/// The contact with the main e-mail address, or with the external id. People share phones, so a number proves nothing.
fn same_person(addresses: &[Address], holders: &[Option<ContactId>]) -> Option<ContactId> {
    let holder_of = |kind| holders[addresses.iter().position(|address| address.kind == kind)?].clone();
    holder_of(Kind::Email).or_else(|| holder_of(Kind::Id))
}

fn address_name(address: &Address) -> String {
    format!("{} {}", address.kind.word(), address.normal)
}

fn values(name: &str, company: &str, addresses: &[Address], fields: &Fields) -> Values {
    let own = [(NAME, name), (COMPANY, company)].map(|(name, value)| (name.to_owned(), value.to_owned()));
    let addresses = addresses.iter().map(|address| (address_name(address), address.normal.clone()));
    let fields = fields.iter().map(|(name, value)| (format!("{FIELD}{name}"), value.clone()));
    own.into_iter().chain(addresses).chain(fields).filter(|(_, value)| !value.is_empty()).collect()
}

async fn apply(tx: &mut Tx, present: &FullRecord, given: &[Address], comparison: &Comparison) -> Result {
    let FullRecord { contact, addresses, .. } = present;
    let value = |name: &str| comparison.values.get(name).map_or("", String::as_str);
    let is_wanted = |address: &&Address| comparison.values.contains_key(&address_name(address));
    for address in addresses.iter().filter(|address| !is_wanted(address)) {
        contacts::detach(tx, &contact.id, address).await?;
    }
    for address in given.iter().filter(is_wanted).filter(|one| !addresses.iter().any(|own| own.is_same(one)))
    {
        contacts::attach(tx, &contact.id, address, Authority::Company).await?;
    }
    let name = if contact.is_provisional && value(NAME).is_empty() { &contact.name } else { value(NAME) };
    let fields = comparison.with_prefix(FIELD);
    if name != contact.name || fields != present.fields {
        contacts::update(tx, &contact.id, name, &contact.link, &fields).await?;
    }
    if value(COMPANY) != present.company {
        companies::set_for_contact(tx, &contact.account, &contact.id, value(COMPANY)).await?;
    }
    Ok(())
}
