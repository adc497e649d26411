//! Articles, with their categories and pictures. The configuration takes all languages of one in a single change.

use super::item::{Item, Stored};
use crate::Result;
use crate::api_client::Refusable;
use crate::records::{Article, File, Thing};
use crate::run::Run;
use crate::source::{ReadError, Source};
use crate::state::{Fingerprint, Remembered, hash};
use crate::workspace::Named;
use base64::prelude::{BASE64_STANDARD, Engine};
use bytes::Bytes;
use knowledge::formats::Reference;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::BTreeMap;

/// The server's limits.
const PICTURE_BYTES_MAX: usize = 2 << 20;
const PICTURES_MAX: usize = 200;
const PICTURE_STARTS: [&[u8]; 2] = [b"\x89PNG", b"\xff\xd8\xff"];

/// As a configuration file has it.
#[derive(Serialize)]
struct Content {
    name: String,
    category: String,
    is_public: bool,
    original_language: String,
    texts: BTreeMap<String, Text>,
}

#[derive(Serialize)]
struct Text {
    title: String,
    body: String,
    is_published: bool,
}

#[derive(Deserialize)]
struct Listed {
    id: String,
    slug: String,
}

/// It has the latest texts, so it also shows a draft that is being written.
#[derive(Deserialize)]
struct Present {
    category_id: Option<String>,
    audience: String,
    original_language: String,
    texts: Vec<PresentText>,
}

#[derive(Deserialize)]
struct PresentText {
    language: String,
    title: String,
    body: String,
    published_version: Option<u64>,
}

pub(crate) async fn load(run: &Run<'_>, source: &impl Source) -> Result {
    let (articles, left_out) = source.articles().await?;
    left_out.iter().try_for_each(|one| run.leave_out(one))?;
    let listed: Vec<Listed> = run.workspace.api.list("/articles").await?;
    let ids: BTreeMap<String, String> = listed.into_iter().map(|one| (one.slug, one.id)).collect();
    let mut categories: Vec<Named> = run.workspace.api.list("/article-categories").await?;
    for article in &articles {
        let Some(original) = article.texts.first() else { continue };
        let (slug, title) = (&article.id, &original.title);
        let wanted = content(article);
        let present = match ids.get(slug) {
            Some(id) => Some(Stored::new(slug, &read(run, id, slug, &categories).await?)),
            None => None,
        };
        if let Some(present) = present.as_ref().filter(|_| run.remembered(Thing::Article, slug).is_none()) {
            recognise(run, source, article, present).await?;
        }
        let audience = if article.is_public { "a public" } else { "a staff" };
        let form = if original.is_draft { "draft" } else { "article" };
        let item = Item {
            thing: Thing::Article,
            id: slug,
            name: title,
            target: format!("{audience} {form} in '{}'", wanted.category),
            wanted: Fingerprint::of(&wanted),
            present,
            obstacle: None,
        };
        let write = async || write(run, source, article, wanted, &mut categories).await;
        if run.bring(item, write).await? {
            article.remarks.iter().try_for_each(|remark| run.remark(Thing::Article, slug, title, remark))?;
        }
    }
    Ok(())
}

fn content(article: &Article) -> Content {
    let texts = article.texts.iter().map(|text| {
        let is_published = !text.is_draft && !text.body.is_empty();
        (text.language.clone(), Text { title: text.title.clone(), body: text.body.clone(), is_published })
    });
    Content {
        name: article.id.clone(),
        category: article.category.name.clone(),
        is_public: article.is_public,
        original_language: article.texts[0].language.clone(),
        texts: texts.collect(),
    }
}

async fn read(run: &Run<'_>, id: &str, slug: &str, categories: &[Named]) -> Result<Content> {
    let present: Present = run.workspace.api.get(&format!("/articles/{id}")).await?;
    let category = categories.iter().find(|category| Some(&category.id) == present.category_id.as_ref());
    let text = |PresentText { language, title, body, published_version }| {
        (language, Text { title, body, is_published: published_version.is_some() })
    };
    Ok(Content {
        name: slug.to_owned(),
        category: category.map(|category| category.name.clone()).unwrap_or_default(),
        is_public: present.audience == "public",
        original_language: present.original_language,
        texts: present.texts.into_iter().map(text).collect(),
    })
}

