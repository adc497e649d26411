//! Imports companies and contacts.

use super::{ImportResults, each};
use crate::call::Call;
use crate::resources::contacts::check_may_change;
use crate::values::{FieldChanges, Optional, inputs};
use messages::imports::{companies, contacts};
use web_base::Result;

inputs! {
    pub(crate) struct ImportedCompanies {
        /// At most 100.
        companies: Vec<ImportedCompany>,
    }

    /// A company with the same name is taken for this one. A later import changes only the values that nobody has
    /// changed here.
    struct ImportedCompany {
        /// Its id in the other system, such as `zendesk:4711`.
        source_id: String,
        name: String,
        #[serde(default)]
        email_domains: Optional<Vec<String>>,
        #[serde(default)]
        fields: Optional<FieldChanges>,
    }

    pub(crate) struct ImportedContacts {
        /// At most 100.
        contacts: Vec<ImportedContact>,
    }

    /// A contact with the same e-mail address or external id is taken for this one. A later import changes only the
    /// values that nobody has changed here, and does not bring back an erased contact.
    struct ImportedContact {
        /// Its id in the other system, such as `zendesk:4711`.
        source_id: String,
        #[serde(default)]
        name: Optional<String>,
        /// The first is its main address.
        #[serde(default)]
        emails: Optional<Vec<String>>,
        #[serde(default)]
        phones: Optional<Vec<String>>,
        /// The customer's id in your own systems.
        #[serde(default)]
        external_id: Optional<String>,
        /// The `source_id` of an imported company.
        #[serde(default)]
        company_source_id: Optional<String>,
        #[serde(default)]
        fields: Optional<FieldChanges>,
    }
}

pub(crate) async fn import_companies(call: &Call, given: ImportedCompanies) -> Result<ImportResults> {
    check_may_change(call)?;
    let import = |given: ImportedCompany| async move {
        let company = companies::ImportedCompany {
            source_id: given.source_id,
            name: given.name,
            domains: given.email_domains.or_default(),
            fields: given.fields.or_default().into_texts(),
        };
        Ok(companies::import(call.store(), &call.key.account, &company).await?)
    };
    each(call, given.companies, |company| company.source_id.clone(), import).await
}

pub(crate) async fn import_contacts(call: &Call, given: ImportedContacts) -> Result<ImportResults> {
    check_may_change(call)?;
    let import = |given: ImportedContact| async move {
        let contact = contacts::ImportedContact {
            source_id: given.source_id,
            name: given.name.or_default(),
            emails: given.emails.or_default(),
            phones: given.phones.or_default(),
            external_id: given.external_id.or_default(),
            company_source_id: given.company_source_id.or_default(),
            fields: given.fields.or_default().into_texts(),
        };
        Ok(contacts::import(call.store(), &call.caller.domain, &contact).await?)
    };
    each(call, given.contacts, |contact| contact.source_id.clone(), import).await
}
