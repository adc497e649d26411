//! Renders the manual as HTML for the build script of `assets`. It reads the same Markdown and table of contents as
//! mdBook, so building the program needs no mdBook.

mod contents;
mod markdown;

use std::collections::BTreeSet;
use std::io;
use std::path::Path;

/// The contributors' pages are about the source code, which an installation does not have.
const OMITTED_FOLDER: &str = "contribute/";

/// One rendered page.
pub struct Page {
    /// The Markdown file, relative to the manual's folder.
    pub source: String,
    /// The URL path at which the page is served.
    pub url: String,
    /// The title, the navigation and the text. The server adds the start of the document and its style sheets.
    pub html: String,
}

/// Everything that the program serves.
#[derive(Default)]
pub struct Manual {
    /// The pages, in the order of the table of contents.
    pub pages: Vec<Page>,
    /// The image files that those pages show, relative to the manual's folder.
    pub images: BTreeSet<String>,
    /// The earlier and the present URL path of each page that has moved.
    pub moved: Vec<(String, String)>,
}

/// Renders the pages that `SUMMARY.md` lists in `folder`.
pub fn render(folder: &Path) -> io::Result<Manual> {
    let mut parts = contents::parse(&read(folder, "SUMMARY.md")?);
    for part in &mut parts {
        part.entries.retain(|entry| !entry.source.starts_with(OMITTED_FOLDER));
    }
    let entries = || parts.iter().flat_map(|part| &part.entries);
    let served: BTreeSet<&str> = entries().map(|entry| entry.source.as_str()).collect();

    let mut manual = Manual { moved: moved_pages(&read(folder, "book.toml")?), ..Manual::default() };
    for entry in entries() {
        let text = markdown::render(&entry.source, &read(folder, &entry.source)?, &served);
        let html = format!(
            "<title>{} · Centralita</title><main>{}</main>{}",
            markdown::escape(&entry.title),
            text.html,
            contents::navigation(&parts, &entry.source),
        );
        manual.pages.push(Page { source: entry.source.clone(), url: url(&entry.source), html });
        manual.images.extend(text.images);
    }
    Ok(manual)
}

/// The URL path of a file of the manual. A folder's `README.md` is served at the folder's own path.
pub fn url(file: &str) -> String {
    let path = format!("/manual/{file}");
    path.trim_end_matches(".md").trim_end_matches("/README").to_owned()
}

/// Reads mdBook's redirects, such as `"/old/page.html" = "../new/page.html"`. Their pages are one folder deep.
fn moved_pages(settings: &str) -> Vec<(String, String)> {
    let page = |quoted: &str| url(quoted.trim_matches(['"', '.', '/']).trim_end_matches(".html"));
    let redirects = settings.lines().skip_while(|line| *line != "[output.html.redirect]");
    redirects.filter_map(|line| line.split_once(" = ")).map(|(old, new)| (page(old), page(new))).collect()
}

fn read(folder: &Path, file: &str) -> io::Result<String> {
    std::fs::read_to_string(folder.join(file)).map_err(|error| {
        io::Error::other(format!("cannot read docs/{file} ({error}): restore it, or correct docs/SUMMARY.md"))
    })
}
