//! Delivers each party's events to the task of its call.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use tokio::sync::mpsc::UnboundedSender;
use voice::{Event, Party};

enum Route {
    /// Events that came before the call had learned of the party that it rang.
    Early(Vec<Event>),
    /// Unbounded, because a call keeps reading its events while it waits for anything else.
    Call(UnboundedSender<Event>),
}

/// The parties of a dialer. Each leaves with its last event.
#[derive(Default)]
pub(super) struct PartyEvents(Mutex<HashMap<Party, Route>>);

impl PartyEvents {
    fn routes(&self) -> MutexGuard<'_, HashMap<Party, Route>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sends a party's events to a call, from the first on.
    pub(super) fn follow(&self, party: Party, call: &UnboundedSender<Event>) {
        let mut routes = self.routes();
        if let Some(Route::Early(events)) = routes.insert(party, Route::Call(call.clone())) {
            events.into_iter().for_each(|event| pass(&mut routes, party, event));
        }
    }

    pub(super) fn deliver(&self, party: Party, event: Event) {
        pass(&mut self.routes(), party, event);
    }
}

fn pass(routes: &mut HashMap<Party, Route>, party: Party, event: Event) {
    match routes.entry(party).or_insert(Route::Early(Vec::new())) {
        Route::Early(events) => events.push(event),
        Route::Call(call) => {
            let is_last = matches!(event, Event::Ended { .. });
            // A call that has ended needs none.
            let _ = call.send(event);
            if is_last {
                routes.remove(&party);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_call_gets_all_events_whenever_it_follows_and_nothing_stays() {
        let party = Party(1);
        let events = [Event::Ringing(party), Event::Ended { party, end: voice::End::Busy }];
        for early in 0..=events.len() {
            let parties = PartyEvents::default();
            let (call, mut received) = tokio::sync::mpsc::unbounded_channel();
            events[..early].iter().for_each(|event| parties.deliver(party, event.clone()));
            parties.follow(party, &call);
            events[early..].iter().for_each(|event| parties.deliver(party, event.clone()));
            assert_eq!(std::iter::from_fn(|| received.try_recv().ok()).collect::<Vec<_>>(), events);
            assert!(parties.routes().is_empty());
        }
    }
}
