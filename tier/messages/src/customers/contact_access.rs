//! Decides which parts of a contact an agent may see and change.
//!
//! A conversation that the customer started gives access to the history of that *person*: the contacts that the company
//! itself has merged. An agent's own actions (starting, merging, attaching an address) verify nothing, and give access
//! only within the agent's queues. But taking up a case that the customer started in one of those is like taking its
//! first conversation. A caller's number can be forged, so a call gives access only to a contact that it
//! has created. An unverified e-mail gives access to the other unverified e-mails from its address.

use crate::accounts::cluster_config;
use crate::conversations::conversation::Conversation;
use crate::customers::contacts::{self, Contact, verified_contact};
use crate::{ContactId, Db, Result, ThreadId, encryption};
use std::collections::HashMap;

/// A customer, as far as the company has verified their identity.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Person {
    /// The last contact of a chain of the company's merges.
    contact: ContactId,
    /// The thread's `agent_address`: two customers may have been led to one contact.
    agent_address: String,
}

record! {
    /// A live conversation of the agent. `case_queue` is the last one in which its customer wrote about its case.
    pub struct Held { contact: ContactId, thread: ThreadId, is_unverified: bool, case_queue: String }
}

/// An agent's rights to one root contact.
#[derive(Debug)]
pub struct ContactAccess {
    root: ContactId,
    family: Vec<Contact>,
    /// By thread, where there is one.
    agent_addresses: HashMap<ThreadId, String>,
    holds: bool,
    verified: Vec<Person>,
    may_change: bool,
}

impl ContactAccess {
    /// Reads an agent's rights to a root contact.
    pub async fn of(db: &Db, agent: &str, root: &ContactId) -> Result<Self> {
        let family = "SELECT id FROM contact WHERE root = $1";
        let sql = format!(
            "SELECT contact, thread, CASE WHEN origin = 'outbound' OR k.has_new_contact = 0 THEN 1 ELSE 0 END,
               COALESCE((SELECT earlier.queue FROM conversation earlier
                 WHERE earlier.contact = c.contact AND earlier.thread = c.thread AND earlier.case_id = c.case_id
                   AND earlier.origin = 'inbound' AND earlier.id < c.id AND earlier.case_id <> '' AND k.conversation IS NULL
                 ORDER BY earlier.id DESC LIMIT 1), '')
             FROM conversation c LEFT JOIN call k ON k.conversation = c.id
             WHERE contact IN ({family}) AND stage <> 'ended' AND owner = $2 AND owner <> ''"
        );
        let held: Vec<Held> = db.all(&sql, args![root, agent]).await?;
        let sql = format!(
            "SELECT id, agent_address FROM thread WHERE contact IN ({family}) AND agent_address <> ''"
        );
        let mut rights = Self {
            root: root.to_owned(),
            family: contacts::family(db, root).await?,
            agent_addresses: db.all::<(ThreadId, String)>(&sql, args![root]).await?.into_iter().collect(),
            holds: !held.is_empty(),
            verified: Vec::new(),
            may_change: false,
        };
        let queues = cluster_config::settings_of(db, agent).await?.queues.0;
        let proofs = held.iter().filter(|held| !held.is_unverified || queues.contains(&held.case_queue));
        rights.verified = proofs.map(|held| rights.person(&held.contact, &held.thread)).collect();
        for person in rights.verified.iter().filter(|person| person.contact == *root) {
            // Through an agent's address, only a contact that no other customer has used, such as one made manually.
            let sql = "SELECT id FROM thread WHERE contact = $1 AND agent_address <> $2 LIMIT 1";
            rights.may_change |= person.agent_address.is_empty()
                || !db.any(sql, args![root, person.agent_address]).await?
                    && !is_company_address(db, root, &person.agent_address).await?;
        }
        Ok(rights)
    }

    fn person(&self, contact: &ContactId, thread: &ThreadId) -> Person {
        let agent_address = self.agent_addresses.get(thread).cloned().unwrap_or_default();
        Person { contact: verified_contact(&self.family, contact).to_owned(), agent_address }
    }

    /// Whether the agent owns a live conversation of the contact.
    #[must_use]
    pub fn holds(&self) -> bool {
        self.holds
    }

    /// Whether a conversation is of a customer who started one that the agent owns.
    #[must_use]
    pub fn verifies(&self, conversation: &Conversation) -> bool {
        self.verified.contains(&self.person(&conversation.contact, &conversation.thread))
    }

    /// Whether the agent may change the root contact.
    #[must_use]
    pub fn may_change(&self) -> bool {
        self.may_change
    }

    /// Whether the agent may split a contact off. It may undo a merge of its own customer too.
    #[must_use]
    pub fn may_split(&self, id: &ContactId) -> bool {
        self.may_change || *id != self.root && self.verified.iter().any(|person| person.contact == *id)
    }

    /// The contacts whose properties the agent may read, the root first.
    #[must_use]
    pub fn open_contacts(&self) -> Vec<Contact> {
        let is_verified = |contact: &Contact| {
            let own = Person {
                contact: verified_contact(&self.family, &contact.id).to_owned(),
                agent_address: String::new(),
            };
            self.verified.contains(&own)
        };
        self.family.iter().filter(|contact| self.may_change || is_verified(contact)).cloned().collect()
    }
}

/// Whether the company gave a contact the address with this hash. A thread has such a hash only if it is unverified.
async fn is_company_address(db: &Db, contact: &ContactId, hash: &str) -> Result<bool> {
    let sql = "SELECT normal FROM address WHERE contact = $1 AND attached_by = 'company'";
    let addresses: Vec<String> = db.all(sql, args![contact]).await?;
    Ok(addresses.iter().any(|address| encryption::hash(address) == hash))
}
