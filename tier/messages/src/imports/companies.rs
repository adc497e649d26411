//! Imports a company.

use super::outcome::Imported;
use super::records::{self, Comparison, Source, Values, left_out};
use crate::base::limits::{self, Fields};
use crate::customers::companies::{self, Company};
use crate::customers::custom_fields::Entity;
use crate::{Error, Result, Store, Tx, Wording};

const NAME: &str = "name";
const DOMAIN: &str = "domain ";
const FIELD: &str = "field ";

/// A company as another system has it.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct ImportedCompany {
    pub source_id: String,
    pub name: String,
    pub domains: Vec<String>,
    pub fields: Fields,
}

/// Creates or updates a company.
pub async fn import(store: &Store, account: &str, given: &ImportedCompany) -> Result<Imported> {
    let tx = store.begin().await?;
    tx.exclusively(&format!("companies {account}")).await?;
    let source = Source { scope: account, kind: Entity::Company, id: &given.source_id };
    let name = limits::required("name", &format!("{:.200}", given.name))?;
    let namesake = companies::named(&tx, account, &name).await?;
    let record = source.find(&tx).await?;
    let id = match (&record, &namesake) {
        (Some(record), _) => record.id.clone(),
        (None, Some(id)) if !is_imported(&tx, id).await? => id.clone(),
        _ => String::new(),
    };
    let present = match companies::get(&tx, account, &id).await {
        Err(Error::Unknown(_)) if record.is_some() => return Ok(Imported::erased("company")),
        Err(Error::Unknown(_)) => Company::default(),
        found => found?,
    };

    let mut warnings = Vec::new();
    let mut wanted = Company { name, ..fitting(&tx, account, &id, given, &mut warnings).await? };
    if namesake.is_some_and(|other| other != id) {
        wanted.name = format!("{} ({:.50})", wanted.name, given.source_id);
        warnings.push(format!("another company has its name, so it is called '{}'", wanted.name).into());
    }
    let last = record.map(|record| record.last_values.0).unwrap_or_default();
    let comparison =
        Comparison::new(&tx.key_for("imported companies"), &last, &values(&present), &values(&wanted));
    let mut id = id;
    if comparison.has_changed {
        let name = comparison.values.get(NAME).cloned().unwrap_or_default();
        let domains = comparison.with_prefix(DOMAIN).into_keys().take(companies::DOMAINS_MAX).collect();
        id = companies::save(
            &tx,
            account,
            Company { id, name, domains, fields: comparison.with_prefix(FIELD) },
        )
        .await?;
    }
    source.save(&tx, &id, comparison.last_values.clone()).await?;
    tx.commit().await?;
    Ok(comparison.into_result(id, present.id.is_empty(), warnings))
}

async fn is_imported(tx: &Tx, id: &str) -> Result<bool> {
    tx.any("SELECT id FROM imported_record WHERE id = $1 AND kind = 'company'", args![id]).await
}

/// The domains and fields that the company with this id can have.
async fn fitting(
    tx: &Tx,
    account: &str,
    id: &str,
    given: &ImportedCompany,
    warnings: &mut Vec<Wording>,
) -> Result<Company> {
    let (fields, others) = records::read_fields(tx, account, Entity::Company, &given.fields).await?;
    warnings.extend(others.iter().map(|(_, value, cause)| left_out(value, cause)));
    let mut domains = Vec::new();
    for typed in given.domains.iter().filter(|typed| !typed.trim().is_empty()) {
        let has_room = limits::count("e-mail domains", domains.len() + 1, companies::DOMAINS_MAX);
        match has_room.and_then(|()| companies::read_domain(typed)) {
            Ok(domain) => {
                let holder = companies::of_address(tx, account, &format!("@{domain}")).await?;
                if holder.is_empty() || holder == id {
                    domains.push(domain);
                } else {
                    warnings.push(left_out(typed, "another company has this domain"));
                }
            }
            Err(cause) => warnings.push(left_out(typed, cause)),
        }
    }
    Ok(Company { domains, fields, ..Company::default() })
}

fn values(company: &Company) -> Values {
    let name = (!company.name.is_empty()).then(|| (NAME.to_owned(), company.name.clone()));
    let domains = company.domains.iter().map(|domain| (format!("{DOMAIN}{domain}"), domain.clone()));
    let fields = company.fields.iter().map(|(name, value)| (format!("{FIELD}{name}"), value.clone()));
    name.into_iter().chain(domains).chain(fields).collect()
}

/// The warning about a record whose company cannot be found.
pub(super) fn missing(source_id: &str) -> Wording {
    format!("its company '{source_id:.80}' is left out, because that was deleted or not imported").into()
}

/// The id of an imported company; empty if there is none.
pub(super) async fn find(tx: &Tx, account: &str, source_id: &str) -> Result<String> {
    if source_id.is_empty() {
        return Ok(String::new());
    }
    let record = Source { scope: account, kind: Entity::Company, id: source_id }.find(tx).await?;
    let company = companies::find(tx, &record.unwrap_or_default().id).await?;
    Ok(company.unwrap_or_default().id)
}
