//! The check that every acknowledged message arrives once and in order.

use super::figures::{Delivery, Measure};
use super::message_marker::{Cue, Customer, Marker, Side};
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use tokio::sync::mpsc;
use tokio::time::Instant;

/// Conversations that are remembered after their end.
const CLOSED_MAX: usize = 20_000;
const EXAMPLES_MAX: usize = 3;

/// The marks of the first messages with each fault. A message's text starts with its mark.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Examples {
    /// They never arrived.
    pub missing: Vec<String>,
    /// The store lacks them.
    pub unstored: Vec<String>,
    /// They arrived twice.
    pub repeated: Vec<String>,
    /// A later one arrived before them.
    pub out_of_order: Vec<String>,
}

fn keep_first(examples: &mut Vec<String>, marks: impl IntoIterator<Item = Marker>) {
    let room = EXAMPLES_MAX - examples.len();
    examples.extend(marks.into_iter().take(room).map(|mark| mark.to_string()));
}

/// The time that a message's arrival ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Timing {
    pub(super) measure: Measure,
    pub(super) since: Instant,
}

/// The place of a message in its thread, where the channel shows one.
pub(super) type Place = Option<i64>;

/// A message for which a customer waits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Received {
    Question,
    Answer(Cue),
    /// The case is pending or solved, so the next message starts another conversation.
    Ended,
}

struct Entry {
    mark: Marker,
    timing: Option<Timing>,
    is_acknowledged: bool,
    arrival: Option<Place>,
    /// It was read from the store at the run's end.
    is_stored: bool,
}

struct Conversation {
    /// By side.
    messages: [Vec<Entry>; 2],
    /// `None` once the customer has left.
    ear: Option<mpsc::UnboundedSender<Received>>,
    is_completed: bool,
}

impl Conversation {
    fn acknowledged(&self) -> impl Iterator<Item = &Entry> {
        self.messages.iter().flatten().filter(|entry| entry.is_acknowledged)
    }

    fn outstanding(&self) -> impl Iterator<Item = Marker> {
        self.acknowledged().filter(|entry| entry.arrival.is_none()).map(|entry| entry.mark)
    }

    fn is_over(&self) -> bool {
        self.ear.is_none() && self.is_completed
    }
}

#[derive(Default)]
struct Records {
    /// A conversation leaves when it is over and all its messages have arrived.
    open: BTreeMap<Customer, Conversation>,
    /// The latest of those. A desk may still get one whose completion has failed, and read it again.
    closed: BTreeMap<Customer, Conversation>,
    last_customer: Customer,
    delivery: Delivery,
    examples: Examples,
}

impl Records {
    fn note_repetition(&mut self, mark: Option<Marker>) {
        self.delivery.repeated += 1;
        keep_first(&mut self.examples.repeated, mark);
    }

    fn missing(&self) -> impl Iterator<Item = Marker> {
        self.open.values().flat_map(Conversation::outstanding)
    }

    fn unstored(&self) -> impl Iterator<Item = Marker> {
        let entries = self.closed.values().chain(self.open.values()).flat_map(Conversation::acknowledged);
        entries.filter(|entry| !entry.is_stored).map(|entry| entry.mark)
    }

    fn change(&mut self, customer: Customer, change: impl FnOnce(&mut Conversation)) {
        let Some(conversation) = self.open.get_mut(&customer) else { return };
        change(conversation);
        if conversation.is_over() && conversation.outstanding().next().is_none() {
            self.closed.extend(self.open.remove_entry(&customer));
            if self.closed.len() > CLOSED_MAX {
                self.closed.pop_first();
            }
        }
    }
}

#[derive(Default)]
pub(super) struct Ledger(Mutex<Records>);

impl Ledger {
    fn records(&self) -> MutexGuard<'_, Records> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A new customer, and all that it hears. The channel holds at most a conversation's answers.
    pub(super) fn begin(&self) -> (Customer, mpsc::UnboundedReceiver<Received>) {
        let (ear, heard) = mpsc::unbounded_channel();
        let mut records = self.records();
        records.last_customer += 1;
        let customer = records.last_customer;
        let conversation = Conversation { messages: Default::default(), ear: Some(ear), is_completed: false };
        records.open.insert(customer, conversation);
        (customer, heard)
    }

