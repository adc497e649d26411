//! A dialer without a PBX, for the example company and for tests. No phone rings.
//!
//! Every phone answers after a moment, except those whose number ends in one of these SIP statuses.
//!
//! | ending | the phone |
//! | --- | --- |
//! | 404 | does not exist |
//! | 408 | rings until it is [picked up](Pbx::pick_up) |
//! | 486 | is busy |

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::mpsc;

use crate::{
    Arrival, Caller, Dialer, End, Event, Events, Header, Number, Party, Prefixes, Reason, Refusal, Ring,
    SavedDialog,
};

/// Time for a phone to answer, or to be found busy.
const MOMENT: Duration = Duration::from_millis(1_500);
/// The events of one party: its start, its answer and its end.
const EVENTS_OF_PARTY: usize = 3;

static PBXS: Mutex<BTreeMap<String, Weak<Pbx>>> = Mutex::new(BTreeMap::new());

/// Opens a dialer, which [`pbx`] finds by its name.
pub fn open(name: &str, prefixes: Prefixes) -> (Arc<dyn Dialer>, Events) {
    let (sender, events) = mpsc::channel(crate::PARTIES_MAX * EVENTS_OF_PARTY);
    let state = State { phones: BTreeMap::new(), last_party: 0, events: Some(sender) };
    state.notify(Event::Registered);
    let pbx = Arc::new_cyclic(|own| Pbx {
        own: own.clone(),
        prefixes: Mutex::new(prefixes),
        state: Mutex::new(state),
    });
    let mut pbxs = locked(&PBXS);
    pbxs.retain(|_, pbx| pbx.strong_count() > 0);
    pbxs.insert(name.to_owned(), Arc::downgrade(&pbx));
    (pbx, events)
}

/// The phones' side of the dialer with this name, while this process has it open.
pub fn pbx(name: &str) -> Option<Arc<Pbx>> {
    locked(&PBXS).get(name)?.upgrade()
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A simulated PBX with its phones.
#[derive(Debug)]
pub struct Pbx {
    own: Weak<Self>,
    prefixes: Mutex<Prefixes>,
    state: Mutex<State>,
}

/// A phone that is in a call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Phone {
    /// Its end of the call.
    pub party: Party,
    /// `None` for a caller who withholds it.
    pub number: Option<Number>,
    /// The stage of its call.
    pub stage: Stage,
}

/// The stage of a phone's call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// It calls us, and hears ringing.
    Calling,
    /// We ring it.
    Ringing,
    /// It is connected, and hears nothing.
    Parked,
    /// It hears this party.
    Joined(Party),
}

impl Pbx {
    /// Lets a caller arrive.
    pub fn call(
        &self,
        caller: Caller,
        dialled: Option<Number>,
        headers: Vec<Header>,
    ) -> Result<Party, Refusal> {
        let mut state = locked(&self.state);
        let party = state.add(caller.number.clone(), Stage::Calling)?;
        state.notify(Event::Arrived(Arrival { party, call_id: None, caller, dialled, headers }));
        Ok(party)
    }

    /// Answers a phone, if it still rings.
    pub fn pick_up(&self, party: Party) {
        let mut state = locked(&self.state);
        if state.stage(party) == Ok(Stage::Ringing) {
            state.set(party, Stage::Parked);
            state.notify(Event::Answered(party));
        }
    }

    /// Hangs a phone up. One that rings declines the call.
    pub fn put_down(&self, party: Party) {
        let mut state = locked(&self.state);
        let unanswered =
            if state.stage(party) == Ok(Stage::Ringing) { End::Declined } else { End::Cancelled };
        state.end(party, unanswered);
    }

    /// The phones that are in a call, oldest first.
    pub fn phones(&self) -> Vec<Phone> {
        locked(&self.state).phones.values().cloned().collect()
    }

    async fn react(self: Arc<Self>, party: Party, number: Number) {
        tokio::time::sleep(MOMENT).await;
        let ends_in = |status| number.as_str().ends_with(status);
        if ends_in("404") {
            locked(&self.state).end(party, End::WrongNumber);
        } else if ends_in("486") {
            locked(&self.state).end(party, End::Busy);
        } else if !ends_in("408") {
            self.pick_up(party);
        }
    }
}

