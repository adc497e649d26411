//! Which flows, queues and recording rules play which prompts.

use super::prompt::{Prompt, Reference};
use super::storage;
use crate::{Db, Error, Result, Tx, Write};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The uses in domain `$1`, without those of deleted flows and queues.
pub(super) const CURRENT_USES: &str = "prompt_use u LEFT JOIN flow f ON f.id = u.owner \
    LEFT JOIN resource r ON r.id = u.owner AND r.deleted = 0 \
    WHERE u.domain = $1 AND (u.owner = '' OR f.id IS NOT NULL OR r.id IS NOT NULL)";

words! {
    /// What plays a prompt.
    #[derive(ts_rs::TS)]
    #[ts(rename = "PromptUserKind")]
    pub enum UserKind { Flow = "flow", Queue = "queue", Recording = "recording" }
}

/// A flow, a queue's audio, or a queue's recording rule.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, ts_rs::TS)]
#[ts(rename = "PromptUser")]
pub struct User {
    /// Which of the three it is.
    pub kind: UserKind,
    /// The name of the flow or queue. It is empty for the workspace's default.
    pub name: String,
}

/// Records what the published version of a flow plays.
pub async fn replace(tx: &Tx, domain: &str, flow: &str, references: &[Reference]) -> Result {
    replace_for(tx, domain, UserKind::Flow, flow, references).await
}

/// Records what a flow or a queue plays. An empty `owner` stands for the workspace's default.
pub async fn replace_for(
    tx: &Tx,
    domain: &str,
    kind: UserKind,
    owner: &str,
    references: &[Reference],
) -> Result {
    storage::lock(tx, domain).await?;
    let sql = "SELECT prompt_key FROM prompt_use WHERE domain = $1 AND kind = $2 AND owner = $3";
    let before = BTreeSet::from_iter(tx.all::<String>(sql, args![domain, kind, owner]).await?);
    let after: BTreeSet<String> = references.iter().map(Reference::key).collect();
    for prompt_key in before.difference(&after) {
        Write::delete("prompt_use", values![domain, kind, owner, prompt_key]).run(tx).await?;
        // Calls in progress may still need the audio that was made, so its last day starts now.
        let sql = "UPDATE prompt SET changed_at = $3 WHERE domain = $1 AND text_key = $2 AND name = ''";
        tx.run(sql, args![domain, prompt_key, tx.now()]).await?;
    }
    for prompt_key in after.difference(&before) {
        Write::insert("prompt_use", values![domain, kind, owner, prompt_key]).run(tx).await?;
    }
    Ok(())
}

/// The users of all prompts in a workspace's library.
pub struct Users(BTreeMap<String, Vec<User>>);

impl Users {
    /// Reads them.
    pub async fn read(db: &Db, domain: &str) -> Result<Self> {
        let sql = format!(
            "SELECT u.prompt_key, u.kind, COALESCE(f.name, r.name, '') FROM {CURRENT_USES} AND u.prompt_key IN \
            (SELECT name_key FROM prompt WHERE domain = $1 AND name <> '' \
            UNION SELECT text_key FROM prompt WHERE domain = $1 AND name <> '')"
        );
        let mut by_key: BTreeMap<String, Vec<User>> = BTreeMap::new();
        for (key, (kind, name)) in db.all::<(String, (UserKind, String))>(&sql, args![domain]).await? {
            by_key.entry(key).or_default().push(User { kind, name });
        }
        Ok(Self(by_key))
    }

    /// Those that ask for a prompt by its name or by its words.
    #[must_use]
    pub fn of(&self, prompt: &Prompt) -> BTreeSet<&User> {
        [&prompt.name_key, &prompt.text_key].into_iter().filter_map(|key| self.0.get(key)).flatten().collect()
    }
}

/// The ids of published flows, each with the name of a prompt of the library that it plays.
pub async fn played_by_flows(db: &Db, domain: &str) -> Result<Vec<(String, String)>> {
    let by = |key: &str| {
        format!(
            "SELECT u.owner, p.name FROM prompt_use u JOIN prompt p ON p.domain = u.domain AND p.{key} = u.prompt_key \
             WHERE u.domain = $1 AND u.kind = $2 AND p.name <> ''"
        )
    };
    db.all(&format!("{} UNION {}", by("name_key"), by("text_key")), args![domain, UserKind::Flow]).await
}

/// Refuses a change after which no prompt has a name or a text that is in use.
pub(super) async fn require_still_served(tx: &Tx, previous: &Prompt) -> Result {
    let sql = format!(
        "SELECT COALESCE(f.name, r.name, '') FROM {CURRENT_USES} AND u.prompt_key IN ($2, $3) AND NOT EXISTS \
        (SELECT 1 FROM prompt p WHERE p.domain = $1 AND u.prompt_key IN (p.name_key, p.text_key)) LIMIT 1"
    );
    let user: Option<String> =
        tx.one(&sql, args![previous.domain, previous.name_key, previous.text_key]).await?;
    match user {
        None => Ok(()),
        Some(name) if name.is_empty() => Err(Error::conflict(wording!(
            "prompt_in_default",
            "the workspace's settings for queue audio or recording use this prompt: change them first"
        ))),
        Some(name) => Err(Error::conflict(wording!(
            "prompt_in_use",
            "'{name}' uses this prompt: change that flow or queue first",
            name
        ))),
    }
}
