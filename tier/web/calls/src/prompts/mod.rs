//! Prompts as calls play them. Texts become audio when they are saved, so a call never waits for a speech server.

mod clip_cache;
mod metrics;
mod preparation;
mod speech;

pub use messages::voice::prompts::{Reference, Sentence};
pub use preparation::{missing, prepare};
pub use speech::Speech;

use audio::{Clip, ClipId};
use messages::accounts::domains;
use messages::voice::prompts;
use web_base::{Problem, Result, Tier};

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
        tier.state::<Prompts>().metrics.count_missing();
        return Ok(None);
    };
    let account = domains::get(&tier.store, domain).await?.account;
    let slot = tier.state::<Prompts>().clips.slot(&account, &prompt.clip, prompt.samples as usize);
    let clip = slot.get_or_try_init(|| read(tier, domain, &prompt.id)).await?;
    Ok(Some(clip.clone()))
}

/// Reads a prompt's audio from the store.
pub async fn read(tier: &Tier, domain: &str, id: &str) -> Result<Clip> {
    let stored = prompts::audio(&tier.store, domain, id).await?;
    let (clip, content) = stored.ok_or_else(|| Problem::unknown("prompt"))?;
    Ok(Clip::new(ClipId(clip), content))
}
