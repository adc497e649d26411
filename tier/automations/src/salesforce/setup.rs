//! Tests whether an org is set up as its connection needs it.

use super::api::Api;
use super::contacts::shown_columns;
use crate::connection::{Connection, TestSuccess};
use crate::http_client::HttpClient;
use crate::settings_input;
use hyper::Method;
use outside::{Cause, Checklist, Fault};
use serde::Deserialize;
use serde::de::IgnoredAny;

/// An object, as far as the app's user may see it.
#[derive(Deserialize)]
struct ObjectDescription {
    createable: bool,
    updateable: bool,
    fields: Vec<FieldDescription>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct FieldDescription {
    name: String,
    external_id: bool,
    unique: bool,
    createable: bool,
    length: usize,
}

/// The length of a conversation's id.
const ID_LENGTH: usize = 36;

impl FieldDescription {
    /// Why this field cannot hold conversation ids, if it cannot.
    fn problem(&self) -> Option<&'static str> {
        let demands = [
            (self.external_id, "is not marked as External ID"),
            (self.unique, "is not marked as Unique"),
            (self.createable, "is read-only for the app's user"),
            (self.length >= ID_LENGTH, "is not a text field of at least 36 characters"),
        ];
        demands.into_iter().find(|(is_met, _)| !is_met).map(|(_, problem)| problem)
    }
}

pub(crate) async fn test(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    checklist: &mut Checklist,
) -> Result<TestSuccess, Fault> {
    let mut api = Api::new(http_client, connection);
    checklist.verify("salesforce.credentials", api.verify_credentials().await)?;
    let case = checklist.verify("salesforce.cases", writable_case(&mut api).await)?;
    checklist.verify("salesforce.external_id", check_external_id(&case, &api.settings.external_id_field))?;
    checklist.found(&api.settings.external_id_field);
    checklist.verify("salesforce.contacts", check_contacts(&mut api).await)?;
    if let Some(usage) = &api.usage {
        checklist.verified("salesforce.quota");
        checklist.found(usage);
    }
    checklist.not_verified("salesforce.write");
    Ok(TestSuccess { account: settings_input::host(&api.settings.address), is_partial: false })
}

async fn writable_case(api: &mut Api<'_, '_>) -> Result<ObjectDescription, Fault> {
    let case: ObjectDescription =
        api.send(api.settings.request(Method::GET, "sobjects/Case/describe")).await?;
    if !case.createable || !case.updateable {
        return Err(Cause::NotAllowed.with("the app's user may not create and edit cases"));
    }
    Ok(case)
}

fn check_external_id(case: &ObjectDescription, name: &str) -> Result<(), Fault> {
    let field = case.fields.iter().find(|field| field.name.eq_ignore_ascii_case(name));
    match field.map_or(Some("does not exist, or is hidden from the app's user"), FieldDescription::problem) {
        Some(problem) => Err(Cause::NoExternalId.with(format!("Case.{name} {problem}"))),
        None => Ok(()),
    }
}

async fn check_contacts(api: &mut Api<'_, '_>) -> Result<(), Fault> {
    // A query fails for any field that it cannot read.
    let by_id = match api.settings.contact_id_field.as_str() {
        "" => String::new(),
        field => format!(" AND {field} = null"),
    };
    let soql = format!("SELECT {} FROM Contact WHERE Id = null{by_id} LIMIT 1", shown_columns(&api.settings));
    api.query::<IgnoredAny>(&soql).await.map(drop)
}
