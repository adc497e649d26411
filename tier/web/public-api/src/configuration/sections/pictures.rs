//! The logos of touchpoints and the pictures in flows. Each is named after its content.

use super::super::item::{File, Item, Object, Saving, Stored};
use super::super::names::Names;
use flows::Flow;
use messages::content::pictures;
use messages::encryption;
use messages::touchpoints::touchpoint_configs;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use web_base::{Caller, Problem, Result};
use web_catalogue::Kind;
use web_catalogue::{Workspace, picture_name};

/// Beyond this size in all, pictures are exported on their own.
pub(super) const BYTES_MAX: i64 = 1 << 20;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Picture {
    name: String,
}

pub(super) fn as_file(name: &str, pictures::Picture { media_type, content }: pictures::Picture) -> File {
    let ending = if media_type == "image/png" { "png" } else { "jpg" };
    File { name: format!("{name}.{ending}"), content }
}

/// The ids of the pictures of the workspace's touchpoints and published flows.
async fn used_ids(caller: &Caller) -> Result<BTreeSet<String>> {
    let mut ids = BTreeSet::new();
    for config in touchpoint_configs::list(caller.store(), &caller.domain.id).await? {
        ids.extend(config.settings.own.get("logo").and_then(|logo| logo.as_str()).map(str::to_owned));
    }
    for flow in Flow::list(caller).await? {
        ids.extend(flow.item.pictures().map(|(_, id)| id.to_owned()));
    }
    Ok(ids)
}

impl Item for Picture {
    const SECTION: &'static str = "pictures";
    const KINDS: &'static [Kind] = &[Kind::Picture];
    const IS_SHARED: bool = true;
    const HAS_FILE: bool = true;

    async fn is_large(caller: &Caller) -> Result<bool> {
        let mut bytes = 0;
        for picture in Self::list(caller).await?.iter().filter(|picture| picture.is_exported) {
            bytes += pictures::describe(caller.store(), &picture.id).await?.size_bytes;
        }
        Ok(bytes > BYTES_MAX)
    }

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let all = Kind::Picture.read(Workspace::of(caller, &caller.domain)).await?;
        let used = if all.is_empty() { BTreeSet::new() } else { used_ids(caller).await? };
        let stored = |thing: web_catalogue::Thing| Stored {
            is_exported: used.contains(&thing.id),
            ..Stored::new(thing.id, Self { name: thing.name })
        };
        Ok(all.into_iter().map(stored).collect())
    }

    async fn file(caller: &Caller, stored: &Stored<Self>) -> Result<File> {
        Ok(as_file(&stored.item.name, pictures::get(caller.store(), &stored.id).await?))
    }

    async fn checked_file(_: &Caller, given: &Object, content: Vec<u8>) -> Result<Vec<u8>> {
        pictures::check_file(&content, pictures::BYTES_MAX)?;
        require_name(given, &picture_name(&encryption::hash(&content)))?;
        Ok(content)
    }

    fn declare(&self, id: &str, names: &mut Names) {
        names.index.add(Kind::Picture, id, &self.name);
    }

    async fn save(self, Saving { caller, content, .. }: Saving<'_, Self>) -> Result {
        pictures::upload(caller.store(), &caller.user.account, content.unwrap_or_default()).await?;
        Ok(())
    }
}

/// Refuses a picture that is not named after its content.
pub(super) fn require_name(given: &Object, name: &str) -> Result {
    if given.get("name").is_some_and(|given| given == name) {
        return Ok(());
    }
    Err(Problem::invalid(format!(
        "a picture is named after its content: write '{name}' here and where it is used"
    )))
}
