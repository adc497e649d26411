//! Erasure and export of a person, who may be several contacts. Both are for administrators.

mod archive;
mod contents;

use axum::response::Response;
use messages::ContactId;
use messages::base::limits;
use messages::customers::contacts::related::{self, RELATED_MAX, RelatedContacts};
use messages::maintenance::erasure;
use messages::organisation::rights::Right;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, requests};
use web_base::audit;
use web_base::http::Request;
use web_services::reporting_api::ExportPermit;

requests! {
    pub struct ContactsOfPerson {
        pub id: ContactId,
        /// Other contacts that are the same person.
        pub also: Vec<ContactId>,
    }
}

impl ContactsOfPerson {
    fn ids(&self) -> impl Iterator<Item = &ContactId> {
        std::iter::once(&self.id).chain(&self.also)
    }

    /// Their root contacts, each once. A contact of another account is refused.
    async fn roots(&self, caller: &Caller) -> Result<Vec<ContactId>> {
        limits::count("merged contacts", self.also.len(), RELATED_MAX)?;
        let mut roots = Vec::new();
        for id in self.ids() {
            let root = caller.contact(id).await?.id;
            if !roots.contains(&root) {
                roots.push(root);
            }
        }
        Ok(roots)
    }
}

pub(crate) async fn related(caller: &Caller, Id { id }: Id<ContactId>) -> Result<RelatedContacts> {
    Ok(related::find(caller.store(), &caller.contact(&id).await?).await?)
}

/// Erases all of the contacts, or none.
pub async fn erase(caller: &Caller, person: ContactsOfPerson) -> Result<Nothing> {
    let roots = person.roots(caller).await?;
    let mut tx = caller.store().begin().await?;
    for root in &roots {
        erasure::erase(&mut tx, root).await?;
    }
    tx.commit().await?;
    for id in person.ids() {
        tracing::info!(contact = %id, user = caller.user.id, "erased a contact");
    }
    Ok(Nothing {})
}

/// A ZIP file with what is stored about the contact `id`, and about those in the comma-separated list `also`.
pub async fn download(request: Request) -> Result<Response> {
    let caller = &Caller::of(&request).await?;
    let also = request.query("also");
    let also = also.split(',').filter(|id| !id.is_empty()).map(|id| id.to_owned().into()).collect();
    let person = ContactsOfPerson { id: request.query("id").into(), also };
    let ids: Vec<String> = person.ids().take(1 + RELATED_MAX).map(|id| format!("{id:.64}")).collect();
    let subject = format!("{}, {}", caller.domain.id, ids.join(", "));
    audit::record(caller.store(), &caller.audit_actor(), "download/person", &subject, export(caller, &person))
        .await
}

/// The same without an entry in the audit log, which the caller makes.
pub async fn export(caller: &Caller, person: &ContactsOfPerson) -> Result<Response> {
    caller.require(Right::ManageCustomerData)?;
    let roots = person.roots(caller).await?;
    let turn = ExportPermit::take(&caller.tier, &caller.user.account, &caller.user.id).await?;
    let store = caller.store().clone();
    let parts = archive::streamed(|archive| contents::write(archive, store, roots));
    Ok(turn.send_file(&format!("personal-data-{}.zip", person.id), "application/zip", b"", parts))
}
