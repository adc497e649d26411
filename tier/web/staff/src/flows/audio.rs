//! Makes the audio of a flow's texts before callers can reach them.
//!
//! Without a speech server nothing is made, and the flow's review lists the steps that are silent.

use flows::Flow;
use messages::self_service::flows::{self as stored, Names};
use messages::touchpoints::touchpoint_configs::{self, Change};
use messages::voice::spoken;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::Result;
use web_calls::prompts;

/// Prepares a version, or for the number 0 the draft, if it is spoken and passes its review.
pub(super) async fn prepare_version(caller: &Caller, names: &Names, id: &str, number: i64) -> Result {
    let (store, domain) = (caller.store(), &caller.domain.id);
    if !spoken::has_speech_server(store, domain).await? {
        return Ok(());
    }
    prepare(caller, stored::to_be_spoken(store, domain, names, id, number).await?).await
}

/// Prepares the flow that a line is about to speak for the first time. False if the change is of another kind.
pub(crate) async fn prepare_line(caller: &Caller, change: &Change) -> Result<bool> {
    let (store, domain, flow) = (caller.store(), &caller.domain.id, &change.settings.flow);
    let carries_audio = change.settings.own().is_ok_and(|own: channels::voice::Settings| own.carries_audio);
    if flow.is_empty() || !carries_audio {
        return Ok(false);
    }
    let former = touchpoint_configs::get(store, &change.touchpoint).await?;
    if former.is_some_and(|former| stored::carries_audio(&former) && former.settings.flow == *flow) {
        return Ok(false);
    }
    if spoken::has_speech_server(store, domain).await? {
        let published = stored::published_with_sub_flows(store, domain, vec![flow.clone()]).await?;
        prepare(caller, published.into_iter().map(|(_, flow)| flow).collect()).await?;
    }
    Ok(true)
}

async fn prepare(caller: &Caller, flows: Vec<Flow>) -> Result {
    let sentences: BTreeSet<_> = flows.iter().flat_map(spoken::sentences).collect();
    if sentences.is_empty() {
        return Ok(());
    }
    prompts::prepare(&caller.tier, &caller.domain.id, &Vec::from_iter(sentences)).await
}
