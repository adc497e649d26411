//! The hashes under which the embeddings of passages are stored.

use ::knowledge::search::{AnalysedDocument, Embedding, Passage};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use ring::digest::{SHA256, digest};
use std::collections::HashMap;

const HASH_BYTES: usize = 18;

pub(super) fn hash(model: &str, passage: &Passage) -> String {
    let digest = digest(&SHA256, format!("{model}\n{}", passage.text_to_embed()).as_bytes());
    BASE64_URL_SAFE_NO_PAD.encode(&digest.as_ref()[..HASH_BYTES])
}

pub(super) fn lacks_embeddings(document: &AnalysedDocument) -> bool {
    (0..document.passages().len()).any(|number| document.embedding(number).is_none())
}

/// The hashes of all passages of some documents.
pub(super) fn hashes(model: &str, documents: &[AnalysedDocument]) -> Vec<String> {
    documents.iter().flat_map(AnalysedDocument::passages).map(|passage| hash(model, passage)).collect()
}

/// The documents with the embeddings that were found for them.
pub(super) fn attach(
    model: &str,
    documents: &[AnalysedDocument],
    found: &HashMap<String, Embedding>,
) -> Vec<AnalysedDocument> {
    let embedding_of = |passage: &Passage| found.get(&hash(model, passage)).cloned();
    documents.iter().map(|document| document.with_embeddings(embedding_of)).collect()
}
