//! Builds a workspace's index from its previous one, and reads only the articles and embeddings that this lacks.

use super::cache::Cache;
use super::loaded::Loaded;
use super::metrics::Metrics;
use super::{compute, passage_hashes};
use crate::knowledge::Knowledge;
use ::knowledge::formats;
use ::knowledge::search::{AnalysedDocument, Document, Index};
use articles::library::{self, DOCUMENTS_PER_PAGE};
use articles::models::{self, embeddings};
use messages::Store;
use messages::fair_pool::{Pool, Shares};
use std::collections::HashMap;
use std::sync::Arc;
use tokio::sync::OwnedMutexGuard;
use tokio::task::JoinHandle;
use tokio::time::Instant;
use web_base::{Result, Tier};

/// The indexes that are built at once.
static BUILDS: Pool = Pool::new(Shares { total: 3, per_account: 2, per_destination: 1 });

pub(super) struct Loader {
    store: Store,
    cache: Arc<Cache>,
    metrics: Arc<Metrics>,
    account: String,
    domain: String,
    /// The memory for the indexes of all workspaces.
    total_bytes_max: usize,
}

impl Loader {
    pub(super) fn new(tier: &Tier, account: &str, domain: &str) -> Self {
        Self {
            store: tier.store.clone(),
            cache: tier.store.memory(),
            metrics: Arc::clone(&tier.state::<Knowledge>().indexes.metrics),
            account: account.to_owned(),
            domain: domain.to_owned(),
            total_bytes_max: tier.config.limits.knowledge_bytes(),
        }
    }

    /// Loads in a task of its own, so that the work is not lost when the request that needed it is cancelled.
    pub(super) fn start(self, lock: OwnedMutexGuard<()>) -> JoinHandle<Result<Arc<Loaded>>> {
        tokio::spawn(async move {
            let _lock = lock;
            let _turn = BUILDS.take(&self.account, &self.domain, 1).await;
            let began = Instant::now();
            let loaded = Arc::new(self.load().await?);
            let displaced = self.cache.indexes().insert(
                &self.account,
                &self.domain,
                Arc::clone(&loaded),
                self.total_bytes_max,
            );
            tokio::task::spawn_blocking(move || drop(displaced));
            self.metrics.count_build(self.cache.indexes().bytes(), began);
            Ok(loaded)
        })
    }

    /// The memory for one workspace.
    fn bytes_max(&self) -> usize {
        self.total_bytes_max / 4 * 3
    }

    async fn load(&self) -> Result<Loaded> {
        // The revisions are read first, so the index is at least as new as they say.
        let stored = models::stored(&self.store, &self.domain).await?;
        let mut loaded = Loaded {
            revision: library::revision(&self.store, &self.domain).await?,
            embedding_model: stored.settings.embedding_model(),
            embeddings_revision: stored.embeddings_revision,
            ..Loaded::default()
        };
        let previous = self.cache.indexes().get(&self.domain).unwrap_or_default();
        let Some(documents) = self.documents(&previous, &mut loaded).await? else {
            return Ok(self.too_large(loaded));
        };
        loaded.omits_embeddings =
            previous.omits_embeddings && previous.embedding_model == loaded.embedding_model;
        if let Some(model) = loaded.embedding_model.as_ref().filter(|_| !loaded.omits_embeddings) {
            if let Some(embedded) = self.with_embeddings(model, documents.clone()).await?
                && let Some((bytes, index)) = self.build(&previous, embedded).await?
            {
                let has_embeddings = index.documents().any(|document| document.embedding(0).is_some());
                return Ok(Loaded { bytes, index, has_embeddings, ..loaded });
            }
            tracing::warn!(
                domain = self.domain,
                "a workspace is searched without its embeddings: raise knowledge_mib in web_limits"
            );
            loaded.omits_embeddings = true;
        }
        let documents = documents.iter().map(|document| document.with_embeddings(|_| None)).collect();
        match self.build(&previous, documents).await? {
            Some((bytes, index)) => Ok(Loaded { bytes, index, ..loaded }),
            None => Ok(self.too_large(loaded)),
        }
    }

