//! A window's hold on its agent's desk.

use super::{Caller, conversations};
use crate::Result;
use crate::cluster::desk::Session;
use messages::lists::{self, Filter, Scope};
use messages::users::Role;
use messages::{desks, limits, new_id};
use serde_json::{Value, json};
use tokio::time::Instant;

pub(super) enum Desk {
    /// Not asked for; or, with a reason, lost or elsewhere: then the window stays quiet until its user asks again.
    Off(String),
    Here {
        session: Session,
        socket: String,
    },
}

impl Desk {
    pub(super) async fn claim(caller: &Caller, window: &str, force: bool) -> Result<Self> {
        let (agent, socket, window) =
            (caller.require_agent()?.to_owned(), new_id(), limits::required("window's id", window)?);
        if desks::claim(caller.store(), &caller.user, &window, &socket, force).await? {
            return Ok(Self::Here {
                session: Session::open(caller.cluster(Role::Agent)?.client, agent),
                socket,
            });
        }
        Ok(Self::Off("elsewhere".to_owned()))
    }

    /// True if another window has taken the desk.
    pub(super) async fn review(&mut self, caller: &Caller) -> Result<bool> {
        let Self::Here { socket, .. } = self else { return Ok(false) };
        let taken = !desks::holds(caller.store(), caller.agent(), socket).await?;
        if taken {
            *self = Self::Off("replaced".to_owned());
        }
        Ok(taken)
    }

    pub(super) async fn release(&mut self, caller: &Caller, reason: String) -> Result {
        if let Self::Here { socket, .. } = std::mem::replace(self, Self::Off(reason)) {
            desks::release(caller.store(), &caller.user, &socket).await?;
        }
        Ok(())
    }

    pub(super) fn beat(&self, active: bool) {
        if let Self::Here { session, .. } = self {
            session.beat(active);
        }
    }

    /// Waits for news of the session, and returns the reason if it has ended. Safe to cancel.
    pub(super) async fn changed(&mut self) -> Option<String> {
        let Self::Here { session, .. } = self else { return std::future::pending().await };
        let closed = session.state.changed().await.is_err();
        session.state.borrow().ended.clone().or_else(|| closed.then(|| "logged_out".to_owned()))
    }

    /// The whole state of the desk, for the page.
    pub(super) async fn show(&self, caller: &Caller) -> Result<Value> {
        let state = match self {
            Self::Off(reason) => return Ok(json!({ "type": "desk", "status": reason })),
            Self::Here { session, .. } => session.state.borrow().clone(),
        };
        let (all, mut offers) = (Filter::default(), Vec::new());
        for (offer, deadline) in state.offers {
            let mut summary =
                lists::page(caller.store(), Scope::Routed(&offer.conversation), &all).await?.rows.pop();
            summary.iter_mut().for_each(|summary| conversations::veil(caller, summary));
            offers.push(json!({
                "id": offer.id,
                "routing": offer.conversation,
                "automatic": offer.automatic,
                "consult": offer.consult,
                "transfer": offer.queue.is_empty() && !offer.dedicated,
                "left_ms": deadline.saturating_duration_since(Instant::now()).as_millis() as u64,
                "total_ms": offer.deadline_us.saturating_sub(offer.made_at_us) / 1_000,
                "summary": summary,
            }));
        }
        let work = lists::page(caller.store(), Scope::Work(caller.agent()), &all).await?.rows;
        let status = if state.connected { "here" } else { "connecting" };
        Ok(json!({
            "type": "desk",
            "status": status,
            "epoch": state.epoch,
            "presence": state.presence,
            "offers": offers,
            "work": work,
        }))
    }
}
