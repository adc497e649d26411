//! The task of one browser. It passes the page's requests to the call, and turns its state into a phone's events.

use super::{Request, is_browser};
use crate::Metrics;
use crate::shared::{PAUSE, Shared, retry_for, with_timeout};
use audio::Key;
use messages::base::signals::Topic;
use messages::voice::browser_phones::{self, NewParty, PartyId, Stage, StoredParty, switchboard};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{Instant, sleep, sleep_until};
use voice::{End, Event, Party};
use web_base::Result;

/// Time for a page to reload, or for its network to return. After it, the call goes back to its queue.
const RECONNECT_MAX: Duration = Duration::from_secs(20);
/// Time to tell the page of the end while the store is unavailable.
const REMOVAL_MAX: Duration = Duration::from_secs(300);

/// What the call tells a party's task.
#[derive(Clone, Copy, Default)]
pub(super) struct Controls {
    pub(super) is_hung_up: bool,
    pub(super) is_connected: bool,
    /// How often the call has moved to another media server.
    pub(super) moves: u32,
}

pub(super) struct PartyTask {
    shared: Arc<Shared>,
    id: PartyId,
    controls: watch::Receiver<Controls>,
    requests: mpsc::UnboundedSender<Request>,
    /// Whether the user has answered. The call learns of it only once the audio is connected too.
    is_picked_up: watch::Sender<bool>,
}

impl PartyTask {
    pub(super) fn new(
        shared: Arc<Shared>,
        id: PartyId,
        controls: watch::Receiver<Controls>,
        requests: mpsc::UnboundedSender<Request>,
    ) -> Self {
        Self { shared, id, controls, requests, is_picked_up: watch::Sender::new(false) }
    }

    /// Rings a new party, or else adopts a stored one.
    pub(super) async fn run(self, new_party: Option<NewParty>) {
        let end = tokio::select! {
            biased;
            end = self.follow_call() => end,
            end = self.follow_page(new_party) => Some(end),
        };
        let Some(end) = end else { return };
        self.report(Event::Ended { party: self.party(), end });
        let tier = &self.shared.tier;
        let remove = || async { Ok(switchboard::remove(&tier.store, &self.id).await?) };
        if let Err(problem) = retry_for(tier, REMOVAL_MAX, remove).await {
            tracing::debug!(conversation = %self.id.conversation, %problem, "a browser was not told of its end");
        }
    }

    fn party(&self) -> Party {
        Party(self.id.party.cast_unsigned())
    }

    fn report(&self, event: Event) {
        if is_browser(self.party()) {
            self.shared.parties.deliver(self.party(), event);
        }
    }

    /// Never waits for the store. It returns `None` if the party is left to a successor.
    async fn follow_call(&self) -> Option<End> {
        let mut controls = self.controls.clone();
        let mut picked_up = self.is_picked_up.subscribe();
        let mut is_answered = false;
        let mut give_up_at = None;
        loop {
            let Controls { is_hung_up, is_connected, .. } = *controls.borrow_and_update();
            let is_picked_up = *picked_up.borrow_and_update();
            if is_hung_up {
                return Some(if is_answered { End::HungUp } else { End::Cancelled });
            }
            if is_picked_up && is_connected && !is_answered {
                is_answered = true;
                self.report(Event::Answered(self.party()));
            }
            let deadline = give_up_at.unwrap_or_else(|| Instant::now() + RECONNECT_MAX);
            give_up_at = (is_picked_up && !is_connected).then_some(deadline);
            tokio::select! {
                biased;
                changed = controls.changed() => changed.ok()?,
                _ = picked_up.changed() => {}
                () = sleep_until(deadline), if give_up_at.is_some() => {
                    self.shared.tier.state::<Metrics>().lost_browser();
                    return Some(End::Unreachable);
                }
            }
        }
    }

    /// Retries through an outage of the store, during which the audio goes on.
    async fn follow_page(&self, new_party: Option<NewParty>) -> End {
        while with_timeout(self.store_start(new_party.clone())).await.is_err() {
            sleep(PAUSE).await;
        }
        self.report(Event::Ringing(self.party()));
        let topic = Topic::Browsers(&self.id.conversation);
        let mut signals = self.shared.tier.store.subscribe(topic).seldom_unprompted();
        let mut controls = self.controls.clone();
        let mut stored_moves = 0;
        loop {
            let has_moved =
                async { controls.wait_for(|controls| controls.moves != stored_moves).await.is_ok() };
            tokio::select! {
                _ = signals.changed() => {}
                true = has_moved => {}
            }
            match with_timeout(self.serve_page(&mut stored_moves)).await {
                Ok(Some(end)) => return end,
                Ok(None) => {}
                Err(problem) => {
                    tracing::debug!(conversation = %self.id.conversation, %problem, "a browser was not served");
                    sleep(PAUSE).await;
                    signals.again();
                }
            }
        }
    }

    async fn store_start(&self, new_party: Option<NewParty>) -> Result {
        let Shared { tier, holder, .. } = &*self.shared;
        match new_party {
            Some(new_party) => Ok(switchboard::ring(&tier.store, &self.id, new_party, holder).await?),
            None => Ok(switchboard::adopt(&tier.store, &self.id, holder).await?),
        }
    }

    async fn serve_page(&self, stored_moves: &mut u32) -> Result<Option<End>> {
        let store = &self.shared.tier.store;
        let moves = self.controls.borrow().moves;
        if moves != *stored_moves {
            switchboard::note_move(store, &self.id).await?;
            *stored_moves = moves;
        }
        let Some(stored) = browser_phones::get(store, &self.id).await? else {
            return Ok(Some(End::Unreachable));
        };
        match stored.stage {
            Stage::HungUp if *self.is_picked_up.borrow() => return Ok(Some(End::HungUp)),
            Stage::HungUp => return Ok(Some(End::Declined)),
            Stage::Answered => self.is_picked_up.send_modify(|is_picked_up| *is_picked_up = true),
            Stage::Ringing => {}
        }
        if !stored.pressed_keys.is_empty() {
            self.pass_keys(&stored).await?;
        }
        if !stored.sdp_offer.is_empty() {
            self.pass_offer(stored).await?;
        }
        Ok(None)
    }

    /// The keys of a supervisor who listens, or of a phone that still rings, must not reach the customer.
    async fn pass_keys(&self, stored: &StoredParty) -> Result {
        let pressed = switchboard::take_keys(&self.shared.tier.store, &self.id).await?;
        let is_talking = stored.stage == Stage::Answered && stored.purpose != super::Purpose::Monitoring;
        if is_talking || !is_browser(self.party()) {
            let keys = pressed.chars().filter_map(Key::from_char).collect();
            // A call that has ended needs none.
            let _ = self.requests.send(Request::Keys { party: self.party(), keys });
        }
        Ok(())
    }

    async fn pass_offer(&self, stored: StoredParty) -> Result {
        let (reply, answer) = oneshot::channel();
        let _ = self.requests.send(Request::Connect { party: self.party(), offer: stored.sdp_offer, reply });
        let answer = answer.await.unwrap_or_default();
        Ok(switchboard::answer_offer(&self.shared.tier.store, &self.id, stored.offer_number, &answer).await?)
    }
}
