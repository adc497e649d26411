//! Serves the pages' scripts, styles and images, also to a page of another version.

mod embedded;
mod entry;
mod folder;
mod site;

pub use embedded::Assets;
pub use entry::Entry;
pub(super) use site::Site;
pub use site::gzip;

use super::{Request, no_such_endpoint};
use crate::{Problem, Result};
use axum::extract::Path;
use axum::http::header;
use axum::response::{IntoResponse, Response};
use site::Content;

/// In place of a module that would not fit the page of another version. The page's address already names a screen.
const RELOAD: &str = r##"
if (import.meta.url.endsWith("/account.js")) history.replaceState(null, "", "#account");
location.reload();
await new Promise(() => {});
"##;

/// The version of the pages. It changes with any of their files.
pub fn version() -> String {
    Site::current().version.clone()
}

pub fn url(name: &str) -> String {
    Site::latest().url(name)
}

pub async fn file(Path((version, name)): Path<(String, String)>, request: Request) -> Result<Response> {
    serve(&request, &version, &name).await
}

pub async fn widget(request: Request) -> Result<Response> {
    serve(&request, "", "widget/loader.js").await
}

/// Another version is served too, for a short time: instances differ during a rollout.
async fn serve(request: &Request, version: &str, name: &str) -> Result<Response> {
    let current = Site::current();
    let site = if current.version == version { current } else { Site::latest() };
    let is_own_version = site.version == version;
    let content = match site.cached(name).filter(|_| is_own_version) {
        Some(content) => Some(content),
        None => {
            let name = name.to_owned();
            let find =
                move || if is_own_version { site.content(&name) } else { for_other_version(&site, &name) };
            let found = tokio::task::spawn_blocking(find).await;
            found
                .map_err(|_| Problem::unavailable("the file could not be prepared: try again"))?
                .map_err(unlinked)?
        }
    };

    let kind = match name.rsplit('.').next() {
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        _ => "image/svg+xml",
    };
    let Some(content) = content else {
        if is_own_version || !name.ends_with(".js") {
            return Err(no_such_endpoint());
        }
        return Ok(([(header::CONTENT_TYPE, kind)], RELOAD).into_response());
    };
    let cache = if is_own_version {
        "public, max-age=31536000, immutable"
    } else if folder::is_in_use() {
        "no-store"
    } else {
        "public, max-age=300"
    };
    let headers =
        [(header::CONTENT_TYPE, kind), (header::CACHE_CONTROL, cache), (header::VARY, "accept-encoding")];
    if request.header("accept-encoding").contains("gzip") {
        return Ok((headers, [(header::CONTENT_ENCODING, "gzip")], content.gzip).into_response());
    }
    Ok((headers, content.plain).into_response())
}

/// The build refuses such a module, so this happens to pages that are read from a folder.
fn unlinked(error: linker::Error) -> Problem {
    tracing::error!("{error}");
    Problem::unavailable(error.to_string())
}

/// What a page of another version can use. A stylesheet or an image may have been in a different folder.
fn for_other_version(site: &Site, name: &str) -> std::result::Result<Option<Content>, linker::Error> {
    if name.ends_with(".js") {
        return if is_loaded_late(site, name)? { Ok(None) } else { site.content(name) };
    }
    if let Some(content) = site.content(name)? {
        return Ok(Some(content));
    }
    site.names()
        .find(|known| file_name(known) == file_name(name))
        .map_or(Ok(None), |moved| site.content(moved))
}

/// Whether a page loads a script only when it is needed, which may be days after the rest.
fn is_loaded_late(site: &Site, name: &str) -> std::result::Result<bool, linker::Error> {
    // A first bundle is complete, and asks for the later ones of its own version.
    if let Some((entry, _, module)) = Entry::of_bundle(name) {
        return Ok(module != entry.module());
    }
    // The pages of releases up to 64c82415 fetch each module by itself.
    if name.starts_with("widget/") || name.starts_with("example/") {
        return Ok(false);
    }
    let entries = [Entry::Staff, Entry::SignIn, Entry::Widget];
    if name.starts_with("texts/") {
        let text = file_name(name).trim_end_matches(".js");
        return Ok(!entries.iter().any(|entry| entry.texts().contains(&text)));
    }
    let linker = site.linker()?;
    Ok(!entries.iter().any(|entry| linker.needs(entry.module(), name)))
}

fn file_name(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or(name)
}
