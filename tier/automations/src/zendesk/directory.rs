//! The agents, groups, brands and forms of an account. Actions name them, and Zendesk takes only their ids.

use super::api::{Api, Paging};
use super::cache::{Cache, LIFETIME_MS};
use crate::connection::Connection;
use crate::http_client::HttpClient;
use crate::text;
use outside::{Cause, Fault};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

const PAGE_SIZE: usize = 100;
const PAGES_MAX: usize = 20;
const NAMES_MAX: usize = PAGE_SIZE * PAGES_MAX;
const NAME_BYTES_MAX: usize = 255;
/// An unknown name causes its list to be read again, but not more often than this.
const REREAD_INTERVAL_MS: i64 = 60_000;

static LISTS: Cache<Arc<Listing>> = Cache::new();

words! {
    /// A list of things that a Zendesk action can name.
    #[derive(ts_rs::TS)]
    pub enum ZendeskList {
        Agents = "agents",
        Groups = "groups",
        Brands = "brands",
        Forms = "forms",
    }
}

/// An agent, group, brand or form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
pub struct ZendeskName {
    /// Zendesk's id.
    pub id: u64,
    /// Its name, which others may have too.
    pub name: String,
    /// An agent's e-mail address; otherwise empty.
    pub email: String,
}

struct Listing {
    names: Vec<ZendeskName>,
    /// False if Zendesk has more than [`NAMES_MAX`].
    is_complete: bool,
}

#[derive(Deserialize)]
struct Page {
    #[serde(alias = "users", alias = "groups", alias = "brands", alias = "ticket_forms")]
    records: Vec<Record>,
    #[serde(default)]
    meta: Paging,
}

#[derive(Deserialize)]
struct Record {
    id: u64,
    name: String,
    email: Option<String>,
    active: Option<bool>,
    deleted: Option<bool>,
    suspended: Option<bool>,
}

impl Record {
    fn into_active(self) -> Option<ZendeskName> {
        let is_active =
            self.active != Some(false) && self.deleted != Some(true) && self.suspended != Some(true);
        let bounded = |value: &str| text::cut_bytes(&text::line(value), NAME_BYTES_MAX);
        is_active.then(|| ZendeskName {
            id: self.id,
            name: bounded(&self.name),
            email: bounded(&self.email.unwrap_or_default()),
        })
    }
}

impl ZendeskList {
    fn path(self) -> &'static str {
        match self {
            Self::Agents => "users",
            Self::Groups => "groups",
            Self::Brands => "brands",
            Self::Forms => "ticket_forms",
        }
    }
}

pub(crate) async fn names(
    http_client: &mut HttpClient<'_>,
    connection: &Connection,
    list: ZendeskList,
) -> Result<Vec<ZendeskName>, Fault> {
    Ok(read(&mut Api::new(http_client, connection), list).await?.names.clone())
}

/// The id for a name, an e-mail address or an id. A retry may follow a correction in Zendesk, so it always looks again
/// for an unknown name.
pub(super) async fn id_of(
    api: &mut Api<'_, '_>,
    list: ZendeskList,
    wanted: &str,
    is_repeat: bool,
) -> Result<u64, Fault> {
    let key = api.cache_key(list.path());
    if let Some(cached) = LISTS.get(&key, api.now() - LIFETIME_MS) {
        let found = find(list, &cached, wanted);
        let is_recent = !is_repeat && LISTS.get(&key, api.now() - REREAD_INTERVAL_MS).is_some();
        if found.is_ok() || is_recent {
            return found;
        }
    }
    let listing = read(api, list).await?;
    find(list, &listing, wanted)
}

fn find(list: ZendeskList, listing: &Listing, wanted: &str) -> Result<u64, Fault> {
    let lower_case = wanted.to_lowercase();
    let is_wanted =
        |one: &&ZendeskName| one.name.to_lowercase() == lower_case || one.email.eq_ignore_ascii_case(wanted);
    let matches: Vec<&ZendeskName> = listing.names.iter().filter(is_wanted).collect();
    let may_exist = |id: &u64| !listing.is_complete || listing.names.iter().any(|one| one.id == *id);
    let refusal = |count: &str| {
        Cause::UnknownName
            .with(format!("'{wanted}' matches {count} of the active {} in Zendesk", list.word()))
    };
    match matches[..] {
        [only] => Ok(only.id),
        [] => wanted.parse().ok().filter(may_exist).ok_or_else(|| refusal("none")),
        _ => Err(refusal("several")),
    }
}

async fn read(api: &mut Api<'_, '_>, list: ZendeskList) -> Result<Arc<Listing>, Fault> {
    let page_size = PAGE_SIZE.to_string();
    let mut names = Vec::new();
    let mut cursor: Option<String> = None;
    for _ in 0..PAGES_MAX {
        let mut query = match list {
            ZendeskList::Agents => {
                vec![("role[]", "agent"), ("role[]", "admin"), ("page[size]", page_size.as_str())]
            }
            ZendeskList::Groups | ZendeskList::Brands => vec![("page[size]", page_size.as_str())],
            // Forms come in one response.
            ZendeskList::Forms => vec![("active", "true")],
        };
        query.extend(cursor.as_deref().map(|cursor| ("page[after]", cursor)));
        let Page { records, meta } = api.get(list.path(), &query).await.map_err(for_this_action)?;
        names.extend(records.into_iter().filter_map(Record::into_active));
        names.truncate(NAMES_MAX);
        cursor = meta.next_cursor();
        if cursor.is_none() {
            break;
        }
    }
    let listing = Arc::new(Listing { names, is_complete: cursor.is_none() });
    LISTS.insert(api.cache_key(list.path()), Arc::clone(&listing), api.now());
    Ok(listing)
}

/// Some plans have no forms or brands. That must not hold up the connection's other actions.
fn for_this_action(fault: Fault) -> Fault {
    let is_forbidden = fault.cause == Cause::NotAllowed && fault.trace.status == Some(403);
    if is_forbidden { Fault { cause: Cause::Declined, ..fault } } else { fault }
}
