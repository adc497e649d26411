//! Counts the messages that enter and leave the set-aside list.

use super::Reason;
use crate::Tx;
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::LazyLock;

words! {
    /// What happened to an entry.
    pub enum Action {
        Added = "added",
        Released = "released",
        /// It was deleted by staff or by an erasure, or its e-mail arrived after all.
        Deleted = "deleted",
        Expired = "expired",
        /// It was deleted early, because its account was over the limit.
        Evicted = "evicted",
    }
}

static MESSAGES: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Messages that were set aside or left that list, by reason and action.";
    meter.u64_counter("centralita.set_aside").with_description(about).build()
});

fn add(reason: Reason, action: Action, messages: u64) {
    MESSAGES.add(messages, &[KeyValue::new("reason", reason.word()), KeyValue::new("action", action.word())]);
}

pub(super) fn count(tx: &mut Tx, reason: Reason, action: Action) {
    tx.after_commit(move || add(reason, action, 1));
}

/// Creates each series at zero, because a rate misses the first increase of a new series.
pub(crate) fn start_counting() {
    for reason in Reason::ALL {
        for action in [Action::Added, Action::Released, Action::Deleted, Action::Expired, Action::Evicted] {
            add(reason, action, 0);
        }
    }
}
