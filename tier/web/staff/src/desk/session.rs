//! The desk session of a browser window. Only one window at a time holds an agent's desk.

use super::conversations;
use channels::registry;
use messages::base::limits;
use messages::base::signals::{Subscription, Topic};
use messages::lists::conversation_lists::Summary;
use messages::lists::desk_summaries::{self, Work};
use messages::new_id;
use messages::staff::desk_locks::{self, Holder};
use messages::voice::calls;
use messages::voice::conferences::lookups;
use tokio::sync::mpsc;
use tokio::time::Instant;
use web_base::Caller;
use web_base::api::{Nothing, answers};
use web_base::cluster::desk::{Claim, Session};
use web_base::cluster::directory;
use web_base::{Problem, Result};
use web_services::people::sign_out::log_out;

/// The commit of a younger offer is still to bring its conversation into the cache, and then signals the desk.
const OFFER_STORED_WITHIN_MS: u64 = 200;

answers! {
    /// The desk of a window that holds it.
    pub(crate) struct DeskView {
        epoch: u64,
        presence: String,
        offers: Vec<Offer>,
        work: Vec<Summary>,
    }

    struct Offer {
        id: String,
        /// The cluster's id of its conversation.
        routing: String,
        automatic: bool,
        consult: bool,
        transfer: bool,
        is_call: bool,
        is_callback: bool,
        /// Whether a call is accepted, and waits for its phones. The time is then that of the connection.
        is_accepted: bool,
        left_ms: u64,
        total_ms: u64,
        /// Absent until the store knows the conversation.
        summary: Option<Summary>,
        /// The start of the note that the previous agent left.
        note: Option<String>,
    }
}

#[derive(serde::Serialize)]
pub(crate) struct DeskUpdate {
    /// `here`, `connecting`, or the reason why the window has no desk.
    status: String,
    #[serde(flatten)]
    view: Option<DeskView>,
}

pub(crate) enum Desk {
    /// Not asked for; or, with a reason, lost or elsewhere: then the window stays quiet until its user asks again.
    Off(String),
    Here {
        session: Session,
        claim: Box<Claim>,
        /// The claims of other sockets.
        rivals: Box<Subscription>,
    },
}

pub(crate) enum DeskEvent {
    Changed,
    /// The session has ended for this reason.
    Ended(String),
    /// Another socket may have taken the desk.
    Claimed,
}

fn other_socket() -> Problem {
    Problem::unavailable("the window has another socket")
}

impl Desk {
    pub(crate) async fn claim(caller: &Caller, window: &str, force: bool) -> Result<Self> {
        let claim = Claim {
            store: caller.store().clone(),
            agent: caller.require_agent()?.to_owned(),
            window: limits::required("window's id", window)?,
            socket: new_id(),
        };
        desk_locks::claim(caller.store(), &claim.agent, &claim.window, &claim.socket, force).await?;
        // If this signal is lost, the cluster still ends the session when another window opens one.
        let mut rivals =
            Box::new(caller.store().subscribe(Topic::Desk(&claim.agent)).one_of_many().seldom_unprompted());
        rivals.changed().await;
        match claim.holder().await? {
            Holder::Socket => {
                let session =
                    Session::open(caller.agent_cluster()?.client, claim.agent.clone(), Some(claim.clone()));
                Ok(Self::Here { session, claim: Box::new(claim), rivals })
            }
            Holder::Window => Err(other_socket()),
            Holder::Other => Ok(Self::Off("elsewhere".to_owned())),
        }
    }

    /// True if another window has taken the desk. Another socket of this window fails it: a page that is still here then
    /// connects again, and takes its desk back.
    pub(crate) async fn review(&mut self) -> Result<bool> {
        let Self::Here { claim, .. } = self else { return Ok(false) };
        match claim.holder().await? {
            Holder::Socket => Ok(false),
            Holder::Window => Err(other_socket()),
            Holder::Other => {
                *self = Self::Off("replaced".to_owned());
                Ok(true)
            }
        }
    }

