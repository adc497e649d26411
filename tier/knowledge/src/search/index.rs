//! The searchable documents of a workspace.

use super::collection::Collection;
use super::segment::Segment;
use super::{AnalysedDocument, Audience, Query, Results, ranking};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A change rebuilds one segment, and a search visits all of them.
const SEGMENTS_PER_AUDIENCE: i64 = 16;

/// An index never changes. A new one shares all unchanged parts with the one that it was made from.
///
/// Each audience has its own segments, and a search opens only those that its reader may see. Staff articles can
/// therefore neither appear in a customer's results nor influence their scores.
#[derive(Clone, Debug, Default)]
pub struct Index {
    pub(super) segments: BTreeMap<(Audience, i64), Arc<Segment>>,
}

impl Index {
    /// Indexes documents. Their order makes no difference.
    pub fn new(documents: impl IntoIterator<Item = AnalysedDocument>) -> Self {
        Self::default().updated(documents)
    }

    /// Gives the same as [`Self::new`], but quickly if most documents are clones of those in this index.
    pub fn updated(&self, documents: impl IntoIterator<Item = AnalysedDocument>) -> Self {
        let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for analysed in documents {
            let document = analysed.document();
            groups.entry(segment_key(document.audience, document.id)).or_default().push(analysed);
        }
        let segments = groups.into_iter().map(|(key, documents)| {
            let previous = self.segments.get(&key).map(Arc::as_ref);
            (key, Arc::new(Segment::new(documents, previous)))
        });
        Self { segments: segments.collect() }
    }

    /// This index with one more document, which replaces any with the same id and language.
    pub fn with_document(&self, document: AnalysedDocument) -> Self {
        let others = self.documents().filter(|other| other.key() != document.key());
        self.updated(others.chain([&document]).cloned())
    }

    /// One document, regardless of its audience.
    pub fn get(&self, id: i64, language: &str) -> Option<&AnalysedDocument> {
        [Audience::Public, Audience::Staff].into_iter().find_map(|audience| {
            let documents = &self.segments.get(&segment_key(audience, id))?.documents;
            documents.get(documents.binary_search_by(|one| one.key().cmp(&(id, language))).ok()?)
        })
    }

    /// All documents, regardless of their audience.
    pub fn documents(&self) -> impl Iterator<Item = &AnalysedDocument> {
        self.segments.values().flat_map(|segment| &segment.documents)
    }

    /// Whether it has no document.
    pub fn is_empty(&self) -> bool {
        self.segments.is_empty()
    }

    /// An estimate of the memory that it holds, with its documents and their embeddings.
    pub fn memory_bytes(&self) -> usize {
        self.segments.values().map(|segment| segment.memory_bytes()).sum()
    }

    /// The best articles for a question, each with its best passage.
    pub fn search(&self, query: &Query<'_>) -> Results {
        let readable = self.segments.iter().filter(|((audience, _), _)| query.reader.may_read(*audience));
        let collection = Collection::new(readable.map(|(_, segment)| &**segment), query.language);
        ranking::search(&collection, query)
    }
}

fn segment_key(audience: Audience, id: i64) -> (Audience, i64) {
    (audience, id.rem_euclid(SEGMENTS_PER_AUDIENCE))
}
