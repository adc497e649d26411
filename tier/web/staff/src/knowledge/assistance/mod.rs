//! Help at the desk: suggested articles and templates, and what a model writes for an agent. None of these endpoints
//! sends anything to a customer.

pub(crate) mod availability;
mod context;
mod drafts;
mod rewriting;
mod suggestions;
mod summaries;
mod templates;

use crate::feature::Feature;
use crate::feature::endpoints;
use messages::organisation::rights::Right::{UseDesk, ViewConversations};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk]:
            "knowledge/desk/suggest" => suggestions::suggest,
            "knowledge/desk/search" => suggestions::search,
            "knowledge/desk/use-article" => suggestions::use_article,
            "knowledge/desk/draft" => drafts::write,
            "knowledge/desk/draft-outcome" => drafts::record_outcome,
            "knowledge/desk/change-tone" => rewriting::change_tone,
            "knowledge/desk/languages" => rewriting::languages,
            "knowledge/desk/translate-reply" => rewriting::translate_reply;
        [UseDesk, ViewConversations]:
            "knowledge/desk/summarise" => summaries::write,
            "knowledge/desk/translate-message" => rewriting::translate_message,
            "knowledge/desk/translations" => rewriting::stored_translations;
    },
    not_audited: &[
        "knowledge/desk/suggest",
        "knowledge/desk/search",
        "knowledge/desk/use-article",
        "knowledge/desk/draft",
        "knowledge/desk/draft-outcome",
        "knowledge/desk/change-tone",
        "knowledge/desk/languages",
        "knowledge/desk/translate-reply",
        "knowledge/desk/summarise",
        "knowledge/desk/translate-message",
        "knowledge/desk/translations",
    ],
    audit_subjects: &[],
    with_large_body: &[],
};
