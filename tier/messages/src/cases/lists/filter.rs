//! The conditions and the order of a list of cases, as SQL.
//!
//! Unsolved cases are few enough to be sorted in any way. Finished ones have no bound, so a list that has any follows
//! the order of an index.

use super::selection::Selection;
use crate::base::limits::{self, Fields};
use crate::cases::lists::inbox::Reader;
use crate::cases::row::Removal;
use crate::cases::settings::REOPEN_DAYS_MAX;
use crate::cases::state::{FINISHED, State, UNSOLVED};
use crate::conversations::activity;
use crate::conversations::conversation::Author;
use crate::lists::list_search::{self, Search};
use crate::organisation::area::Area;
use crate::sql::{Json, Statement, Value};
use crate::{ContactId, DAY_MS, Error, Result, Store};
use channels::Channel;
use serde::{Deserialize, Serialize};

/// The most queues or owners that a filter names.
const NAMED_MAX: usize = 200;

words! {
    /// The order of a list.
    #[derive(ts_rs::TS)]
    pub enum CaseOrder {
        /// The highest priority first, then the nearest deadline, then the oldest.
        Priority = "priority",
        /// The nearest deadline first.
        Due = "due",
        Oldest = "oldest",
        Newest = "newest",
        /// The longest time in its state first.
        LongestInState = "longest_in_state",
        /// The latest change of state first.
        LatestChange = "latest_change",
    }
}

/// The conditions of a list. All must hold, and an empty one always does.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct CaseFilter {
    /// Without any: open, pending and on hold.
    pub states: Vec<State>,
    pub queues: Vec<String>,
    /// Agents' ids. An empty text stands for no owner.
    pub owners: Vec<String>,
    /// Only those whose owners are now in these teams.
    pub teams: Vec<String>,
    /// Only those of the agent who reads the list.
    pub is_mine: bool,
    /// Only open ones that nobody is working on.
    pub is_waiting: bool,
    /// Only those in the inbox of the agent who reads the list.
    pub is_in_inbox: bool,
    /// Only those that the reader follows.
    pub is_followed: bool,
    /// Only spam, or only deleted cases. Otherwise neither is listed.
    pub removal: Removal,
    pub channels: Vec<Channel>,
    pub touchpoints: Vec<String>,
    /// Only those that were created in the last so many days.
    pub created_within_days: Option<u16>,
    /// Only those that were created before that.
    pub older_than_days: Option<u16>,
    /// Only those that were created from this time on.
    pub created_from: Option<i64>,
    /// Only those that were created before this time.
    pub created_until: Option<i64>,
    /// The side that wrote the last message: `customer` or `agent`.
    pub last_message_by: Option<Author>,
    /// Only those in which neither side has written for this many hours.
    pub silent_for_hours: Option<u16>,
    pub priority_min: u8,
    /// Only those that are due within this many minutes, or overdue.
    pub due_within_minutes: Option<u32>,
    pub company: String,
    /// A root contact.
    pub contact: ContactId,
    /// A tag of the latest conversation.
    pub tag: String,
    /// Values of choice and yes/no fields.
    pub fields: Fields,
    /// A case's number or outside id, a customer, or words of a subject or a message.
    pub search: String,
}

/// The cases of a domain that a user's lists may show.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct Visibility {
    pub account: String,
    pub domain: String,
    /// All cases of this area.
    pub supervised: Area,
    /// The unsolved cases of these queues.
    pub own_queues: Vec<String>,
    /// The unsolved cases of this agent, and with `has_history` its finished ones too.
    pub agent: String,
    pub has_history: bool,
    /// Whether the finished cases of the own queues are shown too.
    pub has_queue_history: bool,
    /// The user's id.
    pub user: String,
    /// Whether a search must leave out the words of messages.
    pub subjects_only: bool,
    /// Whether the user may read the transcript of every call.
    pub searches_transcripts: bool,
}

impl Visibility {
    /// The handle through which the user's lists are read.
    pub(super) fn gate(&self, store: &Store) -> Store {
        store.for_lists(&self.account, &self.user)
    }

    /// The user's inbox.
    #[must_use]
    pub fn inbox(&self) -> Reader<'_> {
        Reader { domain: &self.domain, agent: &self.agent, queues: &self.own_queues }
    }
}

impl CaseFilter {
    /// That of the whole inbox.
    #[must_use]
    pub fn inbox() -> Self {
        Self { is_in_inbox: true, ..Self::default() }
    }

    pub(super) fn check(&self) -> Result {
        limits::count("queues", self.queues.len(), NAMED_MAX)?;
        limits::count("agents", self.owners.len(), NAMED_MAX)?;
        limits::count("teams", self.teams.len(), NAMED_MAX)?;
        limits::count("fields", self.states.len().max(self.channels.len()), limits::FIELDS_MAX)?;
        limits::count("touchpoints", self.touchpoints.len(), NAMED_MAX)?;
        let ids = self.queues.iter().chain(&self.owners).chain(&self.teams).chain(&self.touchpoints);
        ids.chain([&self.company, &self.tag, &self.search])
            .map(String::as_str)
            .chain([&*self.contact])
            .try_for_each(|text| limits::length("search", text, limits::NAME_MAX))?;
        limits::fields(&self.fields)
    }

