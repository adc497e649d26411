//! A workspace's index at one revision.

use ::knowledge::search::{AnalysedDocument, Index};
use articles::library::PublishedKey;
use articles::models::Stored;
use messages::{Error, wording};
use std::collections::HashMap;
use std::sync::Arc;
use web_base::Result;

#[derive(Default)]
pub(super) struct Loaded {
    pub(super) revision: i64,
    pub(super) bytes: usize,
    pub(super) index: Arc<Index>,
    /// Remembered for the revision, so that not every search loads the articles again.
    pub(super) is_too_large: bool,
    /// The published version of each article in each language.
    pub(super) versions: HashMap<(i64, String), i64>,
    pub(super) embedding_model: Option<String>,
    pub(super) embeddings_revision: i64,
    pub(super) has_embeddings: bool,
    /// The embeddings of this model did not fit, so they are not read again.
    pub(super) omits_embeddings: bool,
}

impl Loaded {
    pub(super) fn index(&self) -> Result<Arc<Index>> {
        if self.is_too_large {
            let wording = wording!(
                "index_too_large",
                "the articles do not fit into the memory for searches: ask the operator to raise knowledge_mib"
            );
            return Err(Error::conflict(wording).into());
        }
        Ok(Arc::clone(&self.index))
    }

    pub(super) fn has_embeddings_of(&self, stored: &Stored) -> bool {
        self.has_embeddings && self.embedding_model == stored.settings.embedding_model()
    }

    pub(super) fn has_outdated_embeddings(&self, stored: &Stored) -> bool {
        self.embeddings_revision < stored.embeddings_revision
            || self.embedding_model != stored.settings.embedding_model()
    }

    pub(super) fn unchanged(&self, key: &PublishedKey) -> Option<&AnalysedDocument> {
        let version = self.versions.get(&(key.id, key.language.clone()))?;
        let document = self.index.get(key.id, &key.language)?;
        (*version == key.version && document.document().audience == key.audience).then_some(document)
    }
}
