//! Finds out what earlier attempts have saved. Each write carries a [`Mark`], which Zendesk returns in the ticket's
//! audits.

use super::api::{Api, Paging};
use super::change::Change;
use outside::Fault;
use serde::{Deserialize, Serialize};
use store::encryption;

/// An audit holds its comment three times, and a page of the longest ones must fit into a response.
const PAGE_SIZE: &str = "20";
const PAGES_MAX: usize = 25;

/// Our metadata on a change of a ticket. People do not see it.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Mark {
    #[serde(rename = "centralita_deed")]
    request_id: String,
    /// Only on a change that was saved without its status: the hash of its comment.
    #[serde(rename = "centralita_partial", skip_serializing_if = "Option::is_none")]
    partial: Option<String>,
}

/// How much of a change a ticket already has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Progress {
    Nothing,
    CommentSaved,
    Complete,
}

#[derive(Deserialize)]
struct Page {
    audits: Vec<Audit>,
    #[serde(default)]
    meta: Paging,
}

#[derive(Deserialize)]
struct Audit {
    metadata: Option<Metadata>,
}

#[derive(Deserialize)]
struct Metadata {
    custom: Option<Mark>,
}

impl Mark {
    pub(super) fn of(change: &Change) -> Self {
        Self {
            request_id: change.action_run.clone(),
            partial: change.is_status_refused.then(|| comment_hash(change)),
        }
    }

    fn progress(&self, change: &Change) -> Progress {
        match &self.partial {
            None if self.request_id == change.action_run => Progress::Complete,
            Some(hash) if self.is_of_same_action(change) && *hash == comment_hash(change) => {
                Progress::CommentSaved
            }
            _ => Progress::Nothing,
        }
    }

    /// The usual fix for a rejected status is to edit the action, which gives its request's id a new suffix.
    fn is_of_same_action(&self, change: &Change) -> bool {
        let edited = change.action_run.rsplit_once('-').filter(|(_, edition)| edition.parse::<u16>().is_ok());
        self.request_id.starts_with(edited.map_or(change.action_run.as_str(), |(original, _)| original))
    }
}

fn comment_hash(change: &Change) -> String {
    encryption::hash(serde_json::json!(change.comment).to_string())
}

pub(super) async fn progress(api: &mut Api<'_, '_>, ticket: u64, change: &Change) -> Result<Progress, Fault> {
    let mut progress = Progress::Nothing;
    let mut cursor: Option<String> = None;
    for _ in 0..PAGES_MAX {
        let mut query = vec![("sort_order", "desc"), ("page[size]", PAGE_SIZE)];
        query.extend(cursor.as_deref().map(|cursor| ("page[after]", cursor)));
        let Page { audits, meta } = api.get(&format!("tickets/{ticket}/audits"), &query).await?;
        let marks = audits.into_iter().filter_map(|audit| audit.metadata?.custom);
        progress = marks.map(|mark| mark.progress(change)).fold(progress, Progress::max);
        cursor = meta.next_cursor();
        if progress == Progress::Complete || cursor.is_none() {
            break;
        }
    }
    Ok(progress)
}
