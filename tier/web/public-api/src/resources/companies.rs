//! Companies. They belong to the account, so all of its workspaces share them.

use crate::call::Call;
use crate::errors::unknown_reference;
use crate::operation::{Identified, NoContent};
use crate::paging::{Page, Paging, list_query};
use crate::values::{FieldChanges, FieldValues, NoInput, Optional, inputs, outputs};
use messages::Tx;
use messages::base::limits::Fields;
use messages::customers::companies::{self as stored, Company as StoredCompany};
use web_base::Result;
use web_base::api::Id;
use web_staff::contacts::companies;

outputs! {
    /// An organisation that contacts belong to.
    pub(crate) struct Company {
        id: String,
        name: String,
        /// E-mail from these domains is the company's, unless its contact belongs to another.
        email_domains: Vec<String>,
        fields: FieldValues,
    }
}

list_query! {
    pub(crate) struct CompaniesQuery {
        /// A part of the name.
        search: Optional<String>,
    }
}

inputs! {
    pub(crate) struct NewCompany {
        /// No other company may have it.
        name: String,
        #[serde(default)]
        email_domains: Optional<Vec<String>>,
        #[serde(default)]
        fields: Optional<FieldChanges>,
    }

    /// The fields that are left out stay as they are.
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct CompanyChanges {
        name: Optional<String>,
        /// Replaces the domains.
        email_domains: Optional<Vec<String>>,
        fields: Optional<FieldChanges>,
    }
}

impl From<StoredCompany> for Company {
    fn from(StoredCompany { id, name, domains, fields }: StoredCompany) -> Self {
        Self { id, name, email_domains: domains, fields: FieldValues(fields) }
    }
}

impl Identified for Company {
    fn id(&self) -> String {
        self.id.clone()
    }
}

pub(crate) async fn list(call: &Call, query: CompaniesQuery) -> Result<Page<Company>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let (account, search) = (&call.caller.user.account, query.search.or_default());
    let after = paging.after.as_deref().unwrap_or_default();
    let mut rows = stored::page_by_id(call.store(), account, &search, after, paging.limit + 1).await?;
    let next = paging.cut(&mut rows, false, |company| company.id.clone());
    Ok(paging.page(rows.into_iter().map(Company::from), next))
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<Company> {
    Ok(companies::get(&call.caller, Id { id: id.to_owned() }).await?.into())
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<Company> {
    read(call, call.id()).await
}

async fn save(call: &Call, tx: Tx, company: StoredCompany) -> Result<Company> {
    let id = stored::save(&tx, &call.caller.user.account, company).await.map_err(unknown_reference)?;
    call.commit(tx, &id).await?;
    read(call, &id).await
}

pub(crate) async fn create(call: &Call, new: NewCompany) -> Result<Company> {
    let company = StoredCompany {
        id: String::new(),
        name: new.name,
        domains: new.email_domains.or_default(),
        fields: new.fields.or_default().applied_to(Fields::new()),
    };
    let tx = companies::begin_save(&call.caller, "").await?;
    save(call, tx, company).await
}

pub(crate) async fn update(call: &Call, changes: CompanyChanges) -> Result<Company> {
    let tx = companies::begin_save(&call.caller, call.id()).await?;
    let present = stored::lock(&tx, &call.caller.user.account, call.id()).await?;
    let company = StoredCompany {
        id: present.id,
        name: changes.name.or(present.name),
        domains: changes.email_domains.or(present.domains),
        fields: changes.fields.or_default().applied_to(present.fields),
    };
    save(call, tx, company).await
}

pub(crate) async fn delete(call: &Call, _: NoInput) -> Result<NoContent> {
    companies::delete(&call.caller, Id { id: call.id().to_owned() }).await?;
    Ok(NoContent)
}
