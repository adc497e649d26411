//! The audio that a speech server has made for the texts of flows and queues. It is not listed in the library.

use super::prompt::{Prompt, Sentence, Source};
use super::speech::SpeechServer;
use super::uses::CURRENT_USES;
use super::{lookup, storage};
use crate::{DAY_MS, Db, Result, Tx};

/// The most that are removed in one transaction.
const REMOVED_MAX: i64 = 500;

/// Whether a sentence has audio. With a server, audio that was made in another voice does not count.
pub async fn is_ready(
    db: &Db,
    domain: &str,
    sentence: &Sentence,
    server: Option<&SpeechServer>,
) -> Result<bool> {
    let voice = server.map(|server| server.voice_id(&sentence.language));
    let is_current = |prompt: &Prompt| {
        voice.as_ref().is_none_or(|voice| prompt.voice == *voice && prompt.language == sentence.language)
    };
    let candidates = lookup::candidates(db, domain, &sentence.reference()).await?;
    Ok(candidates.iter().any(|prompt| prompt.is_in_library() || is_current(prompt)))
}

/// Stores the µ-law samples that a server has made, in place of earlier ones.
pub async fn save(
    tx: &Tx,
    domain: &str,
    sentence: &Sentence,
    server: &SpeechServer,
    content: Vec<u8>,
) -> Result {
    storage::lock(tx, domain).await?;
    let sql = "SELECT id FROM prompt WHERE domain = $1 AND text_key = $2 AND language = $3 AND name = ''";
    let earlier: Option<String> =
        tx.one(sql, args![domain, sentence.reference().key(), sentence.language]).await?;
    let prompt = Prompt {
        id: earlier.unwrap_or_default(),
        domain: domain.to_owned(),
        language: sentence.language.clone(),
        text: sentence.text.clone(),
        source: Source::Text,
        voice: server.voice_id(&sentence.language),
        ..Prompt::default()
    };
    storage::write(tx, prompt, Some(content)).await.map(drop)
}

/// Removes the audio that nothing has used for a day, except that of the sentences which are about to be used.
pub async fn remove_unused(tx: &Tx, domain: &str, needed: &[Sentence]) -> Result {
    storage::lock(tx, domain).await?;
    let needed: Vec<String> = needed.iter().map(|sentence| sentence.reference().key()).collect();
    let sql = format!(
        "SELECT p.id, p.text_key FROM prompt p WHERE p.domain = $1 AND p.name = '' AND p.changed_at < $2 \
        AND NOT EXISTS (SELECT 1 FROM {CURRENT_USES} AND u.prompt_key = p.text_key) LIMIT {REMOVED_MAX}"
    );
    for (id, text_key) in tx.all::<(String, String)>(&sql, args![domain, tx.now() - DAY_MS]).await? {
        if !needed.contains(&text_key) {
            storage::remove(tx, &id).await?;
        }
    }
    Ok(())
}
