//! The endpoints that read, write and publish articles.
//!
//! Anything that changes what readers see needs the right to publish. Requests that change an article name it by its
//! slug, which still means something in the audit log after the article is deleted.

mod bulk;
mod categories;
mod drafts;
pub mod pictures;
mod reading;
mod review;
mod writing;

use crate::feature::Feature;
use crate::feature::endpoints;
use articles::library::{self, Writer};
use messages::Tx;
use messages::organisation::rights::Right::{PublishArticles, WriteArticles};
use web_base::Caller;
use web_base::{Problem, Result};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        AnyRight:
            "knowledge/published" => reading::list,
            "knowledge/published/categories" => reading::categories,
            "knowledge/published/get" => reading::get;
        [WriteArticles, PublishArticles]:
            "knowledge/articles" => drafts::list,
            "knowledge/articles/slugs" => drafts::slugs,
            "knowledge/articles/overview" => drafts::overview,
            "knowledge/articles/get" => drafts::get,
            "knowledge/articles/version" => drafts::version,
            "knowledge/articles/preview" => drafts::preview,
            "knowledge/articles/create" => writing::create,
            "knowledge/articles/save" => writing::save,
            "knowledge/articles/add-picture" => pictures::add,
            "knowledge/articles/remove-language" => writing::remove_language,
            "knowledge/articles/submit" => review::submit,
            "knowledge/articles/change" => bulk::change,
            "knowledge/articles/delete" => bulk::delete;
        [PublishArticles]:
            "knowledge/articles/request-changes" => review::request_changes,
            "knowledge/articles/publish" => review::publish,
            "knowledge/articles/unpublish" => review::unpublish,
            "knowledge/articles/mark-up-to-date" => review::mark_up_to_date,
            "knowledge/articles/publish-many" => bulk::publish,
            "knowledge/articles/unpublish-many" => bulk::unpublish,
            "knowledge/categories/save" => categories::save,
            "knowledge/categories/delete" => categories::delete;
    },
    not_audited: &[
        "knowledge/published",
        "knowledge/published/categories",
        "knowledge/published/get",
        "knowledge/articles",
        "knowledge/articles/slugs",
        "knowledge/articles/overview",
        "knowledge/articles/get",
        "knowledge/articles/version",
        "knowledge/articles/preview",
    ],
    audit_subjects: &[
        ("knowledge/articles/create", "/text/title"),
        ("knowledge/articles/", "/slug"),
        ("knowledge/articles/", "/slugs"),
        ("knowledge/articles/", "/language"),
        ("knowledge/articles/", "/text/language"),
        ("knowledge/articles/", "/audience"),
        ("knowledge/articles/", "/settings/audience"),
        ("knowledge/categories/save", "/name"),
        ("knowledge/categories/delete", "/slug"),
    ],
    with_large_body: &[
        "knowledge/articles/preview",
        "knowledge/articles/create",
        "knowledge/articles/save",
        "knowledge/articles/add-picture",
    ],
};

async fn writer<'a>(tx: &'a Tx, caller: &'a Caller) -> Result<Writer<'a>> {
    Ok(Writer::new(tx, &caller.domain.id, &caller.user.id).await?)
}

async fn id_of(caller: &Caller, slug: &str) -> Result<i64> {
    let id = library::id_of_slug(caller.store(), &caller.domain.id, slug).await?;
    id.ok_or_else(|| Problem::unknown("article"))
}
