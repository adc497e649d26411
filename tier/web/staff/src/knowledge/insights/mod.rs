//! The endpoints for replays, missing articles and measures.

mod export;
mod measures;
mod questions;
mod self_service;

use crate::feature::Feature;
use crate::feature::endpoints;
use messages::organisation::rights::Right::{ManageKnowledge, PublishArticles, WriteArticles};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [WriteArticles, PublishArticles]:
            "knowledge/replay" => questions::replay_draft,
            "knowledge/missing" => questions::list_missing,
            "knowledge/missing/dismiss" => questions::dismiss,
            "knowledge/missing/restore" => questions::restore;
        [WriteArticles, PublishArticles, ManageKnowledge]:
            "knowledge/measures" => measures::read,
            "knowledge/measures/export" => export::csv;
    },
    not_audited: &["knowledge/replay", "knowledge/missing", "knowledge/measures"],
    audit_subjects: &[],
    with_large_body: &["knowledge/replay"],
};