#[async_trait]
impl Dialer for Pbx {
    async fn ring(&self, Ring { to, .. }: Ring) -> Result<Party, Refusal> {
        if !locked(&self.prefixes).allows(&to) {
            return Err(Refusal::Forbidden);
        }
        let own = self.own.upgrade().ok_or(Refusal::Gone)?;
        let mut state = locked(&self.state);
        let party = state.add(Some(to.clone()), Stage::Ringing)?;
        state.notify(Event::Ringing(party));
        tokio::spawn(own.react(party, to));
        Ok(party)
    }

    /// Simulated phones have no audio.
    async fn ring_with_media(&self, ring: Ring, _: audio::LocalEndpoint) -> Result<Party, Refusal> {
        self.ring(ring).await
    }

    async fn connect_media(&self, party: Party, _: audio::LocalEndpoint) -> Result<(), Refusal> {
        let mut state = locked(&self.state);
        if state.stage(party)? == Stage::Calling {
            state.set(party, Stage::Parked);
        }
        Ok(())
    }

    async fn adopt(&self, _: SavedDialog) -> Result<crate::Adopted, Refusal> {
        Err(Refusal::Gone)
    }

    async fn join(&self, one: Party, other: Party) -> Result<(), Refusal> {
        let mut state = locked(&self.state);
        if [state.stage(one)?, state.stage(other)?].contains(&Stage::Ringing) {
            return Err(Refusal::Unanswered);
        }
        state.part(one);
        state.part(other);
        state.set(one, Stage::Joined(other));
        state.set(other, Stage::Joined(one));
        Ok(())
    }

    async fn park(&self, party: Party) -> Result<(), Refusal> {
        let mut state = locked(&self.state);
        state.stage(party)?;
        state.part(party);
        Ok(())
    }

    async fn hang_up(&self, party: Party, _: Reason) {
        locked(&self.state).end(party, End::Cancelled);
    }

    /// Simulated phones end with their process.
    async fn save(&self, _: Party) -> Option<SavedDialog> {
        None
    }

    async fn hang_up_saved(&self, _: SavedDialog) {}

    fn allow(&self, prefixes: Prefixes) {
        *locked(&self.prefixes) = prefixes;
    }

    fn parties(&self) -> usize {
        locked(&self.state).phones.len()
    }

    async fn stop(&self) {
        for phone in self.phones().into_iter().filter(|phone| !matches!(phone.stage, Stage::Joined(_))) {
            locked(&self.state).end(phone.party, End::Cancelled);
        }
        locked(&self.state).events = None;
    }
}

#[derive(Debug)]
struct State {
    phones: BTreeMap<Party, Phone>,
    last_party: u64,
    /// `None` once it has stopped.
    events: Option<mpsc::Sender<Event>>,
}

impl State {
    /// A party is taken only while all events of all parties have room.
    fn add(&mut self, number: Option<Number>, stage: Stage) -> Result<Party, Refusal> {
        let room = self.events.as_ref().ok_or(Refusal::Gone)?.capacity();
        if room < (self.phones.len() + 1) * EVENTS_OF_PARTY {
            return Err(Refusal::Full);
        }
        self.last_party += 1;
        let party = Party(self.last_party);
        self.phones.insert(party, Phone { party, number, stage });
        Ok(party)
    }

    fn notify(&self, event: Event) {
        if let Some(events) = &self.events {
            // It fails only when nobody reads any more.
            let _ = events.try_send(event);
        }
    }

    fn stage(&self, party: Party) -> Result<Stage, Refusal> {
        self.phones.get(&party).map(|phone| phone.stage).ok_or(Refusal::Gone)
    }

    fn set(&mut self, party: Party, stage: Stage) {
        self.phones.entry(party).and_modify(|phone| phone.stage = stage);
    }

    /// Parks a party and its partner, if it has one.
    fn part(&mut self, party: Party) {
        if let Ok(Stage::Joined(partner)) = self.stage(party) {
            self.set(party, Stage::Parked);
            self.set(partner, Stage::Parked);
        }
    }

    /// `unanswered` is its end if it was never connected.
    fn end(&mut self, party: Party, unanswered: End) {
        self.part(party);
        if let Some(phone) = self.phones.remove(&party) {
            let end = if phone.stage == Stage::Parked { End::HungUp } else { unanswered };
            self.notify(Event::Ended { party, end });
        }
    }
}