    pub(super) fn has_finished(&self) -> bool {
        self.removal != Removal::None || self.states.iter().any(|state| state.is_finished())
    }

    fn has_unsolved(&self) -> bool {
        self.removal == Removal::None
            && (self.states.is_empty() || self.states.iter().any(|state| !state.is_finished()))
    }

    /// Whether it names few cases by itself.
    fn is_narrow(&self) -> bool {
        !(self.contact.is_empty() && self.company.is_empty() && self.search.trim().is_empty())
    }

    /// The clause that sorts its cases.
    pub(super) fn order_by(&self, order: CaseOrder) -> String {
        let due = format!("COALESCE(k.due_at, {})", i64::MAX);
        let columns = match order {
            _ if self.removal != Removal::None => "k.removed_at DESC, k.id".to_owned(),
            // The agent's own cases are the reserved ones.
            CaseOrder::Priority if self.is_in_inbox => {
                format!(
                    "CASE WHEN k.reservation = '' THEN 1 ELSE 0 END, k.priority DESC, {due}, k.created_at, k.number"
                )
            }
            _ if self.is_narrow() && self.has_finished() => {
                format!("CASE WHEN k.{FINISHED} THEN 1 ELSE 0 END, k.number + 0 DESC")
            }
            _ if self.has_finished() && self.has_unsolved() => "k.number DESC".to_owned(),
            _ if self.has_finished() => "k.state_since DESC, k.id".to_owned(),
            CaseOrder::Priority => format!("k.priority DESC, {due}, k.created_at, k.number"),
            CaseOrder::Due => format!("{due}, k.priority DESC, k.created_at, k.number"),
            CaseOrder::Oldest => "k.created_at, k.number".to_owned(),
            CaseOrder::Newest => "k.created_at DESC, k.number DESC".to_owned(),
            CaseOrder::LongestInState => "k.state_since, k.number".to_owned(),
            CaseOrder::LatestChange => "k.state_since DESC, k.number DESC".to_owned(),
        };
        format!("ORDER BY {columns}")
    }
}

/// The cases that match.
pub(super) async fn select(store: &Store, user: &Visibility, filter: &CaseFilter) -> Result<Selection> {
    filter.check()?;
    let (is_in, now) = (store.dialect.is_in("?"), store.now());
    let mut select = Statement::default();
    select.push("k.domain = ?", args![user.domain]);
    select.push("AND k.merged_into = ''", args![]);
    match filter.removal {
        Removal::None => select.push("AND k.removal = ''", args![]),
        removal => select.push("AND k.removal <> '' AND k.removal = ?", args![removal]),
    }
    push_states(&mut select, filter, now);
    push_times(&mut select, filter, now);
    if filter.is_in_inbox {
        let values = user.inbox().values(store).await?.into_iter().map(Json);
        select.push(&format!("AND k.inboxes <> '[]' AND k.inboxes {is_in}"), vec![Value::array(values)]);
    }
    if filter.is_followed {
        select.push("AND k.followers LIKE ?", args![format!("%\"{}\"%", user.user)]);
    }
    let channels: Vec<String> = filter.channels.iter().map(|channel| channel.word().to_owned()).collect();
    let listed = [
        ("queue", &filter.queues),
        ("owner", &filter.owners),
        ("channel", &channels),
        ("touchpoint", &filter.touchpoints),
    ];
    for (column, values) in listed {
        if !values.is_empty() {
            select.push(&format!("AND k.{column} {is_in}"), vec![Value::array(values)]);
        }
    }
    if !filter.teams.is_empty() {
        let members = format!("SELECT agent FROM staff WHERE team <> '' AND agent <> '' AND team {is_in}");
        select.push(&format!("AND k.owner IN ({members})"), vec![Value::array(&filter.teams)]);
    }
    if filter.is_mine {
        select.push("AND k.owner = ? AND k.owner <> ''", args![user.agent]);
    }
    if filter.is_waiting {
        select.push("AND k.is_waiting = 1", args![]);
    }
    if filter.priority_min > 0 {
        select.push("AND k.priority >= ?", args![i64::from(filter.priority_min)]);
    }
    if let Some(minutes) = filter.due_within_minutes {
        select.push("AND k.due_at <= ?", args![now + i64::from(minutes) * 60_000]);
    }
    select.filter("k.company = ? AND k.company <> ''", &filter.company);
    select.filter("k.contact IN (SELECT id FROM contact WHERE root = ?)", &filter.contact);
    select.filter(
        "EXISTS (SELECT 1 FROM tag WHERE tag.conversation = k.conversation AND tag.name = ?)",
        &filter.tag,
    );
    for (name, value) in &filter.fields {
        let entry = format!("{}:{}", serde_json::json!(name), serde_json::json!(value));
        let pattern = entry.replace('!', "!!").replace('%', "!%").replace('_', "!_");
        select.push("AND k.choices LIKE ? ESCAPE '!'", args![format!("%{pattern}%")]);
    }
    push_search(store, &mut select, user, filter.search.trim()).await?;
    Ok(divide(Selection::new(select), user, filter, &is_in))
}

