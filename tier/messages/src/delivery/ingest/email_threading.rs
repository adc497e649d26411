//! Finds the thread of an incoming e-mail by the message ids in its `In-Reply-To` and `References` headers.

use super::sender::Customer;
use crate::cases::shared_threads;
use crate::content::message::{self, Draft, Mark, View};
use crate::conversations::threads;
use crate::delivery::email_replies;
use crate::delivery::provider_ids::{Place, ProviderId};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Tx};

/// The handle of the thread in which the case continues that a message refers to. A third party's reply to a forward is marked as such.
pub(super) async fn join(
    tx: &mut Tx,
    config: &TouchpointConfig,
    from: &Customer,
    ids: &[String],
    draft: &mut Draft,
    needs_agent: bool,
) -> Result<Option<String>> {
    let Some(place) = referenced(tx, &config.touchpoint, ids).await? else { return Ok(None) };
    let thread = threads::get(tx, &place.thread).await?;
    let parent = message::get(tx, &thread, View::All, place.number).await?;
    if email_replies::is_with_others(&parent) && thread.details(tx)?.reply_to != from.address {
        draft.body.marks.push(Mark::ThirdParty);
    }
    if needs_agent
        && let Some(other) = shared_threads::redirect(tx, &thread, &parent.head.conversation).await?
    {
        return Ok(Some(other.handle));
    }
    draft.replies_to = Some(place.number);
    Ok(Some(thread.handle))
}

/// The first known message among some ids.
async fn referenced(tx: &Tx, touchpoint: &str, ids: &[String]) -> Result<Option<Place>> {
    for id in ids {
        if let Some(place) = ProviderId::new(tx, touchpoint, id).find(tx).await? {
            return Ok(Some(place));
        }
    }
    Ok(None)
}
