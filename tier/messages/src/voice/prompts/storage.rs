//! Writes prompts and their audio, within each account's share.

use super::prompt::{Prompt, Reference, SAMPLES_PER_SECOND};
use crate::accounts::domains;
use crate::{Db, Error, Result, Tx, Write, new_id};

/// The length of the longest prompt.
pub const PROMPT_MINUTES_MAX: i64 = 5;
/// The length of all prompts of an account together, which is 288 MB.
pub const ACCOUNT_MINUTES_MAX: i64 = 600;
const SAMPLES_PER_MINUTE: i64 = 60 * SAMPLES_PER_SECOND;

/// Orders the changes of an account's prompts and of their uses.
pub(super) async fn lock(tx: &Tx, domain: &str) -> Result {
    let account = domains::get(tx, domain).await?.account;
    tx.exclusively(&format!("prompts of {account}")).await
}

/// The samples that an account has stored.
pub async fn samples_of_account(db: &Db, account: &str) -> Result<i64> {
    let sql = "SELECT CAST(COALESCE(SUM(p.samples), 0) AS BIGINT) FROM prompt p \
        JOIN domain d ON d.id = p.domain WHERE d.account = $1";
    Ok(db.one(sql, args![account]).await?.unwrap_or_default())
}

/// The id of a prompt's clip, and its µ-law samples.
pub async fn audio(db: &Db, domain: &str, id: &str) -> Result<Option<(String, Vec<u8>)>> {
    let sql = "SELECT p.clip, a.content FROM prompt p JOIN prompt_audio a ON a.prompt = p.id \
        WHERE p.domain = $1 AND p.id = $2";
    db.one(sql, args![domain, id]).await
}

/// Adds or replaces a prompt. Without `content`, it keeps its audio. The caller holds the lock.
pub(super) async fn write(tx: &Tx, mut prompt: Prompt, content: Option<Vec<u8>>) -> Result<Prompt> {
    if prompt.id.is_empty() {
        prompt.id = new_id();
    }
    tx.run("DELETE FROM prompt WHERE id = $1", args![prompt.id]).await?;
    if let Some(content) = content {
        prompt.samples = content.len() as i64;
        prompt.clip = new_id();
        require_room(tx, &prompt).await?;
        let row = values![prompt = prompt.id].with_blob("content", content);
        Write::insert("prompt_audio", row).on_conflict_update("prompt", &["content"]).run(tx).await?;
    }
    prompt.name_key = Reference::Name(prompt.name.clone()).key();
    prompt.text_key = Reference::Text(prompt.text.clone()).key();
    prompt.changed_at = tx.now();
    Write::insert_record(&prompt).run(tx).await?;
    Ok(prompt)
}

pub(super) async fn remove(tx: &Tx, id: &str) -> Result {
    tx.run("DELETE FROM prompt_audio WHERE prompt = $1", args![id]).await?;
    tx.run("DELETE FROM prompt WHERE id = $1", args![id]).await
}

/// Refuses a prompt with too many samples.
pub fn check_length(samples: i64) -> Result {
    if samples > PROMPT_MINUTES_MAX * SAMPLES_PER_MINUTE {
        let minutes = PROMPT_MINUTES_MAX;
        return Err(Error::invalid(wording!(
            "prompt_too_long",
            "a prompt can last {minutes} minutes at most: shorten the audio",
            minutes
        )));
    }
    Ok(())
}

async fn require_room(tx: &Tx, prompt: &Prompt) -> Result {
    check_length(prompt.samples)?;
    let account = domains::get(tx, &prompt.domain).await?.account;
    if samples_of_account(tx, &account).await? + prompt.samples > ACCOUNT_MINUTES_MAX * SAMPLES_PER_MINUTE {
        let minutes = ACCOUNT_MINUTES_MAX;
        return Err(Error::conflict(wording!(
            "prompts_full",
            "the prompts of an account can last {minutes} minutes in total: delete some that are not used",
            minutes
        )));
    }
    Ok(())
}

/// Refuses a form that was opened before the last change of its settings.
pub(super) fn require_revision(stored: &str, edited: &str) -> Result {
    if stored != edited {
        return Err(Error::conflict(wording!(
            "audio_settings_changed",
            "someone else has changed these settings: reload the page, and make your change again"
        )));
    }
    Ok(())
}
