//! Lists of conversations: an agent's work, the inbox, the live view, the history.

use crate::accounts::cluster_config::{self, Kind};
use crate::base::limits::PAGE;
use crate::base::name_comparison::fold;
use crate::cases::row::{Case, CaseLabel};
use crate::content::message::Body;
use crate::conversations::activity;
use crate::conversations::conversation::{Conversation, Stage};
use crate::conversations::thread_details::Details;
use crate::customers::contacts::labels;
use crate::lists::latest_messages::{self, Latest, READ_MARK};
use crate::lists::list_search::{Search, WALKED_AT_ONCE};
use crate::online_status::OnlineStatus;
use crate::organisation::area::Area;
use crate::sql::{Statement, marks};
use crate::voice::call_record::{self, Call};
use crate::{ContactId, ConversationId, Error, Result, Store};
use channels::{Connector, Transport, registry};
use serde::{Deserialize, Serialize};

/// An agent's work is one page.
pub(super) const WORK_MAX: usize = 1_000;
/// A list's length counts this many matches of frequent words at most.
const COUNTED_MATCHES_MAX: usize = 100_000;
/// The agents whose conversations a search of their names finds.
const NAMED_AGENTS_MAX: usize = 200;

record! {
    /// The names and counts that a list shows with a conversation.
    #[derive(ts_rs::TS)]
    pub struct Labels {
        pub root: ContactId,
        pub name: String,
        pub visitor: i64,
        pub agent_name: String,
        pub queue_name: String,
        pub touchpoint_name: String,
        pub unread: i64,
        pub unread_notes: i64,
    }
}

record! {
    /// What else a summary is made from.
    pub struct Sources { tag_lines: String, connector: String, wrapped_key: Vec<u8>, read_mark: i64, #[serde(skip)] case: Case }
}

/// The unread messages are counted afterwards.
const LABELS: &str =
    "(SELECT name FROM resource WHERE id = c.agent), (SELECT name FROM resource WHERE id = c.queue),
    (SELECT name FROM resource WHERE id = c.touchpoint), 0, 0,
    (SELECT string_agg(name, '\n' ORDER BY name) FROM tag WHERE conversation = c.id),
    (SELECT connector FROM entrance WHERE touchpoint = c.touchpoint),
    own.wrapped_key";
const FROM: &str =
    "FROM conversation c JOIN contact own ON own.id = c.contact JOIN contact root ON root.id = own.root
    LEFT JOIN support_case k ON k.id = c.case_id";

/// A conversation as a list shows it.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct Summary {
    #[serde(flatten)]
    pub conversation: Conversation,
    /// Names and counts.
    #[serde(flatten)]
    pub labels: Labels,
    /// Its context, which lists do not send.
    #[serde(skip)]
    pub details: Details,
    /// The name in the visitor's form.
    pub unverified_name: String,
    pub subject: String,
    /// The start of the last text.
    pub preview: String,
    pub tags: Vec<String>,
    /// Whether its customer is here, while it is live and a widget shows that.
    #[serde(rename = "attendance")]
    pub online_status: Option<OnlineStatus>,
    /// Its call, if it is one.
    pub call: Option<Call>,
    /// The number of a call's customer; empty if it is withheld.
    pub number: String,
    /// Whether it is an agent's call to an emergency number.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[ts(as = "Option<bool>", optional)]
    pub is_emergency: bool,
    /// Absent for a short time after the upgrade from a release without cases.
    pub case: Option<CaseLabel>,
}

