//! Makes the audio for the texts of a flow or a queue before they are saved.

use futures::{StreamExt, stream};
use messages::voice::prompts::{Sentence, made, speech};
use messages::{Error, wording};
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};
use web_base::servers::speech::SpeechClient;
use web_base::{Result, Tier};

const AT_ONCE: usize = 4;
/// This leaves time to respond within the limit of a page's request.
const TIME_MAX: Duration = Duration::from_secs(100);

/// The sentences that have no audio yet, each once and in their order.
pub async fn missing(tier: &Tier, domain: &str, sentences: &[Sentence]) -> Result<Vec<Sentence>> {
    let server = speech::stored(&tier.store, domain).await?.settings.0.synthesis;
    let mut seen = BTreeSet::new();
    let mut missing = Vec::new();
    for sentence in sentences {
        let has_words = sentence.text.contains(char::is_alphanumeric);
        if has_words
            && seen.insert(sentence)
            && !made::is_ready(&tier.store, domain, sentence, server.as_ref()).await?
        {
            missing.push(sentence.clone());
        }
    }
    Ok(missing)
}

/// Makes the missing audio. Each sentence is stored by itself, so another attempt continues after a failure.
pub async fn prepare(tier: &Tier, domain: &str, sentences: &[Sentence]) -> Result {
    let deadline = Instant::now() + TIME_MAX;
    let missing = missing(tier, domain, sentences).await?;
    let Some(first) = missing.first() else { return Ok(()) };
    let client = SpeechClient::for_speaking(tier, domain, &first.text).await?;
    let tx = tier.store.begin().await?;
    made::remove_unused(&tx, domain, sentences).await?;
    tx.commit().await?;

    let total = missing.len();
    let requests = stream::iter(missing).map(|sentence| make(tier, domain, &client, sentence));
    let mut results = requests.buffer_unordered(AT_ONCE);
    for done in 0..total {
        let unfinished = |_| {
            Error::conflict(wording!(
                "speech_unfinished",
                "the speech server has made {done} of {total} sentences so far: try again to continue",
                done,
                total
            ))
        };
        timeout_at(deadline, results.next()).await.map_err(unfinished)?.transpose()?;
    }
    Ok(())
}

async fn make(tier: &Tier, domain: &str, client: &SpeechClient<'_>, sentence: Sentence) -> Result {
    let content = client.speak(domain, &sentence).await?;
    let tx = tier.store.begin().await?;
    made::save(&tx, domain, &sentence, &client.server, content).await?;
    Ok(tx.commit().await?)
}