    /// The size of the new index and the index itself, or `None` if it is too large.
    async fn build(
        &self,
        previous: &Loaded,
        documents: Vec<AnalysedDocument>,
    ) -> Result<Option<(usize, Arc<Index>)>> {
        let (previous, bytes_max) = (Arc::clone(&previous.index), self.bytes_max());
        let build = move || {
            let index = previous.updated(documents);
            let bytes = index.memory_bytes();
            (bytes <= bytes_max).then(|| (bytes, Arc::new(index)))
        };
        compute(build).await
    }

    fn too_large(&self, loaded: Loaded) -> Loaded {
        tracing::warn!(
            domain = self.domain,
            "a workspace's articles cannot be searched: raise knowledge_mib in web_limits"
        );
        Loaded { is_too_large: true, versions: HashMap::new(), ..loaded }
    }

    /// All published documents, or `None` if they are too large. Their versions are noted in `loaded`.
    async fn documents(
        &self,
        previous: &Loaded,
        loaded: &mut Loaded,
    ) -> Result<Option<Vec<AnalysedDocument>>> {
        let voids_embeddings = previous.embedding_model != loaded.embedding_model;
        let mut documents = Vec::new();
        let mut changed = Vec::new();
        for key in library::published_keys(&self.store, &self.domain).await? {
            let Some(document) = previous.unchanged(&key) else {
                changed.push(key);
                continue;
            };
            documents.push(if voids_embeddings {
                document.with_embeddings(|_| None)
            } else {
                document.clone()
            });
            loaded.versions.insert((key.id, key.language), key.version);
        }

        let mut bytes: usize = documents.iter().map(AnalysedDocument::memory_bytes).sum();
        for keys in changed.chunks(DOCUMENTS_PER_PAGE) {
            let page = library::published_documents(&self.store, &self.domain, keys).await?;
            let analyse = |(key, document): (_, Document)| {
                (key, (!formats::is_too_large(&document.body)).then(|| AnalysedDocument::new(document)))
            };
            let page: Vec<_> = compute(move || page.into_iter().map(analyse).collect()).await?;
            let (mut analysed, mut oversized) = (Vec::new(), Vec::new());
            for (key, document) in page {
                let Some(document) = document else {
                    oversized.push(key);
                    continue;
                };
                loaded.versions.insert((key.id, key.language), key.version);
                analysed.push(document);
            }
            if !oversized.is_empty() {
                tracing::warn!(
                    domain = self.domain,
                    "articles are too large to show, and are listed for their writers"
                );
                library::oversized::hide(&self.store, &self.domain, &oversized).await?;
            }
            bytes += analysed.iter().map(AnalysedDocument::memory_bytes).sum::<usize>();
            if bytes > self.bytes_max() {
                return Ok(None);
            }
            documents.extend(analysed);
        }
        Ok(Some(documents))
    }

    /// The documents with the embeddings that are stored by now, or `None` if those are too large.
    async fn with_embeddings(
        &self,
        model: &str,
        documents: Vec<AnalysedDocument>,
    ) -> Result<Option<Vec<AnalysedDocument>>> {
        let (incomplete, mut documents): (Vec<_>, Vec<_>) =
            documents.into_iter().partition(passage_hashes::lacks_embeddings);
        let hashes = {
            let (model, incomplete) = (model.to_owned(), incomplete.clone());
            compute(move || passage_hashes::hashes(&model, &incomplete)).await?
        };
        let mut found = HashMap::new();
        let mut bytes = 0;
        for hashes in hashes.chunks(embeddings::HASHES_MAX) {
            let page = embeddings::get(&self.store, &self.domain, hashes).await?;
            bytes += page.iter().map(|(_, embedding)| embedding.dimensions()).sum::<usize>();
            if bytes > self.bytes_max() {
                return Ok(None);
            }
            found.extend(page);
        }
        let model = model.to_owned();
        documents.extend(compute(move || passage_hashes::attach(&model, &incomplete, &found)).await?);
        Ok(Some(documents))
    }
}
