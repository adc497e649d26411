//! The help centre: a public site of a workspace's articles, as plain HTML and as JSON.
//!
//! Everything here reads as [`Reader::Customer`](::knowledge::search::Reader), even for signed-in staff. Lists come from
//! the [`catalogue`] and bodies from the search index, so only a picture costs an SQL statement.

mod api;
mod article;
mod catalogue;
mod catalogue_cache;
mod languages;
mod links;
mod page_cache;
mod pages;
mod routes;
pub(crate) mod search;
mod sitemap;
mod visit;

pub use catalogue_cache::catalogue;
pub use links::{Links, article_url, links};
pub use routes::routes;
