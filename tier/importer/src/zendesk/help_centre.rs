//! The help centre. A list has only what exists in its language, so each language is read by itself.

use super::client::Client;
use crate::Result;
use crate::api_client::encoded;
use crate::records::{Article, Category, File, LeftOut, Thing, on_one_line};
use hyper::StatusCode;
use knowledge::formats::files::{self, FileArticle, FileNote};
use knowledge::search::Audience;
use pulldown_cmark::{Event, Tag};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use url::Url;

/// Zendesk nests sections less deeply than this.
const DEPTH_MAX: usize = 10;
/// The server's limit.
const NAME_MAX: usize = 256;

#[derive(Deserialize)]
struct Locales {
    locales: Vec<String>,
    default_locale: String,
}

/// A section or a category.
#[derive(Deserialize)]
struct Folder {
    id: u64,
    name: String,
    category_id: Option<u64>,
    parent_section_id: Option<u64>,
}

pub(super) async fn read(client: &Client) -> Result<(Vec<Article>, Vec<LeftOut>)> {
    const PATH: &str = "help_center/locales";
    let answer = client.get_answer(PATH).await?;
    if matches!(answer.status, StatusCode::NOT_FOUND | StatusCode::FORBIDDEN) {
        let reason =
            format!("the help centre is not switched on, or cannot be read: {}", answer.describe(PATH));
        return Ok((Vec::new(), vec![LeftOut::new(Thing::Article, "", "", reason)]));
    }
    let Locales { mut locales, default_locale } = answer.json(PATH)?;
    locales.sort_by_key(|locale| *locale != default_locale);

    let mut categories: BTreeMap<u64, Category> = BTreeMap::new();
    let mut by_id: BTreeMap<u64, Vec<Value>> = BTreeMap::new();
    for locale in &locales {
        let path = |name: &str| format!("help_center/{}/{name}", encoded(locale));
        let sections: Vec<Folder> = client.list(&path("sections"), "sections").await?;
        let tops: Vec<Folder> = client.list(&path("categories"), "categories").await?;
        for section in &sections {
            let name = whole_name(section, &sections, &tops);
            let category = categories.entry(section.id).or_default();
            if category.name.is_empty() {
                category.name = name;
            } else {
                category
                    .translations
                    .insert(if locale == "en-us" { "en" } else { locale }.to_lowercase(), name);
            }
        }
        for article in client.list::<Value>(&path("articles"), "articles").await? {
            by_id.entry(article["id"].as_u64().unwrap_or_default()).or_default().push(article);
        }
    }

    // Each article is a file of its own, whose name tells its id. They are read together for the links between them.
    let sections: BTreeMap<String, Option<u64>> =
        by_id.iter().map(|(id, texts)| (format!("{id}.json"), texts[0]["section_id"].as_u64())).collect();
    let file = |(id, texts): (u64, Vec<Value>)| files::File {
        name: format!("{id}.json"),
        content: json!({ "articles": texts }).to_string().into_bytes(),
    };
    let read = files::read(&by_id.into_iter().map(file).collect::<Vec<_>>(), &[], &default_locale);
    let left_out = read.skipped.iter().map(|skipped| {
        let id = skipped.file.trim_end_matches(".json");
        LeftOut::new(Thing::Article, id, id, "it is too large or damaged, or there are too many articles")
    });
    let articles = read.articles.into_iter().map(|one| {
        let category = sections.get(&one.file).and_then(|section| categories.get(section.as_ref()?));
        article(client.origin(), one, category.cloned().unwrap_or_default())
    });
    Ok((articles.collect(), left_out.collect()))
}

/// Such as "Billing / Refunds".
fn whole_name(section: &Folder, sections: &[Folder], categories: &[Folder]) -> String {
    let parent = |inner: &&Folder| sections.iter().find(|outer| Some(outer.id) == inner.parent_section_id);
    let path = std::iter::successors(Some(section), parent).take(DEPTH_MAX);
    let category = categories.iter().find(|category| Some(category.id) == section.category_id);
    let mut names: Vec<&str> = path.chain(category).map(|folder| folder.name.as_str()).collect();
    names.reverse();
    names.dedup();
    on_one_line(&format!("{:.NAME_MAX$}", names.join(" / ")))
}

fn article(origin: &Url, read: FileArticle, category: Category) -> Article {
    let mut addresses = BTreeSet::new();
    let mut remarks = Vec::new();
    for event in read.texts.iter().flat_map(|text| knowledge::formats::parse(&text.body)) {
        match event {
            Event::Start(Tag::Image { dest_url, .. }) => drop(addresses.insert(dest_url.into_string())),
            Event::Start(Tag::Link { dest_url, .. }) if dest_url.contains("/article_attachments/") => {
                remarks.push(format!("it links to a file that stays in Zendesk: {:.200}", &*dest_url));
            }
            _ => {}
        }
    }
    let mut pictures = Vec::new();
    for name in addresses {
        match own_picture(origin, &name) {
            Some(address) => pictures.push(File { name, address, ..File::default() }),
            None => remarks
                .push(format!("a picture is not in Zendesk's help centre, and is not fetched: {name:.200}")),
        }
    }
    for note in &read.notes {
        if let FileNote::BrokenLink(address) = note {
            remarks.push(format!("its link to {address} leads nowhere here"));
        }
    }
    let is_public = read.audience == Some(Audience::Public);
    Article { id: read.slug, category, is_public, texts: read.texts, pictures, remarks }
}

/// The path at which Zendesk has a picture. An article may name it under the company's own host name.
fn own_picture(origin: &Url, address: &str) -> Option<String> {
    let url = origin.join(address).ok().filter(|_| !address.is_empty())?;
    let is_own = url.origin() == origin.origin()
        || ["/hc/", "/guide-media/"].iter().any(|start| url.path().starts_with(start));
    is_own.then(|| {
        format!(
            "{}{}",
            origin.origin().ascii_serialization(),
            &url[url::Position::BeforePath..url::Position::AfterQuery]
        )
    })
}
