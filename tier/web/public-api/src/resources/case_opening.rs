//! Opens a case for a customer.

use super::cases::{self, Case};
use super::{contacts, files};
use crate::call::Call;
use crate::errors::unknown_reference;
use crate::values::{FieldChanges, Optional, inputs};
use messages::cases::opening::{self, Customer, Opening};
use messages::content::message::Draft;
use messages::customers::address::{Address, Kind};
use messages::new_id;
use messages::organisation::rights::Right;
use web_base::auth::access::outside_area;
use web_base::{Problem, Result, admission};
use web_staff::cases::changes;

inputs! {
    /// A customer's request. It is routed like an e-mail to the mailbox, and replies go to the customer's address.
    pub(crate) struct CaseOpening {
        /// A mailbox.
        touchpoint_id: String,
        /// A customer whom your system has identified. It needs `contacts.search` or `contacts.view`.
        #[serde(default)]
        contact_id: Optional<String>,
        /// Alone, it finds or creates the contact, and staff see the sender as unverified. With `contact_id`, it chooses
        /// among that contact's addresses.
        #[serde(default)]
        customer_email: Optional<String>,
        /// The name for a new contact.
        #[serde(default)]
        customer_name: Optional<String>,
        subject: String,
        /// The customer's first message, as plain text. It may be empty if there are files.
        text: String,
        /// Ids from `upload_file`.
        #[serde(default)]
        file_ids: Optional<Vec<String>>,
        /// By default the mailbox's routes or its flow choose it.
        #[serde(default)]
        priority: Optional<u8>,
        /// Tags from the workspace's list.
        #[serde(default)]
        tags: Optional<Vec<String>>,
        #[serde(default)]
        fields: Optional<FieldChanges>,
    }
}

async fn customer(
    call: &Call,
    contact: Option<String>,
    email: Option<String>,
    name: String,
) -> Result<Customer> {
    let address = email.map(|email| Address::read(Kind::Email, &email, "")).transpose()?;
    match (contact, address) {
        (Some(id), address) => {
            call.caller.require_any(&[Right::SearchContacts, Right::ViewContacts])?;
            Ok(Customer::Known {
                contact: contacts::root(call, &id).await.map_err(unknown_reference)?,
                address,
            })
        }
        (None, Some(address)) => Ok(Customer::Typed { address, name }),
        (None, None) => Err(Problem::invalid("the customer is missing: give contact_id or customer_email")),
    }
}

pub(crate) async fn open(call: &Call, given: CaseOpening) -> Result<Case> {
    let mailbox = changes::mailbox(&call.caller, &given.touchpoint_id).await?;
    let uploads = files::uploads_at(call, &mailbox.touchpoint, &given.file_ids.or_default()).await?;
    let opening = Opening {
        customer: customer(
            call,
            given.contact_id.0,
            given.customer_email.0,
            given.customer_name.or_default(),
        )
        .await?,
        subject: given.subject,
        message: Draft::new(&new_id(), &given.text, uploads)?,
        priority: given.priority.0,
        fields: given.fields.or_default().into_texts(),
        tags: given.tags.or_default(),
    };
    let admitted = admission::admit(&call.caller.tier, &mailbox, false).await?;
    let _turn = admitted.before_locking().await?;
    let mut tx = call.store().begin().await?;
    let case = opening::open(&mut tx, &mailbox, opening).await.map_err(unknown_reference)?;
    // Only the mailbox's routes know its queue. A case that a flow has is in none yet.
    if !call.caller.may_change_case(&case, &[]) || !call.caller.may_read_case(&case, &[]) {
        return Err(outside_area());
    }
    call.commit(tx, &case.id).await?;
    cases::describe(call, case).await
}