    /// The mark of a side's next message.
    pub(super) fn write(&self, customer: Customer, side: Side, cue: Cue, timing: Option<Timing>) -> Marker {
        let mut mark = Marker { side, customer, index: 0, cue };
        self.records().change(customer, |conversation| {
            let messages = &mut conversation.messages[side as usize];
            mark.index = messages.len();
            messages.push(Entry { mark, timing, is_acknowledged: false, arrival: None, is_stored: false });
        });
        mark
    }

    pub(super) fn acknowledge(&self, mark: Marker) {
        let mut records = self.records();
        records.delivery.acknowledged += 1;
        records.change(mark.customer, |conversation| {
            conversation.messages[mark.side as usize][mark.index].is_acknowledged = true;
        });
    }

    /// Notes a message at the other side, and gives its timing if it is new there.
    ///
    /// A desk that takes a conversation over reads it from its start, so the same place again is no repetition.
    pub(super) fn arrive(&self, mark: Marker, place: Place) -> Option<Timing> {
        let mut records = self.records();
        let Records { open, closed, delivery, examples, .. } = &mut *records;
        let conversation = open.get_mut(&mark.customer).or_else(|| closed.get_mut(&mark.customer));
        let messages = conversation.map(|one| &mut one.messages[mark.side as usize]);
        let Some(messages) = messages.filter(|messages| mark.index < messages.len()) else {
            records.note_repetition(Some(mark));
            return None;
        };
        if let Some(former) = messages[mark.index].arrival {
            if place.is_none() || place != former {
                records.note_repetition(Some(mark));
            }
            return None;
        }
        let is_overtaken = messages[mark.index..].iter().any(|later| later.arrival.is_some());
        if is_overtaken {
            delivery.out_of_order += 1;
            keep_first(&mut examples.out_of_order, [mark]);
        }
        messages[mark.index].arrival = Some(place);
        let timing = messages[mark.index].timing;
        records.change(mark.customer, |conversation| {
            if let (Side::Agent, Some(ear)) = (mark.side, &conversation.ear) {
                let _ = ear.send(Received::Answer(mark.cue));
            }
        });
        timing
    }

    /// Counts a message that one connection has brought twice.
    pub(super) fn note_repetition(&self, text: &str) {
        self.records().note_repetition(Marker::find(text));
    }

    pub(super) fn note_stored(&self, mark: Marker) {
        let mut records = self.records();
        let Records { open, closed, .. } = &mut *records;
        let conversation = open.get_mut(&mark.customer).or_else(|| closed.get_mut(&mark.customer));
        if let Some(entry) = conversation.and_then(|one| one.messages[mark.side as usize].get_mut(mark.index))
        {
            entry.is_stored = true;
        }
    }

    /// The count of acknowledged messages that were not found in the store, in the conversations that it remembers.
    pub(super) fn unstored_count(&self) -> usize {
        self.records().unstored().count()
    }

    pub(super) fn note_question(&self, customer: Customer) {
        self.tell(customer, Received::Question);
    }

    pub(super) fn tell(&self, customer: Customer, news: Received) {
        if let Some(ear) = self.records().open.get(&customer).and_then(|one| one.ear.as_ref()) {
            let _ = ear.send(news);
        }
    }

    /// The customer writes and hears nothing more.
    pub(super) fn leave(&self, customer: Customer) {
        self.records().change(customer, |conversation| {
            conversation.ear = None;
            // No agent will see a conversation of which nothing was taken.
            let is_empty = conversation.acknowledged().next().is_none();
            conversation.is_completed |= is_empty;
        });
    }

    pub(super) fn has_left(&self, customer: Customer) -> bool {
        self.records().open.get(&customer).is_none_or(|conversation| conversation.ear.is_none())
    }

    /// Its agent has wrapped it up.
    pub(super) fn complete(&self, customer: Customer) {
        self.records().change(customer, |conversation| conversation.is_completed = true);
    }

    /// The count of conversations that are not over, or lack a message.
    pub(super) fn open_count(&self) -> usize {
        self.records().open.len()
    }

    /// Messages that have not arrived so far count as missing.
    pub(super) fn delivery(&self) -> Delivery {
        let records = self.records();
        Delivery { missing: records.missing().count() as u64, ..records.delivery }
    }