async fn write(
    run: &Run<'_>,
    source: &impl Source,
    article: &Article,
    mut content: Content,
    categories: &mut Vec<Named>,
) -> Result<Refusable<Stored>> {
    let (workspace, slug) = (&run.workspace, &article.id);
    let remark = |picture: &File, cause: &str| {
        let text = format!("its picture {} is left out: {cause}", picture.name);
        run.remark(Thing::Article, slug, &article.texts[0].title, &text)
    };
    let pictures = match insert_pictures(source, article, &mut content, remark).await? {
        Ok(pictures) => pictures,
        Err(cause) => return Ok(Err(format!("the next run tries again: {cause}"))),
    };

    if !content.category.is_empty() && categories.iter().all(|own| own.name != content.category) {
        if let Err(refusal) = workspace.apply("article_categories", [&article.category]).await? {
            return Ok(Err(refusal));
        }
        *categories = workspace.api.list("/article-categories").await?;
    }
    let stored = Stored::new(slug, &content);
    run.state.borrow_mut().unfinished.insert(stored.fingerprint.clone());
    run.save()?;
    let outcome = workspace.apply("articles", [&content]).await?;
    for (picture, id, bytes) in pictures.into_iter().filter(|_| outcome.is_ok()) {
        let item = json!({ "article": slug, "name": id, "content": BASE64_STANDARD.encode(bytes) });
        if let Err(refusal) = workspace.apply("article_pictures", [item]).await? {
            remark(picture, &refusal)?;
        }
    }
    run.state.borrow_mut().unfinished.remove(&stored.fingerprint);
    Ok(outcome.map(|()| stored))
}

/// A run without its state knows an article that an earlier run has stored by its content, pictures included.
async fn recognise(run: &Run<'_>, source: &impl Source, article: &Article, present: &Stored) -> Result {
    let mut stored = content(article);
    let read = Fingerprint::of(&stored);
    let has_pictures = insert_pictures(source, article, &mut stored, |_, _| Ok(())).await?.is_ok();
    let written = Fingerprint::of(&stored);
    if has_pictures && written == present.fingerprint {
        run.remember(Thing::Article, &article.id, Remembered { key: present.key.clone(), read, written });
    }
    Ok(())
}

/// Downloads an article's pictures, and lets its texts name them by their ids here.
async fn insert_pictures<'a>(
    source: &impl Source,
    article: &'a Article,
    content: &mut Content,
    left_out: impl Fn(&File, &str) -> Result,
) -> Result<Refusable<Vec<(&'a File, String, Bytes)>>> {
    let mut pictures = Vec::new();
    for (place, picture) in article.pictures.iter().enumerate() {
        match download(source, picture, place).await {
            Ok(bytes) => pictures.push((picture, picture_id(&bytes), bytes)),
            Err(ReadError::Lasting(cause)) => left_out(picture, &cause)?,
            Err(ReadError::Passing(cause)) => return Ok(Err(cause)),
            Err(ReadError::Fatal(failure)) => return Err(failure),
        }
    }
    for (picture, id, _) in &pictures {
        let (old, new) = (format!("]({})", picture.name), format!("]({})", Reference::Picture(id.clone())));
        content.texts.values_mut().for_each(|text| text.body = text.body.replace(&old, &new));
    }
    Ok(Ok(pictures))
}

async fn download(source: &impl Source, picture: &File, place: usize) -> Result<Bytes, ReadError> {
    if place >= PICTURES_MAX {
        return Err(ReadError::Lasting(format!("an article has at most {PICTURES_MAX} pictures")));
    }
    let bytes = source.download(picture, PICTURE_BYTES_MAX).await?;
    if !PICTURE_STARTS.iter().any(|start| bytes.starts_with(start)) {
        return Err(ReadError::Lasting("it is not a PNG or JPEG file".to_owned()));
    }
    Ok(bytes)
}

/// A configuration names a picture after its content.
fn picture_id(content: &[u8]) -> String {
    hash(content).chars().filter(char::is_ascii_alphanumeric).take(20).collect()
}
