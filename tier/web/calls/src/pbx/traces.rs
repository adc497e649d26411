//! Stores the SIP traces of the calls that have ended. It does so in batches, so that no call waits or pays for its own.

use futures::FutureExt;
use jiff::Timestamp;
use messages::voice::sip_traces::{self, KEPT_MAX, SipTrace, TracedCall};
use std::collections::HashMap;
use std::fmt::Write;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use voice::sip::{RawTrace, TraceSink, TracedMessage, Way};
use web_base::tasks::periodic_tasks::{clean_up, repeat};
use web_base::{Result, Tier};

const SAVE_EVERY: Duration = Duration::from_secs(5);

/// The traces that wait for the next batch, by touchpoint.
#[derive(Default)]
struct Unsaved {
    traces: Mutex<HashMap<String, Vec<RawTrace>>>,
    saving: tokio::sync::Mutex<()>,
}

impl Unsaved {
    fn traces(&self) -> MutexGuard<'_, HashMap<String, Vec<RawTrace>>> {
        self.traces.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub(crate) fn start(tier: &Arc<Tier>) {
    repeat(tier, "SIP traces", SAVE_EVERY, |tier| async move { save(&tier).await });
    clean_up(tier, "old SIP traces", |store| sip_traces::expire(store).boxed());
}

/// It drops the traces for which a batch has no room.
pub(super) fn sink(tier: &Arc<Tier>, touchpoint: &str) -> TraceSink {
    let (tier, touchpoint) = (Arc::clone(tier), touchpoint.to_owned());
    Arc::new(move |trace| {
        let mut traces = tier.state::<Unsaved>().traces();
        let own = traces.entry(touchpoint.clone()).or_default();
        if own.len() < KEPT_MAX {
            own.push(trace);
        }
    })
}

/// It first waits for a batch that is under way, so a read that follows has every trace of this instance.
pub async fn save(tier: &Tier) -> Result {
    let unsaved = tier.state::<Unsaved>();
    let _saving = unsaved.saving.lock().await;
    let lines = std::mem::take(&mut *unsaved.traces());
    for (touchpoint, traces) in lines {
        let mut batch = Vec::new();
        for trace in traces {
            batch.extend(stored(&touchpoint, trace));
            tokio::task::yield_now().await;
        }
        sip_traces::save(&tier.store, batch).await?;
    }
    Ok(())
}

fn stored(touchpoint: &str, trace: RawTrace) -> Option<SipTrace> {
    let trace = trace.masked();
    let first = trace.messages.first()?;
    let call = TracedCall {
        call_id: trace.call_id,
        began_at: Timestamp::try_from(first.at).ok()?.as_millisecond(),
        is_incoming: first.way == Way::Received,
        status: trace.status.map(i64::from),
    };
    let mut content = String::new();
    for TracedMessage { at, way, peer, left_out_before, text } in &trace.messages {
        if *left_out_before > 0 {
            writeln!(content, "--- {left_out_before} messages are left out here\n").ok()?;
        }
        let way = if *way == Way::Sent { "sent to" } else { "received from" };
        writeln!(content, "--- {:.3} {way} {peer}\n{text}\n", Timestamp::try_from(*at).ok()?).ok()?;
    }
    Some(SipTrace { touchpoint: touchpoint.to_owned(), call, content })
}
