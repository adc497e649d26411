//! A call's writes to the store. Each may be repeated.

use super::known_state::KnownState;
use super::routing::RoutedCall;
use super::shared::{LEASE, Shared, retry_for};
use super::stored_values;
use messages::conversations::conversation::Conversation;
use messages::voice::calls::rooms::{self, Adopted};
use messages::voice::calls::{
    self, AudioQuality, AudioSide, End, Incoming, Outcome, Progress, audio_quality,
};
use messages::{ConversationId, Patience, Tx, transact};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::time::Duration;
use voice::decision::{self, AgentCommand, Ending, Side};
use voice::{Arrival, Number, Party};
use web_base::{Problem, Result};

/// Time for which a caller hears ringing while the store is unavailable.
const ARRIVAL_RETRY_MAX: Duration = Duration::from_secs(60);
/// Time for which an end awaits the store. By then the lease is lost, and a successor ends the call.
const END_RETRY_MAX: Duration = Duration::from_secs(600);

pub(super) async fn arrive(shared: &Shared, arrival: Arrival) -> Result<Conversation> {
    let touchpoint = shared.touchpoint();
    let received = |number: Option<Number>| {
        number.map(|number| touchpoint.settings.received(number.as_str())).unwrap_or_default()
    };
    let incoming = Incoming {
        key: messages::new_id(),
        number: received(arrival.caller.number),
        name: arrival.caller.name.map(|name| name.as_str().to_owned()).unwrap_or_default(),
        dialled: received(arrival.dialled),
        headers: arrival.headers.into_iter().map(|header| (header.name, header.value)).collect(),
    };
    let (store, config, holder) = (&shared.tier.store, &touchpoint.touchpoint_config, &shared.holder);
    retry_for(&shared.tier, ARRIVAL_RETRY_MAX, || async {
        Ok(transact!(store, |tx| calls::arrive(tx, config, incoming.clone(), holder).await).await?)
    })
    .await
}

/// The record of one call.
pub(super) struct Record<'a> {
    pub(super) shared: &'a Shared,
    pub(super) id: &'a ConversationId,
}

