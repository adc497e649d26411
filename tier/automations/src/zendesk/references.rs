//! The users, group, brand and form that a write refers to.

use super::api::Api;
use super::change::Change;
use super::directory::{self, ZendeskList};
use crate::text::ELLIPSIS;
use outside::Fault;
use serde::Serialize;

/// The value of a field such as `group_id`.
#[derive(Clone, Serialize)]
#[serde(untagged)]
pub(super) enum Reference {
    Id(u64),
    /// Takes the place of the id in a preview.
    Preview(String),
}

/// Each is `None` if the write leaves it alone.
#[derive(Default)]
pub(super) struct References {
    pub(super) assignee: Option<Reference>,
    pub(super) group: Option<Reference>,
    pub(super) brand: Option<Reference>,
    pub(super) form: Option<Reference>,
    pub(super) submitter: Option<Reference>,
}

impl References {
    /// Looks up the names of a change.
    pub(super) async fn resolve(
        api: &mut Api<'_, '_>,
        change: &Change,
        is_repeat: bool,
    ) -> Result<Self, Fault> {
        let mut references = Self::default();
        for (reference, list, name) in [
            (&mut references.assignee, ZendeskList::Agents, &change.assignee),
            (&mut references.group, ZendeskList::Groups, &change.group),
            (&mut references.brand, ZendeskList::Brands, &change.brand),
            (&mut references.form, ZendeskList::Forms, &change.form),
            (&mut references.submitter, ZendeskList::Agents, &change.submitter),
        ] {
            if let Some(name) = name {
                *reference = Some(Reference::Id(directory::id_of(api, list, name, is_repeat).await?));
            }
        }
        Ok(references)
    }

    /// Shows the names of a change, and asks Zendesk nothing.
    pub(super) fn preview(change: &Change) -> Self {
        let preview = |name: &str| Reference::Preview(format!("{ELLIPSIS} ({name})"));
        Self {
            assignee: change.assignee.as_deref().map(preview),
            group: change.group.as_deref().map(preview),
            brand: change.brand.as_deref().map(preview),
            form: change.form.as_deref().map(preview),
            submitter: change.submitter.as_deref().map(preview),
        }
    }
}
