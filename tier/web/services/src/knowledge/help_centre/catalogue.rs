//! The titles and categories of a domain's public articles.

use super::languages;
use ::knowledge::search::Reader;
use articles::library::categories::{self, Category};
use articles::library::{self, PublishedTitle, TitleFilter};
use messages::Db;
use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use texts::text;
use web_base::Result;

/// The id of the section for articles without a category.
const NO_CATEGORY: i64 = 0;

/// All that a help centre lists, at one revision of the library.
pub struct Catalogue {
    pub(super) revision: i64,
    /// Every published translation, by its article's id.
    translations: HashMap<i64, Vec<PublishedTitle>>,
    ids_by_slug: HashMap<String, i64>,
    pub(super) sections: Vec<Section>,
    /// The language with the most articles comes first.
    pub languages: Vec<String>,
}

/// A category that has public articles, or the articles without a category.
pub(super) struct Section {
    pub(super) id: i64,
    category: Option<Category>,
    /// In the order of their titles.
    titles: Vec<TitleKey>,
}

struct TitleKey {
    article: i64,
    language: String,
}

impl Catalogue {
    pub(super) async fn read(db: &Db, domain: &str, revision: i64) -> Result<Self> {
        let titles = library::published_titles(db, domain, Reader::Customer, &TitleFilter::default()).await?;
        let categories = categories::published(db, domain, Reader::Customer).await?;
        let categories = categories.into_iter().map(|(category, _)| category).collect();

        let sections = sections_of(categories, &titles);
        let languages = languages_of(&titles);
        let ids_by_slug = titles.iter().map(|title| (title.slug.clone(), title.id)).collect();
        let mut translations: HashMap<i64, Vec<PublishedTitle>> = HashMap::new();
        for title in titles {
            translations.entry(title.id).or_default().push(title);
        }
        Ok(Self { revision, translations, ids_by_slug, sections, languages })
    }

    pub fn article_count(&self) -> usize {
        self.translations.len()
    }

    pub(super) fn translations(&self, article: i64) -> &[PublishedTitle] {
        self.translations.get(&article).map(Vec::as_slice).unwrap_or_default()
    }

    pub(super) fn id_of_slug(&self, slug: &str) -> Option<i64> {
        self.ids_by_slug.get(slug).copied()
    }

    /// An article in the first of some languages that it has, or else in any.
    pub(super) fn title(&self, article: i64, wanted: &[&str]) -> Option<&PublishedTitle> {
        let all = self.translations(article);
        let closest = wanted.iter().find_map(|code| languages::closest(all, code, |title| &title.language));
        closest.or(all.first())
    }

    /// Each article of a section once, by title. Those in the first of the wanted languages lead.
    pub(super) fn titles(&self, section: &Section, wanted: &[&str]) -> Vec<&PublishedTitle> {
        let chosen =
            |key: &TitleKey| self.title(key.article, wanted).filter(|title| title.language == key.language);
        let mut titles: Vec<&PublishedTitle> = section.titles.iter().filter_map(chosen).collect();
        titles.sort_by_key(|title| wanted.first() != Some(&title.language.as_str()));
        titles
    }

    pub(super) fn section(&self, id: i64) -> Option<&Section> {
        self.sections.iter().find(|section| section.id == id)
    }

    pub(super) fn section_of(&self, title: &PublishedTitle) -> Option<&Section> {
        self.section(title.category.unwrap_or(NO_CATEGORY))
    }

    pub(super) fn section_name<'a>(&self, section: &'a Section, language: &str) -> &'a str {
        let texts = languages::of_texts(language);
        match &section.category {
            Some(category) => category.name_in(language),
            None if self.sections.len() == 1 => text!("help_centre.articles").in_language(texts),
            None => text!("help_centre.other_articles").in_language(texts),
        }
    }
}

fn sections_of(categories: Vec<Category>, titles: &[PublishedTitle]) -> Vec<Section> {
    let mut keys: HashMap<i64, Vec<TitleKey>> = HashMap::new();
    for title in titles {
        let key = TitleKey { article: title.id, language: title.language.clone() };
        keys.entry(title.category.unwrap_or(NO_CATEGORY)).or_default().push(key);
    }
    let section = |category: Option<Category>| {
        let id = category.as_ref().map_or(NO_CATEGORY, |category| category.id);
        Some(Section { id, category, titles: keys.remove(&id)? })
    };
    categories.into_iter().map(Some).chain([None]).filter_map(section).collect()
}

fn languages_of(titles: &[PublishedTitle]) -> Vec<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for title in titles {
        *counts.entry(&title.language).or_default() += 1;
    }
    let mut counts = Vec::from_iter(counts);
    counts.sort_by_key(|(_, count)| Reverse(*count));
    counts.into_iter().map(|(language, _)| language.to_owned()).collect()
}
