//! Serves many differently filtered lists of a domain's live conversations from its [entries](super::entries).

use super::entries::Entry;
use crate::base::limits::PAGE;
use crate::lists::conversation_lists::{self, Filter, Page, Scope, Summary};
use crate::{ConversationId, Result, Store};
use std::collections::{BTreeSet, HashMap};

impl Entry {
    /// As the conditions of [`Scope::Live`].
    fn matches(&self, filter: &Filter) -> bool {
        let allows = |wanted: &str, own: &str| wanted.is_empty() || wanted == own;
        allows(&filter.channel, self.channel.word())
            && allows(&filter.touchpoint, &self.touchpoint)
            && allows(&filter.agent, &self.owner)
            && (filter.queue.is_empty() || self.queues.contains(&filter.queue))
            && filter.within.as_ref().is_none_or(|area| area.has_work(&self.queue, &self.owner))
            && (filter.tag.is_empty() || self.tag_lines.lines().any(|tag| tag == filter.tag))
            && (!filter.waiting || self.waits_since.is_some())
    }

    fn position(&self) -> (i64, String) {
        (self.started_at, self.id.to_string())
    }
}

/// Whether entries have all that a filter asks about.
fn is_plain(filter: &Filter) -> bool {
    let Filter { search, contact, team, disposition, from, until, newest_first, .. } = filter;
    search.is_empty()
        && contact.is_empty()
        && team.is_empty()
        && disposition.is_empty()
        && from.or(*until).is_none()
        && !newest_first
}

/// A page, and the length of its list.
#[derive(Debug, Clone)]
#[allow(missing_docs)]
pub struct Listing {
    pub page: Page,
    /// The length.
    pub count: i64,
}

/// The entries of one list.
struct Choice<'a> {
    page: Vec<&'a Entry>,
    has_more: bool,
    count: usize,
}

impl<'a> Choice<'a> {
    fn new(entries: &[&'a Entry], filter: &Filter) -> Self {
        let all: Vec<&Entry> = entries.iter().copied().filter(|entry| entry.matches(filter)).collect();
        let is_before =
            |entry: &&Entry| filter.after.as_ref().is_some_and(|after| entry.position() <= *after);
        let rest = &all[all.partition_point(is_before)..];
        Self {
            page: rest.iter().take(PAGE).copied().collect(),
            has_more: rest.len() > PAGE,
            count: all.len(),
        }
    }

    fn listing(&self, summaries: &HashMap<ConversationId, Summary>) -> Listing {
        let rows = self.page.iter().filter_map(|entry| {
            // One that has left its queue since its entry was read may have left its reader's rights.
            summaries.get(&entry.id).filter(|summary| summary.conversation.queue == entry.queue)
        });
        let next = self.page.last().filter(|_| self.has_more).map(|last| last.position());
        Listing { page: Page { rows: rows.cloned().collect(), next }, count: self.count as i64 }
    }
}

async fn query(store: &Store, domain: &str, filter: &Filter) -> Result<Listing> {
    Ok(Listing {
        page: conversation_lists::page(store, Scope::Live(domain), filter).await?,
        count: conversation_lists::count(store, Scope::Live(domain), filter).await?,
    })
}

/// A listing for each filter, in their order. A search is a query of its own, and may be refused alone.
pub async fn listings(
    store: &Store,
    domain: &str,
    entries: Option<&[&Entry]>,
    filters: &[&Filter],
) -> Result<Vec<Result<Listing>>> {
    let choose = |filter: &&Filter| Some(Choice::new(entries.filter(|_| is_plain(filter))?, filter));
    let choices: Vec<Option<Choice<'_>>> = filters.iter().map(choose).collect();
    let chosen = choices.iter().flatten().flat_map(|choice| &choice.page);
    let ids: BTreeSet<ConversationId> = chosen.map(|entry| entry.id.clone()).collect();
    let summaries = conversation_lists::summaries(store, &Vec::from_iter(ids)).await?;
    let summaries = summaries.into_iter().map(|one| (one.conversation.id.clone(), one)).collect();
    let mut listings = Vec::new();
    for (filter, choice) in filters.iter().zip(&choices) {
        listings.push(match choice {
            Some(choice) => Ok(choice.listing(&summaries)),
            None => query(store, domain, filter).await,
        });
    }
    Ok(listings)
}