fn push_states(select: &mut Statement, filter: &CaseFilter, now: i64) {
    if filter.states == [State::Solved] {
        select.push("AND k.state_since > ?", args![now - i64::from(REOPEN_DAYS_MAX) * DAY_MS]);
    }
    if filter.states.is_empty() {
        return;
    }
    select.push("AND (FALSE", args![]);
    for state in &filter.states {
        match state {
            State::Solved => select.push("OR k.state = 'solved' AND k.closes_at > ?", args![now]),
            State::Closed => {
                select.push("OR k.state = 'closed' OR k.state = 'solved' AND k.closes_at <= ?", args![now])
            }
            unsolved => select.push(&format!("OR k.state = '{}'", unsolved.word()), args![]),
        }
    }
    select.push(")", args![]);
}

fn push_times(select: &mut Statement, filter: &CaseFilter, now: i64) {
    let days_ago = |days: u16| now - i64::from(days) * DAY_MS;
    for from in filter.created_within_days.map(days_ago).into_iter().chain(filter.created_from) {
        select.push("AND k.created_at >= ?", args![from]);
    }
    for until in filter.older_than_days.map(days_ago).into_iter().chain(filter.created_until) {
        select.push("AND k.created_at < ?", args![until]);
    }
    if filter.last_message_by.is_none() && filter.silent_for_hours.is_none() {
        return;
    }
    let [customer, reply] =
        ["customer_wrote_at", "replied_at"].map(|name| format!("COALESCE({}, 0)", activity::column(name)));
    select.push("AND EXISTS (SELECT 1 FROM conversation c WHERE c.id = k.conversation", args![]);
    match filter.last_message_by {
        Some(Author::Customer) => select.push(&format!("AND {customer} > {reply}"), args![]),
        Some(_) => select.push(&format!("AND {reply} >= {customer} AND {reply} > 0"), args![]),
        None => {}
    }
    if let Some(since) = filter.silent_for_hours.map(|hours| now - i64::from(hours) * 3_600_000) {
        select.push(
            &format!("AND {customer} < ? AND {reply} < ? AND k.created_at < ?"),
            args![since, since, since],
        );
    }
    select.push(")", args![]);
}

/// Divides a list into parts that each have an index: unsolved and finished cases, each by queue and by owner. With `OR`
/// in place of that, the database would read all cases of the domain.
fn divide(mut selection: Selection, user: &Visibility, filter: &CaseFilter, is_in: &str) -> Selection {
    let sees_all = user.supervised.is_whole || filter.is_in_inbox;
    let names_place =
        filter.is_mine || !(filter.queues.is_empty() && filter.owners.is_empty() && filter.teams.is_empty());
    if sees_all && !names_place && filter.has_unsolved() && filter.has_finished() {
        selection.add_part("k.account = ?", args![user.account]);
        return selection;
    }
    // An agent can take back a wrong click on Spam.
    let has_queue_history = user.has_queue_history || filter.removal == Removal::Spam;
    for (is_wanted, states, with_own_queues, with_own_cases) in [
        (filter.has_unsolved(), UNSOLVED, true, true),
        (filter.has_finished(), FINISHED, has_queue_history, user.has_history),
    ] {
        if !is_wanted {
            continue;
        }
        if sees_all {
            selection.add_part(&format!("k.{states}"), args![]);
            continue;
        }
        let own_queues = user.own_queues.iter().filter(|_| with_own_queues);
        let queues = Vec::from_iter(user.supervised.queues.iter().chain(own_queues));
        let own_agent = Some(&user.agent).filter(|agent| with_own_cases && !agent.is_empty());
        let owners = Vec::from_iter(user.supervised.agents.iter().chain(own_agent));
        if !queues.is_empty() {
            selection.add_part(&format!("k.{states} AND k.queue {is_in}"), vec![Value::array(&queues)]);
        }
        if !owners.is_empty() {
            let values = vec![Value::array(&owners), Value::array(&queues)];
            selection.add_part(&format!("k.{states} AND k.owner {is_in} AND NOT k.queue {is_in}"), values);
        }
    }
    if filter.is_narrow() {
        selection.join_parts();
    }
    selection
}

async fn push_search(store: &Store, select: &mut Statement, user: &Visibility, text: &str) -> Result {
    if text.is_empty() {
        return Ok(());
    }
    select.push("AND k.id IN (SELECT id FROM support_case", args![]);
    select.push("WHERE domain = ? AND external_id = ? AND external_id <> ''", args![user.domain, text]);
    if let Some(mut search) =
        Search::read(store, user.account.clone(), text, user.subjects_only, user.searches_transcripts).await?
    {
        let is_complete = search.is_narrow && search.match_all(store, true).await?;
        if !is_complete && list_search::case_number(text).is_none() {
            return Err(Error::invalid(wording!(
                "search_too_wide",
                "too many cases match: add another word"
            )));
        }
        select.push("UNION SELECT c.case_id FROM conversation c WHERE TRUE", args![]);
        search.push_candidates(select);
    }
    select.push(")", args![]);
    Ok(())
}
