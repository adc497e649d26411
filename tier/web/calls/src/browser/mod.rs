//! Browsers as phones. Each is a [`Party`] with the same events as a SIP phone.
//!
//! A page may be connected to another instance than its call, so the two meet in a row of the store.

pub mod echo;
pub mod page;
mod party_task;

use super::shared::Shared;
use audio::Key;
use messages::voice::browser_phones::{self, NewParty, PartyId};
use messages::{ConversationId, encryption};
use party_task::{Controls, PartyTask};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::{mpsc, oneshot, watch};
use voice::Party;
use web_base::Result;

pub use messages::voice::browser_phones::Purpose;

/// Dialers stay below this id. Browsers stay below twice as much, which JavaScript can still count.
const FIRST_ID: u64 = 1 << 52;

/// What a browser asks of its call's room.
pub(super) enum Request {
    /// Replaces the party's connection. `reply` takes the media server's SDP answer, and is dropped if there is none.
    Connect { party: Party, offer: String, reply: oneshot::Sender<String> },
    /// Keys that were pressed on the page's keypad.
    Keys { party: Party, keys: Vec<Key> },
}

pub(super) fn is_browser(party: Party) -> bool {
    party.0 >= FIRST_ID
}

/// Whether a user takes this line's calls in the browser.
pub(super) async fn is_chosen(shared: &Shared, user: &str) -> Result<bool> {
    let carries_audio = shared.touchpoint().settings.carries_audio;
    Ok(carries_audio && browser_phones::is_chosen(&shared.tier.store, user).await?)
}

/// An agent's user, if that user takes this line's calls in the browser.
pub(super) async fn user_of_agent(shared: &Shared, agent: &str) -> Result<Option<String>> {
    if !shared.touchpoint().settings.carries_audio {
        return Ok(None);
    }
    let Some(user) = browser_phones::user_of_agent(&shared.tier.store, agent).await? else {
        return Ok(None);
    };
    Ok(is_chosen(shared, &user).await?.then_some(user))
}

/// Stands for the user of a simulated phone, who has no account.
pub fn simulated_user(touchpoint: &str, party: Party) -> String {
    format!("{touchpoint}/{}", party.0)
}

/// The browsers of one call. Dropping it leaves them connected, for a successor to adopt.
#[derive(Clone)]
pub(super) struct Browsers {
    shared: Arc<Shared>,
    conversation: ConversationId,
    requests: mpsc::UnboundedSender<Request>,
    parties: Arc<Mutex<BTreeMap<Party, watch::Sender<Controls>>>>,
}

impl Browsers {
    pub(super) fn start(
        shared: &Arc<Shared>,
        conversation: &ConversationId,
    ) -> (Self, mpsc::UnboundedReceiver<Request>) {
        let (requests, received) = mpsc::unbounded_channel();
        let shared = Arc::clone(shared);
        (Self { shared, conversation: conversation.clone(), requests, parties: Arc::default() }, received)
    }

    /// Rings a user's browser until it answers, declines or is hung up.
    /// The phone also shows `colleague`, if given: the agent who consults the user or is listened to.
    pub(super) fn ring_from(&self, user: &str, purpose: Purpose, colleague: &str) -> Party {
        let party = Party(FIRST_ID + u64::from_le_bytes(encryption::random()) % FIRST_ID);
        self.spawn(party, Some(NewParty { user: user.to_owned(), purpose, colleague: colleague.to_owned() }));
        party
    }

    /// Lets a page be the microphone, speaker and keypad of a simulated phone. Its events remain the dialer's.
    pub(super) fn attach_simulated(&self, party: Party) {
        let user = simulated_user(&self.shared.touchpoint().touchpoint_config.touchpoint, party);
        self.spawn(party, Some(NewParty { user, purpose: Purpose::Call, colleague: String::new() }));
    }

    /// Continues with a party that a previous switchboard has rung. Its events so far are repeated.
    pub(super) fn adopt(&self, party: Party) {
        self.spawn(party, None);
    }

    pub(super) fn hang_up(&self, party: Party) {
        self.change(party, |controls| controls.is_hung_up = true);
    }

    /// Notes whether the media server has a connection with the party.
    pub(super) fn set_connected(&self, party: Party, is_connected: bool) {
        self.change(party, |controls| controls.is_connected = is_connected);
    }

    /// Asks every browser for a new connection, after a move to another media server.
    pub(super) fn reconnect(&self) {
        self.change_all(|controls| {
            controls.is_connected = false;
            controls.moves += 1;
        });
    }

    /// Hangs all browsers up.
    pub(super) fn finish(&self) {
        self.change_all(|controls| controls.is_hung_up = true);
    }

    fn parties(&self) -> MutexGuard<'_, BTreeMap<Party, watch::Sender<Controls>>> {
        self.parties.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn change(&self, party: Party, change: impl FnOnce(&mut Controls)) {
        if let Some(controls) = self.parties().get(&party) {
            controls.send_modify(change);
        }
    }

    fn change_all(&self, change: impl Fn(&mut Controls)) {
        self.parties().values().for_each(|controls| controls.send_modify(&change));
    }

    fn spawn(&self, party: Party, new_party: Option<NewParty>) {
        let mut parties = self.parties();
        parties.retain(|_, controls| !controls.is_closed());
        if parties.contains_key(&party) {
            return;
        }
        let (sender, controls) = watch::channel(Controls::default());
        parties.insert(party, sender);
        let id = PartyId { conversation: self.conversation.clone(), party: party.0.cast_signed() };
        let task = PartyTask::new(Arc::clone(&self.shared), id, controls, self.requests.clone());
        tokio::spawn(task.run(new_party));
    }
}