impl Record<'_> {
    /// False if the call has ended, or another switchboard has it.
    pub(super) async fn claim(&self) -> Result<bool> {
        let Shared { tier, holder, .. } = self.shared;
        retry_for(tier, END_RETRY_MAX, || async {
            transact!(tier.store, |tx| {
                calls::claim(tx, self.id, holder).await?;
                // An attempt whose response was lost may have claimed it.
                Ok(calls::get(tx, self.id).await?.holder == *holder)
            })
            .await
        })
        .await
    }

    pub(super) async fn report(&self, former: &Progress, progress: Progress) -> Result {
        transact!(self.shared.tier.store, |tx| {
            tx.patience = Patience::Short;
            // The same state with another agent is an event too.
            if former.state() == progress.state() {
                calls::report(tx, self.id, Progress::Waiting).await?;
            }
            Ok(calls::report(tx, self.id, progress.clone()).await?)
        })
        .await
    }

    /// Stores the parties that a successor is to hang up, in place of the previous ones.
    pub(super) async fn save_dialogs(&self, parties: &[Party]) -> Result {
        let mut dialogs = Vec::new();
        for party in parties {
            dialogs.extend(self.shared.dialer.save(*party).await.map(|dialog| dialog.0));
        }
        transact!(self.shared.tier.store, |tx| {
            tx.patience = Patience::Short;
            Ok(calls::dialogs::save(tx, self.id, &dialogs).await?)
        })
        .await
    }

    pub(super) async fn save_room(&self, state: &(impl Serialize + Sync)) -> Result {
        let Shared { tier, holder, .. } = self.shared;
        Ok(transact!(tier.store, |tx| rooms::save(tx, self.id, holder, state).await).await?)
    }

    pub(super) async fn clear_room(&self, sides: &[AudioQuality]) -> Result {
        let Shared { tier, holder, .. } = self.shared;
        transact!(tier.store, |tx| {
            audio_quality::save(tx, self.id, sides).await?;
            Ok(rooms::clear(tx, self.id, holder).await?)
        })
        .await
    }

    pub(super) async fn note_missing_audio(&self, side: AudioSide) -> Result {
        Ok(transact!(self.shared.tier.store, |tx| audio_quality::note_missing(tx, self.id, side).await)
            .await?)
    }

    /// Takes a call with a room from a previous switchboard.
    pub(super) async fn adopt<T: DeserializeOwned>(&self) -> Result<Option<Adopted<T>>> {
        let Shared { tier, holder, .. } = self.shared;
        retry_for(tier, END_RETRY_MAX, || async {
            // Without the lease, this would take the call from a successor.
            if self.shared.lease_renewed_at.borrow().elapsed() >= LEASE {
                return Err(Problem::unavailable("the switchboard's lease was not renewed"));
            }
            let tx = tier.store.begin().await?;
            let adopted = rooms::adopt(&tx, self.id, holder).await?;
            tx.commit().await?;
            Ok(adopted)
        })
        .await
    }

    /// Reports an ending at the time `at` to the cluster and the store. `talker` is an agent whom the customer has heard.
    pub(super) async fn finish(&self, known: &KnownState, ending: &Ending, talker: Option<&str>, at: i64) {
        let tier = &self.shared.tier;
        if let Some((agent, command)) = final_command(known, ending, talker) {
            let account = &self.shared.touchpoint().touchpoint_config.account;
            // Without it the store's own job ends the contact, and an offer runs out.
            if let Err(problem) = (RoutedCall { tier, account, id: &known.call_state.routing })
                .send_command(agent, &command)
                .await
            {
                tracing::debug!(conversation = %self.id, %problem, "the cluster did not accept a call's final command");
            }
        }
        if let Err(problem) = retry_for(tier, END_RETRY_MAX, || self.end(ending, talker, at)).await {
            tracing::warn!(conversation = %self.id, %problem, "the end of a call was not stored");
        }
    }

    async fn end(&self, ending: &Ending, talker: Option<&str>, at: i64) -> Result {
        if *ending == Ending::Elsewhere {
            return Ok(());
        }
        transact!(self.shared.tier.store, |tx| self.store_end(tx, ending, talker, at).await).await
    }

    async fn store_end(&self, tx: &mut Tx, ending: &Ending, talker: Option<&str>, at: i64) -> Result {
        tx.patience = Patience::Short;
        let call = calls::lock(tx, self.id).await?;
        if call.holder != self.shared.holder {
            return Ok(());
        }
        if let Some(agent) = talker.filter(|_| call.answered_at.is_none()) {
            calls::report(tx, self.id, Progress::Talking(agent.to_owned())).await?;
        }
        let end = match *ending {
            Ending::Here(outcome, by) => {
                End { outcome: stored_values::outcome(outcome), by: stored_values::side(by), at }
            }
            _ => End::by_system(Outcome::Interrupted, at),
        };
        if let Ending::Unreached(_, cause) = ending {
            calls::note_attempt(tx, self.id, stored_values::outcome(cause.outcome())).await?;
        }
        // A callback outlives its parties, unless its customer was reached.
        if end.outcome == Outcome::Completed || !calls::release(tx, self.id).await? {
            calls::end(tx, self.id, end).await?;
        }
        Ok(())
    }
}

/// The command that an agent's desk would give for an ending.
fn final_command<'a>(
    known: &'a KnownState,
    ending: &'a Ending,
    talker: Option<&str>,
) -> Option<(&'a str, AgentCommand)> {
    match ending {
        // A call that ended before `Connected` was sent still counts as answered.
        Ending::Here(decision::Outcome::Completed, Side::Customer) if !known.routing.is_callback => {
            let offer = known.routing.offers.iter().find(|offer| Some(offer.agent.as_str()) == talker)?;
            Some((&offer.agent, AgentCommand::Connected { offer: offer.id.clone() }))
        }
        Ending::Here(_, Side::Agent) => {
            Some((&known.routing.owner.as_ref()?.agent, AgentCommand::EndContact))
        }
        Ending::Unreached(offer, cause) => {
            Some((&offer.agent, AgentCommand::ConnectFailed { offer: offer.id.clone(), cause: *cause }))
        }
        _ => None,
    }
}
