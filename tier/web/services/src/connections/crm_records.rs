//! Contacts' records in CRMs. Each search is a task of its own, which desks share and wait for only briefly.

use super::Opened;
use automations::{Found, Outcome, Record, VerifiedAddresses};
use messages::accounts::daily_limits::{self, Spending};
use messages::automations::connections::{self, Connection};
use messages::conversations::conversation::Conversation;
use messages::{ContactId, encryption};
use outside::Cause;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;
use tokio::sync::{Semaphore, watch};
use tokio::time::timeout;
use web_base::api::answers;
use web_base::{Result, Tier};

/// A desk's wait for a search, and a search's wait for its turn.
const WAIT_MAX: Duration = Duration::from_secs(4);
/// A search continues after its desk stops waiting, so that the next request finds its result.
const SEARCH_MAX: Duration = Duration::from_secs(20);
/// The time for which a CRM's response is kept.
const KEPT: Duration = Duration::from_secs(60);
/// The searches that an instance keeps, and those that it makes at once at one connection.
const KEPT_MAX: usize = 2_000;
const AT_ONCE_MAX: usize = 8;

answers! {
    /// The result of searching for a contact's record.
    #[derive(Clone)]
    #[serde(tag = "kind", rename_all = "snake_case")]
    #[ts(rename = "CrmFinding")]
    pub enum Finding {
        One { record: Record },
        None,
        Several,
        /// The contact has no verified address, so the CRM was not asked.
        #[serde(rename = "unproven")]
        Unverified,
        /// The CRM has asked for a pause.
        Paused,
        /// The connection has reached its daily limit.
        DailyLimit,
        /// No response has come yet. A later request may find it.
        Slow,
        Failed { cause: Cause },
    }
}

/// A key can only be built from a stored contact, so the search for an erased contact cannot be reached.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Key {
    contact: ContactId,
    /// A hash of the connection with its settings, and of the addresses.
    question: String,
}

type Search = watch::Receiver<Option<Finding>>;

/// An instance's searches.
#[derive(Default)]
pub struct Records {
    searches: Mutex<HashMap<Key, Search>>,
    /// By connection, while it has searches.
    turns: Mutex<HashMap<String, Weak<Semaphore>>>,
}

impl Records {
    /// The record of a conversation's customer at a connection.
    pub async fn find(
        tier: &Arc<Tier>,
        connection: &Connection,
        conversation: &Conversation,
    ) -> Result<Finding> {
        let verified = connections::verified(&tier.store, conversation).await?;
        if verified == VerifiedAddresses::default() {
            return Ok(Finding::Unverified);
        }
        let question =
            encryption::hash(serde_json::json!([connection.id, connection.settings, verified]).to_string());
        let key = Key { contact: conversation.contact.clone(), question };
        let mut search = Self::join_or_start(tier, key, connection.id.clone(), verified);
        let answer = timeout(WAIT_MAX, search.wait_for(Option::is_some)).await;
        Ok(answer.ok().and_then(|answer| answer.ok()?.clone()).unwrap_or(Finding::Slow))
    }

    fn join_or_start(tier: &Arc<Tier>, key: Key, connection: String, verified: VerifiedAddresses) -> Search {
        let mut searches = tier.state::<Records>().searches();
        if let Some(search) = searches.get(&key) {
            return search.clone();
        }
        let (result, search) = watch::channel(None);
        let is_kept = searches.len() < KEPT_MAX;
        if is_kept {
            searches.insert(key.clone(), search.clone());
        }
        let own = Arc::clone(tier);
        tier.spawn(async move {
            let finding =
                ask(&own, &connection, &verified).await.unwrap_or(Finding::Failed { cause: Cause::Store });
            if is_kept && matches!(finding, Finding::One { .. } | Finding::None | Finding::Several) {
                result.send_replace(Some(finding.clone()));
                tokio::time::sleep(KEPT).await;
            }
            if is_kept {
                own.state::<Records>().searches().remove(&key);
            }
            result.send_replace(Some(finding));
        });
        search
    }

    fn searches(&self) -> MutexGuard<'_, HashMap<Key, Search>> {
        self.searches.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn turns_at(&self, connection: &str) -> Arc<Semaphore> {
        let mut turns = self.turns.lock().unwrap_or_else(PoisonError::into_inner);
        turns.retain(|_, turns| turns.strong_count() > 0);
        turns.get(connection).and_then(Weak::upgrade).unwrap_or_else(|| {
            let new = Arc::new(Semaphore::new(AT_ONCE_MAX));
            turns.insert(connection.to_owned(), Arc::downgrade(&new));
            new
        })
    }
}

async fn ask(tier: &Tier, connection: &str, verified: &VerifiedAddresses) -> Result<Finding> {
    let turns = tier.state::<Records>().turns_at(connection);
    let Ok(Ok(_turn)) = timeout(WAIT_MAX, turns.acquire()).await else { return Ok(Finding::Slow) };
    // It is read only now, since the search before this one may have paused it.
    let stored = connections::get(&tier.store, connection).await?;
    if stored.pause_ms(tier.store.now()).is_some() {
        return Ok(Finding::Paused);
    }
    if !daily_limits::spend_now(&tier.store, Spending::request(&stored)).await? {
        return Ok(Finding::DailyLimit);
    }
    let opened = Opened::of(tier, &stored)?;
    let found =
        timeout(SEARCH_MAX, automations::find_record(&opened.outside(), &opened.connection, verified)).await;
    let found = found.unwrap_or_else(|_| Err(Cause::ProviderDown.with("no response in time")));
    opened.note(found.as_ref().err()).await?;
    Ok(match found {
        Ok(Found::One(record)) => Finding::One { record },
        Ok(Found::None) => Finding::None,
        Ok(Found::Several) => Finding::Several,
        Err(fault) if matches!(Outcome::of_repeatable(fault.clone()), Outcome::Paused(_)) => Finding::Paused,
        Err(fault) => Finding::Failed { cause: fault.cause },
    })
}