/// The conversations that a list is taken from.
#[derive(Debug, Clone, Copy)]
pub enum Scope<'a> {
    /// The conversation with this id.
    One(&'a ConversationId),
    /// Those with these ids, which fit into a page.
    Several(&'a [ConversationId]),
    /// The live one with this id of the cluster.
    Routed(&'a str),
    /// Those that this agent owns.
    Work(&'a str),
    /// Those that the cluster has in the inboxes of these queues of a domain.
    Inbox(&'a str, &'a [String]),
    /// A domain's live ones.
    Live(&'a str),
    /// A domain's ended ones, ordered by their end.
    Ended(&'a str),
}

/// Optional conditions, order and page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct Filter {
    /// A search for a case's number, for the contact, or for words of the subject and the messages; in the live list also for the owner.
    pub search: String,
    /// Whether the reader must not learn of the messages' words.
    #[serde(skip)]
    pub subjects_only: bool,
    /// Whether the reader may read the transcript of every call in the list.
    #[serde(skip)]
    pub searches_transcripts: bool,
    /// A tag.
    pub tag: String,
    /// Whether only those count whose customer waits for a reply.
    pub waiting: bool,
    /// A root contact.
    pub contact: ContactId,
    /// A channel's short name.
    pub channel: String,
    /// A touchpoint.
    pub touchpoint: String,
    /// The current queue; of ended conversations, that of any segment.
    pub queue: String,
    /// The area that the reader is limited to, which must have the current or last queue or agent; without it, all.
    #[serde(skip)]
    pub within: Option<Area>,
    /// A team, of which the owner is a member now; of ended conversations, the last agent.
    pub team: String,
    /// The owner; of ended conversations, that of any segment.
    pub agent: String,
    /// A disposition.
    pub disposition: String,
    /// The earliest time: of the end for ended conversations, else of the start.
    pub from: Option<i64>,
    /// The end of the period, exclusive.
    pub until: Option<i64>,
    /// Reverses the order.
    pub newest_first: bool,
    /// `next` of the previous page.
    pub after: Option<(i64, String)>,
}

/// A row's time and id.
type Position = (i64, String);

/// A page of a list.
#[derive(Debug, Clone, Serialize, ts_rs::TS)]
pub struct Page {
    /// Its conversations.
    pub rows: Vec<Summary>,
    /// The position of the next page, if there is one.
    pub next: Option<(i64, String)>,
}

fn time_of(scope: Scope<'_>) -> &'static str {
    if matches!(scope, Scope::Ended(_)) { "c.ended_at" } else { "c.started_at" }
}

async fn search(store: &Store, scope: Scope<'_>, filter: &Filter) -> Result<Option<Search>> {
    let (sql, id) = match scope {
        _ if filter.search.is_empty() => return Ok(None),
        Scope::One(_) | Scope::Several(_) | Scope::Routed(_) => return Ok(None),
        Scope::Work(agent) => {
            ("SELECT account FROM domain WHERE id = (SELECT domain FROM resource WHERE id = $1)", agent)
        }
        Scope::Inbox(domain, _) | Scope::Live(domain) | Scope::Ended(domain) => {
            ("SELECT account FROM domain WHERE id = $1", domain)
        }
    };
    match store.one(sql, args![id]).await? {
        Some(account) => {
            Search::read(store, account, &filter.search, filter.subjects_only, filter.searches_transcripts)
                .await
        }
        None => Ok(None),
    }
}

/// The agents in whose name each word of a search starts a word.
async fn agents_named(store: &Store, domain: &str, search: &str) -> Result<Vec<String>> {
    let search = fold(search);
    let is_found = |name: String| {
        search.split_whitespace().all(|wanted| name.split_whitespace().any(|word| word.starts_with(wanted)))
    };
    let agents = cluster_config::list(store, domain, Kind::Agent).await?.into_iter();
    let found = agents.filter(|agent| !agent.deleted && is_found(fold(&agent.name)));
    Ok(found.take(NAMED_AGENTS_MAX).map(|agent| agent.id).collect())
}

/// Appends a list's order, from a position on.
fn push_order(
    select: &mut Statement,
    scope: Scope<'_>,
    filter: &Filter,
    after: Option<&Position>,
    limit: usize,
) {
    let time = time_of(scope);
    let (comparison, order) = if filter.newest_first { ("<", "DESC") } else { (">", "ASC") };
    if let Some((at, id)) = after {
        select.push(&format!("AND ({time}, c.id) {comparison} (?, ?)"), args![at, id]);
    }
    select.push(&format!("ORDER BY {time} {order}, c.id {order} LIMIT {limit}"), args![]);
}

/// The rows of a list that a statement must get right: a number of them, from a position on.
#[derive(Clone, Copy)]
struct Wanted<'a> {
    after: Option<&'a Position>,
    count: usize,
}

/// Gives a search the conversations that have its words: all of them if they are few, else the wanted ones.
async fn match_words(
    store: &Store,
    search: &mut Search,
    scope: Scope<'_>,
    filter: &Filter,
    wanted: Wanted<'_>,
) -> Result {
    if search.match_all(store, matches!(scope, Scope::Ended(_))).await? {
        return Ok(());
    }
    let mut after = wanted.after.cloned();
    loop {
        let mut select = select_unsearched(&format!("{}, c.id", time_of(scope)), scope, filter, false);
        push_order(&mut select, scope, filter, after.as_ref(), WALKED_AT_ONCE);
        let rows: Vec<(i64, ConversationId)> = store.all(&select.sql, select.parameters).await?;
        after = rows.last().map(|(at, id)| (*at, id.to_string()));
        let ids: Vec<ConversationId> = rows.into_iter().map(|(_, id)| id).collect();
        if search.match_among(store, &ids).await? >= wanted.count || ids.len() < WALKED_AT_ONCE {
            return Ok(());
        }
    }
}

async fn select(
    store: &Store,
    columns: &str,
    scope: Scope<'_>,
    filter: &Filter,
    wanted: Wanted<'_>,
) -> Result<Statement> {
    let Some(mut search) = search(store, scope, filter).await? else {
        return Ok(select_unsearched(columns, scope, filter, false));
    };
    match_words(store, &mut search, scope, filter, wanted).await?;
    let mut select = select_unsearched(columns, scope, filter, search.is_narrow);
    if search.is_narrow && matches!(scope, Scope::Ended(_)) {
        search.push_candidates(&mut select);
    }
    select.push("AND (TRUE", args![]);
    search.push_condition(&mut select);
    if let Scope::Live(domain) = scope {
        for agent in agents_named(store, domain, &filter.search).await? {
            select.push("OR c.owner = ?", args![agent]);
        }
    }
    select.push(")", args![]);
    Ok(select)
}

/// All conditions but the search. `is_narrow` says that a condition will follow which leads to few conversations.
fn select_unsearched(columns: &str, scope: Scope<'_>, filter: &Filter, is_narrow: bool) -> Statement {
    let mut select = Statement::default();
    select.push(&format!("SELECT {columns} {FROM} WHERE"), args![]);
    match scope {
        Scope::One(id) => select.push("c.id = ?", args![id]),
        Scope::Several(ids) => select
            .push(&format!("c.id IN ({})", marks(ids.len())), ids.iter().flat_map(|id| args![id]).collect()),
        Scope::Routed(id) => {
            select.push("c.routing = ? AND c.routing <> '' AND c.stage <> 'ended'", args![id])
        }
        Scope::Work(agent) => select.push("c.owner = ? AND c.owner <> ''", args![agent]),
        Scope::Live(domain) => select.push("c.domain = ? AND c.ended_at IS NULL", args![domain]),
        // By the stage, so that a narrower index is used than that of all ended conversations.
        Scope::Ended(domain) if !filter.contact.is_empty() || is_narrow => {
            select.push("c.domain = ? AND c.stage = 'ended'", args![domain])
        }
        Scope::Ended(domain) => select.push("c.domain = ? AND c.ended_at IS NOT NULL", args![domain]),
        Scope::Inbox(domain, queues) => {
            select
                .push("c.domain = ? AND c.ended_at IS NULL AND c.stage = 'inbox' AND (FALSE", args![domain]);
            for queue in queues {
                select.push("OR c.queues LIKE ?", args![format!("%\"{queue}\"%")]);
            }
            select.push(")", args![]);
        }
    }
    if let Scope::Ended(domain) = scope {
        let removed = "SELECT id FROM support_case WHERE domain = ? AND removal <> ''";
        select.push(&format!("AND c.case_id NOT IN ({removed})"), args![domain]);
        select.filter(
            "(c.queue = ? OR EXISTS (SELECT 1 FROM leg WHERE conversation = c.id AND queue = ?))",
            &filter.queue,
        );
        select.filter("EXISTS (SELECT 1 FROM leg WHERE conversation = c.id AND agent = ?)", &filter.agent);
    } else {
        select.filter("c.queues LIKE '%\"' || ? || '\"%'", &filter.queue);
        select.filter("c.owner = ?", &filter.agent);
    }
    if filter.waiting {
        let waits_since = activity::column("waits_since");
        select.push(&format!("AND {waits_since} IS NOT NULL AND c.snoozed_until IS NULL"), args![]);
    }
    select.filter("EXISTS (SELECT 1 FROM tag WHERE conversation = c.id AND name = ?)", &filter.tag);
    let agent = if matches!(scope, Scope::Ended(_)) { "c.agent" } else { "c.owner" };
    let members = "SELECT agent FROM staff WHERE team <> '' AND agent <> '' AND team";
    if let Some(Area { queues, teams, .. }) = &filter.within {
        let values = |ids: &[String]| ids.iter().flat_map(|id| args![id]).collect();
        select.push("AND (FALSE", args![]);
        if !queues.is_empty() {
            select.push(&format!("OR c.queue IN ({})", marks(queues.len())), values(queues));
        }
        if !teams.is_empty() {
            select.push(&format!("OR {agent} IN ({members} IN ({}))", marks(teams.len())), values(teams));
        }
        select.push(")", args![]);
    }
    select.filter(&format!("{agent} IN ({members} = ?)"), &filter.team);
    select.filter("own.root = ?", &filter.contact);
    select.filter("c.channel = ?", &filter.channel);
    select.filter("c.touchpoint = ?", &filter.touchpoint);
    select.filter("c.disposition = ?", filter.disposition.trim());
    for (comparison, time) in [(">=", filter.from), ("<", filter.until)] {
        if time.is_some() {
            select.push(&format!("AND {} {comparison} ?", time_of(scope)), args![time]);
        }
    }
    select
}

/// The length of a list.
pub async fn count(store: &Store, scope: Scope<'_>, filter: &Filter) -> Result<i64> {
    let select =
        select(store, "COUNT(*)", scope, filter, Wanted { after: None, count: COUNTED_MATCHES_MAX }).await?;
    Ok(store.one(&select.sql, select.parameters).await?.unwrap_or(0))
}

/// The length of a list, if it is `max` at most. A longer one is not read to its end.
pub async fn count_up_to(store: &Store, scope: Scope<'_>, filter: &Filter, max: i64) -> Result<Option<i64>> {
    let select =
        select(store, "c.id", scope, filter, Wanted { after: None, count: max as usize + 1 }).await?;
    let sql = format!("SELECT COUNT(*) FROM ({} LIMIT {}) found", select.sql, max + 1);
    Ok(store.one(&sql, select.parameters).await?.filter(|count| *count <= max))
}

/// The ids of an agent's conversations that match a filter.
pub async fn ids_of_work(store: &Store, agent: &str, filter: &Filter) -> Result<Vec<ConversationId>> {
    if *filter == Filter::default() {
        return live_ids(store, "owner", agent).await;
    }
    let scope = Scope::Work(agent);
    let mut select = select(store, "c.id", scope, filter, Wanted { after: None, count: WORK_MAX }).await?;
    push_order(&mut select, scope, filter, None, WORK_MAX);
    store.all(&select.sql, select.parameters).await
}

/// An agent's conversations, oldest first.
pub async fn work(store: &Store, agent: &str) -> Result<Vec<Summary>> {
    let mut work = summaries(store, &live_ids(store, "owner", agent).await?).await?;
    // One may have left since its id was read.
    work.retain(|summary| summary.conversation.owner == agent);
    Ok(work)
}

/// The live conversation with an id of the cluster.
pub async fn routed(store: &Store, routing: &str) -> Result<Option<Summary>> {
    Ok(summaries(store, &live_ids(store, "routing", routing).await?).await?.pop())
}

/// Most rows share one value in these columns, so PostgreSQL plans again for each value. That is quick for ids alone,
/// while a page's plan takes longer than its reading.
pub(super) async fn live_ids(store: &Store, column: &str, value: &str) -> Result<Vec<ConversationId>> {
    if value.is_empty() {
        return Ok(Vec::new());
    }
    let sql = format!(
        "SELECT id FROM conversation WHERE {column} = $1 AND {column} <> '' AND stage <> 'ended'
        ORDER BY started_at, id LIMIT {WORK_MAX}"
    );
    store.all(&sql, args![value]).await
}

/// A page of a list.
pub async fn page(store: &Store, scope: Scope<'_>, filter: &Filter) -> Result<Page> {
    let (own, case) = (activity::conversation_columns(), Case::columns("k"));
    let columns = format!("{own}, {}, {LABELS}, {READ_MARK}, {case}", labels::COLUMNS);
    let limit = if matches!(scope, Scope::Work(_)) { WORK_MAX } else { PAGE };
    let wanted = Wanted { after: filter.after.as_ref(), count: limit + 1 };
    let mut select = select(store, &columns, scope, filter, wanted).await?;
    push_order(&mut select, scope, filter, wanted.after, wanted.count);
    let mut rows: Vec<(Conversation, (Labels, Sources))> = store.all(&select.sql, select.parameters).await?;
    let next = (rows.len() > limit)
        .then(|| &rows[limit - 1].0)
        .map(|last| (last.ended_at.unwrap_or(last.started_at), last.id.to_string()));
    rows.truncate(limit);
    let marks: Vec<_> =
        rows.iter().map(|(conversation, (_, sources))| (conversation, sources.read_mark)).collect();
    let mut latest = latest_messages::read(store, &marks).await?;
    let mut calls =
        call_record::of_all(store, rows.iter().map(|(conversation, _)| conversation).collect()).await?;
    let summaries = rows.into_iter().map(|(conversation, (labels, sources))| {
        let call = calls.remove(&conversation.id);
        let latest = latest.remove(&conversation.id).unwrap_or_default();
        summarise(store, conversation, labels, sources, latest, call)
    });
    Ok(Page { rows: summaries.collect::<Result<_>>()?, next })
}

/// One conversation as a list shows it.
pub async fn summary(store: &Store, id: &ConversationId) -> Result<Summary> {
    page(store, Scope::One(id), &Filter::default()).await?.rows.pop().ok_or(Error::Unknown("conversation"))
}

/// Those of some conversations that exist, as a list shows them.
pub async fn summaries(store: &Store, ids: &[ConversationId]) -> Result<Vec<Summary>> {
    let mut summaries = Vec::new();
    for ids in ids.chunks(PAGE) {
        summaries.extend(page(store, Scope::Several(ids), &Filter::default()).await?.rows);
    }
    Ok(summaries)
}

fn summarise(
    store: &Store,
    conversation: Conversation,
    labels: Labels,
    sources: Sources,
    latest: Latest,
    call: Option<Call>,
) -> Result<Summary> {
    let key = store.keys.unwrap_key(&conversation.contact, &sources.wrapped_key)?;
    let details: Details = key.decrypt_json(&conversation.thread, conversation.details.clone())?;
    let preview = match latest.last_body {
        none if none.is_empty() => String::new(),
        encrypted => Body::open(&key, &conversation.thread, conversation.last_text, encrypted)?.preview(),
    };
    let unread_notes = if conversation.owner.is_empty() { 0 } else { latest.unread_notes };
    let labels = Labels { unread: latest.unread_texts, unread_notes, ..labels };
    let tags = sources.tag_lines.lines().map(str::to_owned).collect();
    let connector = registry::named(&sources.connector);
    let case = (!sources.case.id.is_empty()).then(|| sources.case.label(store.now()));
    Ok(Summary { labels, preview, tags, case, ..Summary::of(store, conversation, details, connector, call) })
}

impl Summary {
    /// A summary without labels, preview, tags and case.
    pub(super) fn of(
        store: &Store,
        conversation: Conversation,
        details: Details,
        connector: Option<&Connector>,
        call: Option<Call>,
    ) -> Self {
        let has_widget = connector.is_some_and(|connector| matches!(connector.transport, Transport::Widget));
        let is_attended = has_widget && !matches!(conversation.stage, Stage::Wrapping | Stage::Ended);
        Self {
            online_status: store.online_status().of(&conversation.thread).filter(|_| is_attended),
            number: if call.is_some() { details.reply_to.clone() } else { String::new() },
            is_emergency: details.is_emergency,
            call,
            conversation,
            unverified_name: details.unverified_name(),
            subject: details.subject.clone(),
            details,
            labels: Labels::default(),
            preview: String::new(),
            tags: Vec::new(),
            case: None,
        }
    }
}
