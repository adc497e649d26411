//! One version of the pages: their files, and the bundles and stylesheets that are made of them.

use super::{Assets, Entry, folder};
use axum::body::Bytes;
use linker::Linker;
use std::borrow::Cow;
use std::collections::{BTreeMap, HashMap};
use std::io::Read;
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, OnceLock, PoisonError};

/// The scripts, styles and images, by their paths in `tier/pages`.
pub(super) type Files = BTreeMap<String, Cow<'static, str>>;

/// A response's body in both encodings.
#[derive(Clone)]
pub(super) struct Content {
    pub(super) plain: Bytes,
    pub(super) gzip: Bytes,
}

pub(crate) struct Site {
    /// In every address, so that browsers may keep the files for ever.
    pub(super) version: String,
    files: Files,
    linker: OnceLock<Result<Linker, linker::Error>>,
    /// Each is made at its first request. Only names that a page can ask for have one, which bounds the map.
    contents: Mutex<HashMap<String, Content>>,
}

static EMBEDDED: LazyLock<Arc<Site>> = LazyLock::new(|| {
    let files = Assets::get().pages.iter().map(|&(name, text)| (name.to_owned(), Cow::Borrowed(text)));
    Arc::new(Site::new(files.collect()))
});

impl Site {
    pub(super) fn new(files: Files) -> Self {
        // A bundle also depends on the code that makes it.
        let mut inputs = vec![linker::SOURCE, include_str!("entry.rs")];
        inputs.extend(files.iter().flat_map(|(name, text)| [name.as_str(), &**text]));
        let version = messages::encryption::hash(inputs.concat())[..10].to_owned();
        Self { version, files, linker: OnceLock::new(), contents: Mutex::default() }
    }

    /// The pages that are being served.
    pub(super) fn current() -> Arc<Self> {
        folder::last_read().unwrap_or_else(Self::latest)
    }

    /// The same, after a development build has looked for edits in its folder.
    pub(crate) fn latest() -> Arc<Self> {
        folder::read_if_changed().unwrap_or_else(|| Arc::clone(&EMBEDDED))
    }

    pub(crate) fn url(&self, name: &str) -> String {
        format!("/assets/{}/{name}", self.version)
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.files.keys().map(String::as_str)
    }

    pub(super) fn linker(&self) -> Result<&Linker, linker::Error> {
        let files = self.files.iter().map(|(name, text)| (name.as_str(), &**text));
        self.linker.get_or_init(|| Linker::new(files)).as_ref().map_err(Clone::clone)
    }

    /// The content under a name, if it has been made before.
    pub(super) fn cached(&self, name: &str) -> Option<Content> {
        self.contents().get(name).cloned()
    }

    /// The content under a name. The first call for a large bundle takes tens of milliseconds.
    pub(super) fn content(&self, name: &str) -> Result<Option<Content>, linker::Error> {
        if let Some(content) = self.cached(name) {
            return Ok(Some(content));
        }
        let Some(text) = self.text(name)? else { return Ok(None) };
        let content = Content { gzip: gzip(&text), plain: text.into() };
        self.contents().insert(name.to_owned(), content.clone());
        Ok(Some(content))
    }

    fn contents(&self) -> MutexGuard<'_, HashMap<String, Content>> {
        self.contents.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn text(&self, name: &str) -> Result<Option<String>, linker::Error> {
        if let Some((entry, language, module)) = Entry::of_bundle(name) {
            let page = linker::Page {
                main: entry.module(),
                language,
                texts: entry.texts(),
                files_url: &self.url(""),
                bundles_url: &self.url(&entry.bundle_name(language, "")),
            };
            return Ok(self.linker()?.bundle(&page, module));
        }
        if let Some(entry) = Entry::of_stylesheet(name) {
            let sheet = |style: &&str| {
                let (name, text) = self.files.get_key_value(&format!("styles/{style}.css"))?;
                Some((name.as_str(), &**text))
            };
            let sheets: Option<Vec<_>> = entry.styles().iter().map(sheet).collect();
            return sheets.map(linker::join_stylesheets).transpose();
        }
        Ok(self.files.get(name).map(|text| text.clone().into_owned()))
    }
}

pub fn gzip(text: &str) -> Bytes {
    let mut bytes = Vec::new();
    flate2::read::GzEncoder::new(text.as_bytes(), flate2::Compression::default())
        .read_to_end(&mut bytes)
        .expect("memory does not fail");
    bytes.into()
}
