//! Links a written conversation to the call whose SMS led to it. The keys are stored like message ids, and are deleted
//! with the call's thread.

use crate::content::message::{self, Draft, Kind};
use crate::conversations::conversation;
use crate::conversations::threads::{self, Thread};
use crate::delivery::provider_ids::ProviderId;
use crate::{DAY_MS, Result, ThreadId, Tx};
use channels::incoming::{Card, CardKind};

/// The time after a call in which its link joins a conversation to it.
const VALID_FOR_MS: i64 = DAY_MS;
const NO_MESSAGE: i64 = 0;

/// What a touchpoint recognises a previous caller by.
#[derive(Debug, Clone, Copy)]
pub enum CallerKey<'a> {
    /// The number, or the id at a provider, from which the customer writes.
    Sender(&'a str),
    /// The token in the link.
    Token(&'a str),
}

impl CallerKey<'_> {
    fn id(self, tx: &Tx, touchpoint: &str) -> ProviderId {
        match self {
            Self::Sender(address) => ProviderId::new(tx, touchpoint, &format!("caller {address}")),
            Self::Token(token) => ProviderId::new(tx, touchpoint, &format!("call {token}")),
        }
    }

    /// Points the key to a call's thread, replacing any previous one.
    pub(super) async fn register(self, tx: &Tx, touchpoint: &str, call: &ThreadId) -> Result {
        let id = self.id(tx, touchpoint);
        id.forget(tx).await?;
        id.bind(tx, call, NO_MESSAGE).await
    }

    /// The call's thread. A key can be used once.
    async fn take(self, tx: &Tx, touchpoint: &str) -> Result<Option<ThreadId>> {
        let id = self.id(tx, touchpoint);
        let Some(place) = id.find(tx).await? else { return Ok(None) };
        id.forget(tx).await.map(|()| Some(place.thread))
    }
}

/// Messenger reports an opened link separately from the first message. From then on the sender is the key.
pub(crate) async fn note_referral(tx: &Tx, touchpoint: &str, sender: &str, cards: &[Card]) -> Result {
    let referrals = cards.iter().filter(|card| card.kind == CardKind::Referral);
    for token in referrals.filter_map(|card| card.lines.last()) {
        if let Some(call) = CallerKey::Token(token).take(tx, touchpoint).await? {
            CallerKey::Sender(sender).register(tx, touchpoint, &call).await?;
        }
    }
    Ok(())
}

/// Makes a locked thread's current conversation continue the call that a key points to, if there is one.
pub async fn follow(tx: &mut Tx, thread: &Thread, caller_key: CallerKey<'_>) -> Result {
    let Some(call) = caller_key.take(tx, &thread.touchpoint).await? else { return Ok(()) };
    let call = conversation::get(tx, &threads::get(tx, &call).await?.conversation).await?;
    if call.ended_at.is_none_or(|at| at + VALID_FOR_MS <= tx.now()) {
        return Ok(());
    }
    let conversation = conversation::get(tx, &thread.conversation).await?;
    conversation::set_continues(tx, &conversation.id, &call.id).await?;
    let event = Draft::event(Kind::Event, "call_followed", "", "");
    message::append(tx, thread, &conversation, event).await.map(drop)
}