    pub(crate) async fn release(&mut self, caller: &Caller, reason: String) -> Result {
        if let Self::Here { claim, .. } = std::mem::replace(self, Self::Off(reason)) {
            desk_locks::release(caller.store(), &claim.agent, &claim.socket).await?;
        }
        Ok(())
    }

    pub(crate) fn beats(&self) -> Option<&mpsc::Sender<bool>> {
        if let Self::Here { session, .. } = self { Some(session.beats()) } else { None }
    }

    /// Safe to cancel.
    pub(crate) async fn changed(&mut self) -> DeskEvent {
        let Self::Here { session, rivals, .. } = self else { return std::future::pending().await };
        let is_closed = tokio::select! {
            changed = session.state.changed() => changed.is_err(),
            _ = rivals.changed() => return DeskEvent::Claimed,
        };
        let reason =
            session.state.borrow().ended.clone().or_else(|| is_closed.then(|| "logged_out".to_owned()));
        reason.map_or(DeskEvent::Changed, DeskEvent::Ended)
    }

    /// The whole state of the desk, for the page.
    pub(crate) async fn show(&self, caller: &Caller, work: &mut Work) -> Result<DeskUpdate> {
        let state = match self {
            Self::Off(reason) => {
                work.expire();
                return Ok(DeskUpdate { status: reason.clone(), view: None });
            }
            Self::Here { session, .. } => session.state.borrow().clone(),
        };
        let mut offers = Vec::new();
        for (offer, deadline) in state.offers {
            let total_ms = offer.deadline_us.saturating_sub(offer.made_at_us) / 1_000;
            let left_ms = deadline.saturating_duration_since(Instant::now()).as_millis() as u64;
            let may_query = total_ms.saturating_sub(left_ms) >= OFFER_STORED_WITHIN_MS;
            let mut summary = desk_summaries::routed(caller.store(), &offer.conversation, may_query).await?;
            summary.iter_mut().for_each(|summary| conversations::hide_preview(caller, summary));
            let call = summary.as_ref().and_then(|summary| summary.call.as_ref());
            let is_call = match &summary {
                Some(_) => call.is_some(),
                None => {
                    let channel = directory::channel(offer.channel());
                    let may_be_call =
                        registry::of_channel(channel, "").is_some_and(|one| one.capabilities.has_calls);
                    may_be_call && calls::is_calling(caller.store(), &offer.customer, channel).await?
                }
            };
            if offer.connecting && !is_call {
                continue;
            }
            // The cluster does not tell a desk that its consultation was accepted.
            if offer.consult && is_call && lookups::is_connected(caller.store(), &caller.user.id).await? {
                continue;
            }
            let note = if caller.domain.settings.preview {
                desk_summaries::transfer_note(caller.store(), &offer.conversation).await?
            } else {
                None
            };
            offers.push(Offer {
                is_call,
                is_callback: offer.call_back.is_some() || call.is_some_and(|call| call.is_booked),
                is_accepted: offer.connecting,
                automatic: offer.automatic,
                consult: offer.consult,
                transfer: offer.queue.is_empty() && !offer.dedicated,
                left_ms,
                total_ms,
                id: offer.id,
                routing: offer.conversation,
                summary,
                note,
            });
        }
        work.expect(state.assignments);
        let work = work.read(caller.store(), caller.agent()).await?;
        let status = if state.connected { "here" } else { "connecting" };
        let view = DeskView { epoch: state.epoch, presence: state.presence, offers, work };
        Ok(DeskUpdate { status: status.to_owned(), view: Some(view) })
    }
}

/// Ends the caller's session at the cluster: its conversations wait again at once, instead of after the grace time.
pub(crate) async fn hand_back(caller: &Caller, _: Nothing) -> Result<Nothing> {
    log_out(caller, caller.require_agent()?).await?;
    Ok(Nothing {})
}
