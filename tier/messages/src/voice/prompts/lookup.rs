//! Finds prompts through the cache of settings, so that a call usually needs no statement for them.

use super::prompt::{Prompt, Reference};
use crate::{Db, Error, Result};
use std::sync::Arc;

/// The prompts of a reference in all languages.
pub(super) async fn candidates(db: &Db, domain: &str, reference: &Reference) -> Result<Arc<Vec<Prompt>>> {
    let (column, wanted) = match reference {
        Reference::Name(name) => ("name_key", name),
        Reference::Text(text) => ("text_key", text),
    };
    if wanted.trim().is_empty() {
        return Ok(Arc::default());
    }
    let columns = Prompt::columns("p");
    let sql = format!("SELECT {columns} FROM prompt p WHERE domain = $1 AND {column} = $2 ORDER BY id");
    db.cached().even_if_empty().all(&sql, args![domain, reference.key()]).await
}

/// The best prompt for a caller's language. One in another language is better than silence.
pub async fn find(db: &Db, domain: &str, reference: &Reference, language: &str) -> Result<Option<Prompt>> {
    let candidates = candidates(db, domain, reference).await?;
    let rank = |prompt: &&Prompt| (!prompt.is_in_library(), language_distance(&prompt.language, language));
    Ok(candidates.iter().min_by_key(rank).cloned())
}

/// Refuses a name that the library lacks.
pub async fn require(db: &Db, domain: &str, name: &str) -> Result {
    if candidates(db, domain, &Reference::Name(name.to_owned())).await?.is_empty() {
        return Err(Error::invalid(wording!(
            "prompt_unknown",
            "there is no prompt named '{name}': add it under Prompts, or choose another",
            name
        )));
    }
    Ok(())
}

/// The names in a workspace's library.
pub async fn names(db: &Db, domain: &str) -> Result<Vec<String>> {
    let sql = "SELECT DISTINCT name FROM prompt WHERE domain = $1 AND name <> '' ORDER BY name";
    Ok(db.cached().even_if_empty().all::<String>(sql, args![domain]).await?.to_vec())
}

/// How well an offered language suits the wanted one, best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LanguageDistance {
    Same,
    OtherRegion,
    /// What is offered has no language.
    Neutral,
    Other,
}

pub(super) fn language_distance(offered: &str, wanted: &str) -> LanguageDistance {
    let without_region = |code: &str| code.split(['-', '_']).next().map(str::to_ascii_lowercase);
    if offered.eq_ignore_ascii_case(wanted) {
        LanguageDistance::Same
    } else if without_region(offered) == without_region(wanted) {
        LanguageDistance::OtherRegion
    } else if offered.is_empty() {
        LanguageDistance::Neutral
    } else {
        LanguageDistance::Other
    }
}
