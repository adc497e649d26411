//! Prompts as calls play them. Texts become audio when they are saved, so a call never waits for a speech server.

mod clip_cache;
pub(crate) mod conversion;
mod metrics;
mod preparation;
mod speech;
mod speech_client;

pub(crate) use messages::voice::prompts::{Reference, Sentence};
pub(crate) use preparation::{missing, prepare};
pub(crate) use speech::Speech;
pub(crate) use speech_client::SpeechClient;

use crate::{Problem, Result, Tier};
use audio::{Clip, ClipId};
use messages::accounts::domains;
use messages::voice::prompts;

/// What the calls of an instance share.
#[derive(Default)]
pub(crate) struct Prompts {
    clips: clip_cache::ClipCache,
    metrics: metrics::Metrics,
}

/// The audio of a name or a text, in the closest language that it has.
pub(crate) async fn load(
    tier: &Tier,
    domain: &str,
    reference: &Reference,
    language: &str,
) -> Result<Option<Clip>> {
    let Some(prompt) = prompts::find(&tier.store, domain, reference, language).await? else {
        tier.prompts.metrics.count_missing();
        return Ok(None);
    };
    let account = domains::get(&tier.store, domain).await?.account;
    let slot = tier.prompts.clips.slot(&account, &prompt.clip, prompt.samples as usize);
    let clip = slot.get_or_try_init(|| read(tier, domain, &prompt.id)).await?;
    Ok(Some(clip.clone()))
}

/// Reads a prompt's audio from the store.
pub(crate) async fn read(tier: &Tier, domain: &str, id: &str) -> Result<Clip> {
    let stored = prompts::audio(&tier.store, domain, id).await?;
    let (clip, content) = stored.ok_or_else(|| Problem::unknown("prompt"))?;
    Ok(Clip::new(ClipId(clip), content))
}