    pub(super) fn examples(&self) -> Examples {
        let records = self.records();
        let mut examples = records.examples.clone();
        keep_first(&mut examples.missing, records.missing());
        keep_first(&mut examples.unstored, records.unstored());
        examples
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Three messages are acknowledged. Arrivals are given as index and place.
    fn after(arrivals: &[(usize, Place)]) -> [u64; 3] {
        let ledger = Ledger::default();
        let (customer, _heard) = ledger.begin();
        let marks = [(); 3].map(|()| ledger.write(customer, Side::Customer, Cue::More, None));
        marks.iter().for_each(|mark| ledger.acknowledge(*mark));
        for (index, place) in arrivals {
            ledger.arrive(marks[*index], *place);
        }
        let Delivery { missing, repeated, out_of_order, .. } = ledger.delivery();
        [missing, repeated, out_of_order]
    }

    #[test]
    fn each_fault_of_delivery_is_counted() {
        let whole = [(0, Some(1)), (1, Some(2)), (2, Some(4))];
        for (name, arrivals, faults) in [
            ("whole", &whole[..], [0, 0, 0]),
            ("read again by another desk", &[whole, whole].concat(), [0, 0, 0]),
            ("lost", &[whole[0], whole[2]], [1, 0, 0]),
            ("stored twice", &[whole[0], whole[1], (1, Some(3)), whole[2]], [0, 1, 0]),
            ("sent twice", &[(0, None), (1, None), (1, None), (2, None)], [0, 1, 0]),
            ("overtaken", &[(1, Some(1)), (0, Some(2)), whole[2]], [0, 0, 1]),
        ] {
            assert_eq!(after(arrivals), faults, "{name}");
        }
    }

    #[test]
    fn the_first_messages_with_each_fault_are_named() {
        let ledger = Ledger::default();
        let (customer, _heard) = ledger.begin();
        let marks = [(); 7].map(|()| ledger.write(customer, Side::Agent, Cue::More, None));
        marks.iter().for_each(|mark| ledger.acknowledge(*mark));
        marks[1..].iter().for_each(|mark| ledger.note_stored(*mark));
        for index in [0, 2, 2, 1] {
            ledger.arrive(marks[index], None);
        }
        let named = |indexes: &[u8]| indexes.iter().map(|index| format!("[agent 1 {index} more]")).collect();
        let expected = Examples {
            missing: named(&[3, 4, 5]),
            unstored: named(&[0]),
            repeated: named(&[2]),
            out_of_order: named(&[1]),
        };
        assert_eq!(ledger.examples(), expected);
    }

    #[test]
    fn a_conversation_stays_until_its_last_message_has_arrived() {
        let ledger = Ledger::default();
        let (customer, _heard) = ledger.begin();
        let answer = ledger.write(customer, Side::Agent, Cue::Bye, None);
        ledger.acknowledge(answer);
        ledger.complete(customer);
        ledger.leave(customer);
        assert_eq!((ledger.open_count(), ledger.delivery().missing), (1, 1));
        ledger.arrive(answer, None);
        assert_eq!((ledger.open_count(), ledger.delivery().missing), (0, 0));
        ledger.arrive(answer, None);
        assert_eq!(ledger.delivery().repeated, 1);
    }

    #[test]
    fn a_conversation_may_be_read_again_after_its_end() {
        let ledger = Ledger::default();
        let (customer, _heard) = ledger.begin();
        let mark = ledger.write(customer, Side::Customer, Cue::Bye, None);
        ledger.acknowledge(mark);
        ledger.complete(customer);
        ledger.leave(customer);
        for (place, repeated) in [(1, 0), (1, 0), (2, 1)] {
            ledger.arrive(mark, Some(place));
            assert_eq!((ledger.open_count(), ledger.delivery().repeated), (0, repeated));
        }
    }

    #[test]
    fn a_message_that_has_arrived_must_still_be_in_the_store() {
        let ledger = Ledger::default();
        let (customer, _heard) = ledger.begin();
        let [kept, lost, _refused] =
            [(); 3].map(|()| ledger.write(customer, Side::Customer, Cue::More, None));
        for (place, mark) in (1..).zip([kept, lost]) {
            ledger.acknowledge(mark);
            ledger.arrive(mark, Some(place));
        }
        ledger.complete(customer);
        ledger.leave(customer);
        ledger.note_stored(kept);
        assert_eq!((ledger.open_count(), ledger.delivery().missing, ledger.unstored_count()), (0, 0, 1));
    }

    #[test]
    fn a_message_without_an_acknowledgement_need_not_arrive() {
        let ledger = Ledger::default();
        let (customer, _heard) = ledger.begin();
        ledger.write(customer, Side::Customer, Cue::Over, None);
        ledger.leave(customer);
        assert_eq!((ledger.open_count(), ledger.delivery()), (0, Delivery::default()));
    }
}
