//! Imports articles. The page has its files read, and then sends the articles back in batches with their pictures, so
//! that the server keeps nothing between requests.

use crate::feature::Feature;
use crate::feature::endpoints;
use ::articles::imports::{self, Action, Import, Options, Outcome, Picture};
use ::articles::library::{self, Writer, categories};
use ::knowledge::formats::files::{self, ArticleFiles, File, FileArticle, SkipReason, SkippedArticleFile};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::Error;
use messages::base::limits;
use messages::organisation::rights::Right::{PublishArticles, WriteArticles};
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::http::{BODY_MAX, parse_off_thread_for};
use web_base::problem::Refusal;
use web_base::{Problem, Result};

/// The most articles, and the most texts, of one transaction.
const BATCH_MAX: usize = 100;

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [WriteArticles, PublishArticles]:
            "knowledge/import/read" => read,
            "knowledge/import/preview" => preview,
            "knowledge/import/add" => add;
    },
    not_audited: &["knowledge/import/read", "knowledge/import/preview"],
    audit_subjects: &[("knowledge/import/add", "/articles/0/file")],
    with_large_body: &["knowledge/import/read", "knowledge/import/preview", "knowledge/import/add"],
};

requests! {
    pub(crate) struct ChosenArticleFile {
        name: String,
        size_bytes: u32,
    }

    pub(crate) struct ReadArticleFiles {
        files: Vec<ChosenArticleFile>,
        /// The bytes of all the files in their order, in base64.
        content: String,
        picture_names: Vec<String>,
        /// For the files that name none.
        language: String,
    }

    pub(crate) struct ArticleBatch {
        articles: Vec<FileArticle>,
        pictures: Vec<ChosenArticleFile>,
        /// The bytes of all the pictures in their order, in base64.
        content: String,
        options: Options,
    }
}

answers! {
    /// An article's outcome, or the reason why it is skipped.
    #[serde(rename_all = "snake_case")]
    pub(crate) enum ArticleImportResult {
        Outcome(Outcome),
        Skipped(Refusal),
    }

    pub(crate) struct ArticleBatchResults {
        /// In the order of the articles.
        results: Vec<ArticleImportResult>,
    }
}

/// A request may have only one long text, so its files arrive joined.
fn decoded(files: Vec<ChosenArticleFile>, content: &str) -> Result<Vec<File>> {
    let bytes = BASE64_STANDARD.decode(content).map_err(|_| Problem::invalid("the file is not base64"))?;
    let mut rest = bytes.as_slice();
    let cut = |ChosenArticleFile { name, size_bytes }| {
        limits::length("name", &name, limits::NAME_MAX)?;
        let own = rest.split_off(..size_bytes as usize);
        let own =
            own.ok_or_else(|| Problem::invalid("the content is shorter than the sizes of its files"))?;
        Ok(File { name, content: own.to_vec() })
    };
    files.into_iter().map(cut).collect()
}

async fn read(Caller { user, .. }: &Caller, request: ReadArticleFiles) -> Result<ArticleFiles> {
    let language = library::language_code(&request.language)?;
    let read = move || {
        let chosen = decoded(request.files, &request.content)?;
        let mut found = files::read(&chosen, &request.picture_names, &language);
        for article in found.articles.extract_if(.., |article| !fits_into_batch(article)) {
            found.skipped.push(SkippedArticleFile { file: article.file, reason: SkipReason::TooLarge });
        }
        Ok(found)
    };
    parse_off_thread_for(&user.account, &user.id, read).await?
}

/// An article that does not fit would make its whole batch fail.
fn fits_into_batch(FileArticle { texts, .. }: &FileArticle) -> bool {
    texts.len() <= BATCH_MAX / 2 && texts.iter().all(|text| text.title.len() + text.body.len() <= BODY_MAX)
}

/// Checks a batch, and takes its usable pictures out of it.
async fn admit(caller: &Caller, batch: &mut ArticleBatch) -> Result<BTreeMap<String, Picture>> {
    if batch.options.publishes || batch.options.is_public {
        caller.require(PublishArticles)?;
    }
    limits::count("texts", batch.articles.iter().map(|article| article.texts.len().max(1)).sum(), BATCH_MAX)?;
    let files = std::mem::take(&mut batch.pictures);
    let content = std::mem::take(&mut batch.content);
    let usable = |File { name, content }| Some((name, Picture::new(content)?));
    let check = move || Ok(decoded(files, &content)?.into_iter().filter_map(usable).collect());
    parse_off_thread_for(&caller.user.account, &caller.user.id, check).await?
}

fn skipped(error: Error) -> Result<ArticleImportResult> {
    match error {
        Error::Invalid(_) | Error::Conflict(_) => {
            Ok(ArticleImportResult::Skipped(Problem::from(error).refusal()))
        }
        error => Err(error.into()),
    }
}

async fn preview(caller: &Caller, mut batch: ArticleBatch) -> Result<ArticleBatchResults> {
    let (domain, pictures) = (&caller.domain.id, &admit(caller, &mut batch).await?);
    let import =
        Import { domain, options: batch.options, may_publish: caller.has(PublishArticles), pictures };
    let categories = categories::list(caller.store(), domain).await?;
    let mut results = Vec::new();
    for article in &batch.articles {
        let planned = imports::plan(caller.store(), &import, &categories, article).await;
        results.push(planned.map(|plan| ArticleImportResult::Outcome(plan.outcome)).or_else(skipped)?);
    }
    Ok(ArticleBatchResults { results })
}

async fn add(caller: &Caller, mut batch: ArticleBatch) -> Result<ArticleBatchResults> {
    let (domain, pictures) = (&caller.domain.id, &admit(caller, &mut batch).await?);
    let import =
        Import { domain, options: batch.options, may_publish: caller.has(PublishArticles), pictures };
    let tx = caller.store().begin().await?;
    let mut writer = Writer::new(&tx, domain, &caller.user.id).await?;
    let categories = categories::list(&tx, domain).await?;
    let mut results = Vec::new();
    for article in &batch.articles {
        match imports::plan(&tx, &import, &categories, article).await {
            Ok(mut plan) => {
                if plan.outcome.action != Action::Unchanged {
                    plan.outcome.id = Some(imports::carry_out(&tx, &mut writer, domain, &plan).await?);
                }
                results.push(ArticleImportResult::Outcome(plan.outcome));
            }
            Err(error) => results.push(skipped(error)?),
        }
    }
    tx.commit().await?;
    Ok(ArticleBatchResults { results })
}
