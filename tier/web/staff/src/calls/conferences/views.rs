//! What the call bar shows of a call's guests.

use crate::live::staffing;
use messages::ConversationId;
use messages::accounts::cluster_config;
use messages::voice::calls;
use messages::voice::conferences::{self, Guest, Outcome, Role, lookups};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers};

answers! {
    /// A call with guests, as one of the people on it sees it.
    pub(super) struct Conference {
        conversation: ConversationId,
        is_owner: bool,
        owner_name: String,
        /// The customer's name, or else the number.
        customer: String,
        guests: Vec<CallGuest>,
    }

    struct CallGuest {
        id: String,
        name: String,
        role: Role,
        is_me: bool,
        has_answered: bool,
        takes_over: bool,
        outcome: Outcome,
        ended_at: Option<i64>,
    }
}

/// The call that the user is on, if it has had guests.
pub(super) async fn own(caller: &Caller, _: Nothing) -> Result<Option<Conference>> {
    let store = caller.store();
    let Some(id) = lookups::call_of(store, &caller.user.id, caller.agent()).await? else { return Ok(None) };
    let state = calls::call_state(store, &id).await?;
    let is_owner = caller.is(&state.owner);
    let mut guests = conferences::list(store, &id).await?;
    guests.retain(|guest| match guest.role {
        _ if guest.user == caller.user.id => true,
        Role::Listening => false,
        Role::Whispering => is_owner,
        _ => true,
    });
    if guests.is_empty() || state.domain != caller.domain.id {
        return Ok(None);
    }
    let show = |guest: Guest| CallGuest {
        is_me: guest.user == caller.user.id,
        has_answered: guest.answered_at.is_some(),
        id: guest.id,
        name: guest.name,
        role: guest.role,
        takes_over: guest.takes_over,
        outcome: guest.outcome,
        ended_at: guest.ended_at,
    };
    Ok(Some(Conference {
        conversation: id,
        is_owner,
        owner_name: cluster_config::name(store, &state.owner).await?,
        customer: if state.customer.name.is_empty() { state.customer.number } else { state.customer.name },
        guests: guests.into_iter().map(show).collect(),
    }))
}

pub(super) async fn busy_agents(caller: &Caller, _: Nothing) -> Result<Vec<String>> {
    let busy = lookups::busy_agents(caller.store(), &caller.domain.id).await?;
    staffing::keep_within(caller, &caller.work_area(), busy, |agent| agent).await
}
