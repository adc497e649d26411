//! The feed of changes, for a program that keeps a copy.

use super::cases::Case;
use super::companies::Company;
use super::contacts::{self, Contact};
use super::conversations::Conversation;
use crate::call::Call;
use crate::operation::Identified;
use crate::paging::{Paging, Unfiltered};
use crate::values::{choices, non_empty, outputs};
use messages::cases::row::Removal;
use messages::cases::{lists, locking};
use messages::change_feed::{self, Cursor, Kind};
use messages::customers::companies;
use messages::lists::conversation_lists;
use messages::organisation::rights::Right;
use messages::{CaseId, ContactId, ConversationId};
use std::collections::HashMap;
use web_base::{Problem, Result};

choices! {
    enum RecordKind { Company, Contact, Case, Conversation }

    /// `saved`: it is new or has changed. `merged`: it has become part of another. `deleted`: it was erased, has expired,
    /// was marked as spam or has left the workspace.
    enum RecordAction { Saved, Merged, Deleted }
}

outputs! {
    /// The records that have changed after a cursor.
    pub(crate) struct RecordChanges {
        data: Vec<RecordChange>,
        /// Store it with your copy, and send it as the next request's `cursor`. It is never `null`.
        next_cursor: String,
        /// Whether to ask again at once. Otherwise, wait some seconds.
        has_more: bool,
    }

    /// A record as it is now. If it is `saved`, the field that its `kind` names has it.
    struct RecordChange {
        kind: RecordKind,
        id: String,
        action: RecordAction,
        /// The id of the case or contact that it was merged into.
        merged_into_id: Option<String>,
        company: Option<Company>,
        contact: Option<Contact>,
        case: Option<Case>,
        conversation: Option<Conversation>,
    }
}

/// The present state of a page's records, by their ids. One that is missing here is deleted.
#[derive(Default)]
struct Records {
    companies: HashMap<String, Company>,
    contacts: HashMap<String, Contact>,
    cases: HashMap<String, Case>,
    conversations: HashMap<String, Conversation>,
    merged_into: HashMap<(Kind, String), String>,
}

fn by_id<T: Identified>(records: impl IntoIterator<Item = T>) -> HashMap<String, T> {
    records.into_iter().map(|record| (record.id(), record)).collect()
}

fn ids<Id: From<String>>(changed: &[(Kind, String)], wanted: Kind) -> Vec<Id> {
    changed.iter().filter(|(kind, _)| *kind == wanted).map(|(_, id)| id.clone().into()).collect()
}

impl Records {
    /// It uses no cache, since this instance's may be older than the changes.
    async fn read(call: &Call, changed: &[(Kind, String)]) -> Result<Self> {
        let (store, domain) = (call.store(), &call.caller.domain.id);
        let mut records = Self::default();
        let found = companies::several(store, &ids(changed, Kind::Company)).await?;
        records.companies = by_id(found.into_iter().map(Company::from));

        let mut roots: Vec<ContactId> = Vec::new();
        for (id, root) in messages::customers::contacts::roots(store, &ids(changed, Kind::Contact)).await? {
            if id == root {
                roots.push(root);
            } else {
                records.merged_into.insert((Kind::Contact, id.to_string()), root.to_string());
            }
        }
        records.contacts = by_id(contacts::describe(call, &roots).await?);

        let mut cases = locking::several(store, &ids::<CaseId>(changed, Kind::Case)).await?;
        cases.retain(|case| case.domain == *domain && case.removal == Removal::None);
        for merged in cases.extract_if(.., |case| !case.merged_into.is_empty()) {
            records.merged_into.insert((Kind::Case, merged.id.to_string()), merged.merged_into.to_string());
        }
        records.cases = by_id(lists::describe(store, cases).await?.into_iter().map(Case::from));

        let mut found =
            conversation_lists::summaries(store, &ids::<ConversationId>(changed, Kind::Conversation)).await?;
        found.retain(|summary| summary.conversation.domain == *domain);
        records.conversations = by_id(found.into_iter().map(Conversation::from));
        Ok(records)
    }

    fn take(&mut self, kind: Kind, id: String) -> RecordChange {
        let merged_into = self.merged_into.remove(&(kind, id.clone())).unwrap_or_default();
        let (mut company, mut contact, mut case, mut conversation) = (None, None, None, None);
        let kind = match kind {
            Kind::Company => {
                company = self.companies.remove(&id);
                RecordKind::Company
            }
            Kind::Contact => {
                contact = self.contacts.remove(&id);
                RecordKind::Contact
            }
            Kind::Case => {
                case = self.cases.remove(&id);
                RecordKind::Case
            }
            Kind::Conversation => {
                conversation = self.conversations.remove(&id);
                RecordKind::Conversation
            }
        };
        let action = if company.is_some() || contact.is_some() || case.is_some() || conversation.is_some() {
            RecordAction::Saved
        } else if merged_into.is_empty() {
            RecordAction::Deleted
        } else {
            RecordAction::Merged
        };
        RecordChange {
            kind,
            id,
            action,
            merged_into_id: non_empty(&merged_into),
            company,
            contact,
            case,
            conversation,
        }
    }
}

/// A key for some queues or teams could not be told of what leaves them, so a kind needs its right for the whole workspace.
fn may_follow(call: &Call, kind: Kind) -> bool {
    call.caller.has_everywhere(match kind {
        Kind::Company | Kind::Contact => Right::ViewContacts,
        Kind::Case | Kind::Conversation => Right::ViewConversations,
    })
}

pub(crate) async fn list(call: &Call, query: Unfiltered) -> Result<RecordChanges> {
    if !may_follow(call, Kind::Contact) && !may_follow(call, Kind::Case) {
        return Err(Problem::forbidden(
            "this needs the right 'conversations.view' or 'contacts.view' for the whole workspace",
        ));
    }
    let paging = Paging::<Cursor>::of(call, query.limit, query.cursor)?;
    let mut page =
        change_feed::read(call.store(), &call.caller.domain, paging.after.clone(), paging.limit).await?;
    page.records.retain(|(kind, _)| may_follow(call, *kind));
    let mut records = Records::read(call, &page.records).await?;
    let data = page.records.into_iter().map(|(kind, id)| records.take(kind, id)).collect();
    Ok(RecordChanges { data, next_cursor: paging.cursor(page.next), has_more: page.has_more })
}
