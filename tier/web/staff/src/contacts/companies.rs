//! The endpoints for companies, and the list of contacts to browse. All staff can read companies.

use crate::cases::settings::begin_for_account;
use crate::done;
use messages::accounts::domains;
use messages::base::limits::PAGE;
use messages::cases::actions::{self, Update};
use messages::cases::lists::{self, CaseFilter, CaseOrder, Visibility};
use messages::cases::policies;
use messages::customers::companies::{self, Company};
use messages::customers::contacts::browse::{self, ListedContact};
use messages::organisation::area::Area;
use messages::{ContactId, Tx};
use std::collections::HashMap;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

requests! {
    pub struct CompanySearch {
        /// A part of the name.
        search: String,
        /// `next` of the previous page.
        after: String,
    }

    pub struct SaveCompany {
        pub company: Company,
    }

    pub struct SetCompany {
        pub id: ContactId,
        /// Empty for none.
        pub company: String,
    }

    pub(crate) struct BrowseContacts {
        /// Optional.
        company: String,
        /// `next` of the previous page.
        after: String,
    }
}

answers! {
    pub(crate) struct CompanyPage {
        rows: Vec<Company>,
        next: Option<String>,
    }

    pub(crate) struct ContactPage {
        rows: Vec<ListedContact>,
        /// The names of their companies, by id.
        companies: HashMap<String, String>,
        next: Option<String>,
    }
}

pub(crate) async fn list(
    caller: &Caller,
    CompanySearch { search, after }: CompanySearch,
) -> Result<CompanyPage> {
    let rows = companies::page(caller.store(), &caller.user.account, &search, &after).await?;
    Ok(CompanyPage { next: rows.get(PAGE - 1).map(|last| last.name.clone()), rows })
}

pub async fn get(caller: &Caller, Id { id }: Id) -> Result<Company> {
    Ok(companies::get(caller.store(), &caller.user.account, &id).await?)
}

/// Begins the transaction that saves a company. A new one has the empty id.
pub async fn begin_save(caller: &Caller, id: &str) -> Result<Tx> {
    // Pages need to know only whether there is any company.
    let is_first = !companies::exist(caller.store(), &caller.user.account).await?;
    let tx = if is_first { begin_for_account(caller).await? } else { caller.store().begin().await? };
    if !id.is_empty() {
        follow_in_deadlines(caller, &tx).await?;
    }
    Ok(tx)
}

pub(crate) async fn save(caller: &Caller, SaveCompany { company }: SaveCompany) -> Result<Id> {
    let tx = begin_save(caller, &company.id).await?;
    caller.require_unchanged(&tx, companies::get(&tx, &caller.user.account, &company.id)).await?;
    let id = companies::save(&tx, &caller.user.account, company).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    follow_in_deadlines(caller, &tx).await?;
    companies::delete(&tx, &caller.user.account, &id).await?;
    done(tx).await
}

/// A change of a company's fields may give its cases another SLA policy.
async fn follow_in_deadlines(caller: &Caller, tx: &Tx) -> Result {
    for domain in domains::list(tx, &caller.user.account).await? {
        if policies::list(tx, &domain.id)
            .await?
            .iter()
            .any(|policy| !policy.applies_to.company_fields.is_empty())
        {
            policies::request_recalculation(tx, &domain.id).await?;
        }
    }
    Ok(())
}

/// The contact's unsolved cases in this workspace get the company too.
pub async fn set_for_contact(caller: &Caller, SetCompany { id, company }: SetCompany) -> Result<Nothing> {
    let (store, account, root) = (caller.store(), &caller.user.account, caller.contact(&id).await?.id);
    let tx = super::change(caller, &root).await?;
    companies::set_for_contact(&tx, account, &root, &company).await?;
    tx.commit().await?;

    let all = Visibility {
        account: account.clone(),
        domain: caller.domain.id.clone(),
        supervised: Area::whole(),
        ..Visibility::default()
    };
    let filter = CaseFilter { contact: root, ..CaseFilter::default() };
    let update = Update { company: Some(company), ..Update::default() };
    for row in lists::page(store, &all, &filter, CaseOrder::Newest, 0).await?.rows {
        let mut tx = store.begin().await?;
        actions::update(&mut tx, &row.case.id, &update, caller.case_actor()).await?;
        tx.commit().await?;
    }
    Ok(Nothing {})
}

pub(crate) async fn browse(
    caller: &Caller,
    BrowseContacts { company, after }: BrowseContacts,
) -> Result<ContactPage> {
    let rows = browse::page(caller.store(), &caller.user.account, &company, &after).await?;
    let ids: Vec<String> = rows.iter().map(|row| row.company.clone()).collect();
    let companies = companies::names(caller.store(), &ids).await?;
    Ok(ContactPage { next: rows.get(PAGE - 1).map(|last| last.contact.id.to_string()), companies, rows })
}
