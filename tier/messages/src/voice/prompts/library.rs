//! The prompts that administrators name and manage. A name can have one prompt for each language.

use super::prompt::{Prompt, Reference, Source, checked_language};
use super::{lookup, storage, uses};
use crate::base::limits;
use crate::{Db, Error, Result, Tx};

const PROMPTS_MAX: usize = 2_000;
const NAME_MAX: usize = 100;
/// OpenAI's limit for one request.
pub const TEXT_MAX: usize = 4_096;

/// A prompt as it stands in a form.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct Change {
    /// It is empty for a new prompt.
    pub id: String,
    pub name: String,
    pub language: String,
    /// The spoken words, which are optional.
    pub text: String,
}

impl Change {
    /// The change with tidy texts.
    pub fn checked(self) -> Result<Self> {
        limits::length("name", self.name.trim(), NAME_MAX)?;
        limits::length("text", &self.text, TEXT_MAX)?;
        Ok(Self {
            id: self.id,
            name: limits::required("name", &self.name)?,
            language: checked_language(&self.language)?,
            text: self.text.trim().to_owned(),
        })
    }
}

/// A workspace's library, in the order in which it was added.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Prompt>> {
    let sql =
        format!("SELECT {} FROM prompt p WHERE domain = $1 AND name <> '' ORDER BY id", Prompt::columns("p"));
    db.all(&sql, args![domain]).await
}

async fn get(db: &Db, domain: &str, id: &str) -> Result<Prompt> {
    let sql =
        format!("SELECT {} FROM prompt p WHERE domain = $1 AND id = $2 AND name <> ''", Prompt::columns("p"));
    db.one(&sql, args![domain, id]).await?.ok_or(Error::Unknown("prompt"))
}

/// Adds or changes a prompt. `audio` has the new µ-law samples, which a new prompt needs.
pub async fn save(tx: &Tx, domain: &str, change: Change, audio: Option<(Source, Vec<u8>)>) -> Result<Prompt> {
    let Change { id, name, language, text } = change.checked()?;
    storage::lock(tx, domain).await?;
    let previous = if id.is_empty() { new_prompt(tx, domain).await? } else { get(tx, domain, &id).await? };
    if id.is_empty() && audio.is_none() {
        return Err(Error::invalid(wording!(
            "prompt_without_audio",
            "the prompt has no audio: choose a file, record it, or make it from text"
        )));
    }
    let namesakes = lookup::candidates(tx, domain, &Reference::Name(name.clone())).await?;
    let others: Vec<&Prompt> = namesakes.iter().filter(|other| other.id != id).collect();
    if others.iter().any(|other| other.language == language) {
        return Err(Error::conflict(wording!(
            "prompt_exists",
            "there is already a prompt named '{name}' in this language: edit that one, or choose another name",
            name
        )));
    }
    // All languages of a prompt spell its name alike.
    let name = others.first().map_or(name, |other| other.name.clone());
    let (source, content) = audio.unzip();
    let source = source.unwrap_or(previous.source);
    let changed = Prompt { name, language, text, source, ..previous.clone() };
    let saved = storage::write(tx, changed, content).await?;
    uses::require_still_served(tx, &previous).await?;
    Ok(saved)
}

async fn new_prompt(db: &Db, domain: &str) -> Result<Prompt> {
    let sql = "SELECT COUNT(*) FROM prompt WHERE domain = $1 AND name <> ''";
    let count: i64 = db.one(sql, args![domain]).await?.unwrap_or_default();
    limits::count("prompts", count as usize + 1, PROMPTS_MAX)?;
    Ok(Prompt { domain: domain.to_owned(), ..Prompt::default() })
}

/// Deletes a prompt, unless that would leave a flow or a queue without its audio.
pub async fn delete(tx: &Tx, domain: &str, id: &str) -> Result {
    storage::lock(tx, domain).await?;
    let prompt = get(tx, domain, id).await?;
    storage::remove(tx, id).await?;
    uses::require_still_served(tx, &prompt).await
}
