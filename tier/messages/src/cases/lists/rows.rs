//! The rows of a list of cases, with their names, subjects and fields.

use super::filter::{self, CaseFilter, CaseOrder, Visibility};
use crate::accounts::cluster_config;
use crate::base::limits::{self, Fields};
use crate::cases::content::{self, Content};
use crate::cases::policies;
use crate::cases::row::Case;
use crate::cases::sla::Deadline;
use crate::customers::companies;
use crate::encryption::Key;
use crate::lists::conversation_lists::{self, Summary};
use crate::sql::Value;
use crate::{CaseId, ContactId, ConversationId, Result, Store};
use channels::Channel;
use serde::Serialize;
use std::collections::{BTreeSet, HashMap};

const ROWS_PER_PAGE: usize = 50;
/// A later page costs more, so a list ends here. A filter reaches the rest.
const OFFSET_MAX: usize = 10_000;

/// A case as lists show it.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct CaseRow {
    #[serde(flatten)]
    pub case: Case,
    /// Its own, or that of its first conversation; optional.
    pub subject: String,
    pub fields: Fields,
    pub owner_name: String,
    pub company_name: String,
    pub policy_name: String,
    pub deadlines: Vec<Deadline>,
    /// Its latest conversation with the customer, which has the customer's name, the last text and the tags.
    pub latest: Summary,
}

/// A page of a list.
#[derive(Debug, Clone, Default, Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct CasePage {
    pub rows: Vec<CaseRow>,
    /// The offset of the next page, if there is one.
    pub next: Option<usize>,
}

/// The page of a list that starts at an offset.
pub async fn page(
    store: &Store,
    user: &Visibility,
    filter: &CaseFilter,
    order: CaseOrder,
    offset: usize,
) -> Result<CasePage> {
    limits::count("rows", offset, OFFSET_MAX)?;
    let gate = user.gate(store);
    let selection = filter::select(&gate, user, filter).await?;
    let query = selection.page(&Case::columns("k"), &filter.order_by(order), ROWS_PER_PAGE + 1, offset);
    let mut cases: Vec<Case> = gate.all(&query.sql, query.parameters).await?;
    let next = Some(offset + ROWS_PER_PAGE).filter(|next| cases.len() > ROWS_PER_PAGE && *next <= OFFSET_MAX);
    cases.truncate(ROWS_PER_PAGE);
    Ok(CasePage { rows: describe(store, cases).await?, next })
}

/// The cases of a list whose numbers are below one, highest first. Unlike an offset, that position survives changes.
pub async fn by_number(
    store: &Store,
    user: &Visibility,
    filter: &CaseFilter,
    below: Option<i64>,
    limit: usize,
) -> Result<Vec<Case>> {
    let mut selection = filter::select(store, user, filter).await?;
    selection.require("k.account = ? AND k.number < ?", args![user.account, below.unwrap_or(i64::MAX)]);
    let query = selection.page(&Case::columns("k"), "ORDER BY k.number DESC", limit, 0);
    store.all(&query.sql, query.parameters).await
}

/// The rows of some cases. One that is erased meanwhile is left out.
pub async fn describe(store: &Store, cases: Vec<Case>) -> Result<Vec<CaseRow>> {
    let first_of = |case: &Case| ConversationId::from(case.id.to_string());
    let ids: BTreeSet<ConversationId> =
        cases.iter().flat_map(|case| [first_of(case), case.conversation.clone()]).collect();
    let summaries = conversation_lists::summaries(store, &Vec::from_iter(ids)).await?;
    let summaries: HashMap<&ConversationId, &Summary> =
        summaries.iter().map(|one| (&one.conversation.id, one)).collect();
    let keys = keys(store, &cases).await?;
    let companies: Vec<String> = cases.iter().map(|case| case.company.clone()).collect();
    let companies = companies::names(store, &companies).await?;

    let mut rows = Vec::new();
    for mut case in cases {
        let Some(latest) = summaries.get(&case.conversation) else { continue };
        let Content { subject, fields } = content::decrypt(&case, keys.get(&case.contact))?;
        let first = summaries.get(&first_of(&case)).unwrap_or(latest);
        let subject = [&subject, &first.subject, &latest.subject].into_iter().find(|text| !text.is_empty());
        let policies = policies::cached(store, &case.domain).await?;
        let policy = policies.iter().find(|policy| policy.id == case.sla.policy);
        case.state = case.state_at(store.now());
        rows.push(CaseRow {
            subject: subject.cloned().unwrap_or_default(),
            fields,
            owner_name: cluster_config::name(store, &case.owner).await?,
            company_name: companies.get(&case.company).cloned().unwrap_or_default(),
            policy_name: policy.map(|policy| policy.name.clone()).unwrap_or_default(),
            deadlines: case.sla.deadlines().collect(),
            latest: Summary::clone(latest),
            case,
        });
    }
    Ok(rows)
}

/// The keys of the contacts whose cases have encrypted content.
async fn keys(store: &Store, cases: &[Case]) -> Result<HashMap<ContactId, Key>> {
    let ids: Vec<&ContactId> =
        cases.iter().filter(|case| !case.content.is_empty()).map(|case| &case.contact).collect();
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    let sql = format!("SELECT id, wrapped_key FROM contact WHERE id {}", store.dialect.is_in("$1"));
    let wrapped: Vec<(ContactId, Vec<u8>)> = store.all(&sql, vec![Value::array(ids)]).await?;
    wrapped.into_iter().map(|(id, wrapped)| Ok((id.clone(), store.keys.unwrap_key(&id, &wrapped)?))).collect()
}

/// The ids of the first cases of a list that its reader can take, the reader's own first.
pub async fn next_to_take(
    store: &Store,
    user: &Visibility,
    filter: &CaseFilter,
    order: CaseOrder,
) -> Result<Vec<CaseId>> {
    if *filter == CaseFilter::inbox() && order == CaseOrder::Priority {
        let (entries, _) = user.inbox().first_page(store).await?;
        return Ok(entries.into_iter().map(|entry| entry.case).collect());
    }
    let is_in = store.dialect.is_in("?");
    let (gate, mut ids) = (user.gate(store), Vec::new());
    for is_own in [true, false] {
        let mut selection = filter::select(&gate, user, filter).await?;
        selection.require("k.is_waiting = 1", args![]);
        if is_own {
            selection.require("k.reservation <> '' AND k.owner = ?", args![user.agent]);
        } else {
            selection.require(
                &format!("k.reservation = '' AND (k.inboxes <> '[]' OR k.channel {is_in})"),
                vec![Value::array(Channel::WITH_INBOX)],
            );
        }
        let query = selection.page("k.id", &filter.order_by(order), ROWS_PER_PAGE, 0);
        ids.extend(gate.all::<CaseId>(&query.sql, query.parameters).await?);
    }
    Ok(ids)
}
