//! Compares an imported article with the stored one. The preview and the import both use this.

use super::{Action, Import, ImportNote, Outcome, Picture};
use crate::library::{self, ArticleSettings, ArticleText, Category, ReviewState, Translation, pictures};
use knowledge::formats::files::{FileArticle, FileText};
use knowledge::search::Audience;
use messages::base::folding::fold;
use messages::customers::custom_fields::read_date;
use messages::{Db, Error, Result};
use std::collections::BTreeMap;
use store::validation;

const INTERNAL_WORDS: [&str; 5] = ["internal", "confidential", "interno", "interna", "confidencial"];

/// The changes to one article.
pub struct Plan<'a> {
    /// What to tell the person who imports.
    pub outcome: Outcome,
    pub(super) slug: String,
    pub(super) settings: ArticleSettings,
    pub(super) new_category: Option<String>,
    pub(super) changed_texts: Vec<ArticleText>,
    pub(super) new_pictures: BTreeMap<&'a str, &'a [u8]>,
}

/// What the knowledge base has under a slug. It is empty for a new article.
#[derive(Default)]
struct Present {
    id: Option<i64>,
    settings: ArticleSettings,
    translations: Vec<Translation>,
    pictures: Vec<String>,
}

impl Present {
    async fn load(db: &Db, domain: &str, slug: &str) -> Result<Self> {
        let Some(id) = library::id_of_slug(db, domain, slug).await? else { return Ok(Self::default()) };
        Ok(Self {
            id: Some(id),
            settings: library::get(db, domain, id).await?.settings,
            translations: library::translations(db, domain, id).await?,
            pictures: pictures::ids(db, domain, id).await?,
        })
    }

    /// Unrelated files can have the same name or id, so one of the titles must agree too.
    fn check_is_same(&self, article: &FileArticle) -> Result {
        let agrees =
            |stored: &Translation| article.texts.iter().any(|text| fold(&text.title) == fold(&stored.title));
        match self.translations.first() {
            Some(Translation { title, .. })
                if !article.has_unique_id && !self.translations.iter().any(agrees) =>
            {
                Err(Error::conflict(wording!(
                    "article_import_other",
                    "'{title}' was imported with the same file name or id: choose to overwrite if it is the same article, or give this one another id",
                    title
                )))
            }
            _ => Ok(()),
        }
    }
}

/// Plans an article's import, given the domain's categories. One that is invalid or in conflict is to be skipped.
pub async fn plan<'a>(
    db: &Db,
    import: &Import<'a>,
    categories: &[Category],
    article: &FileArticle,
) -> Result<Plan<'a>> {
    let slug = validation::required("key", &article.slug)?;
    let present = Present::load(db, import.domain, &slug).await?;
    if !import.options.overwrites {
        present.check_is_same(article)?;
    }
    let mut plan = Plan {
        outcome: Outcome {
            id: present.id,
            action: Action::Create,
            audience: present.settings.audience,
            published_languages: Vec::new(),
            draft_languages: Vec::new(),
            notes: Vec::new(),
        },
        slug,
        settings: present.settings.clone(),
        new_category: None,
        changed_texts: Vec::new(),
        new_pictures: BTreeMap::new(),
    };
    plan.choose_audience(import, article)?;
    if import.may_publish || present.id.is_none() {
        plan.choose_category(categories, &article.category)?;
        plan.choose_review_date(&article.review_date);
    }
    let picture_ids: Vec<String> =
        article.pictures.iter().map(|name| plan.add_picture(import, &present, name)).collect();
    for text in &article.texts {
        plan.add_text(import, &present, text, &picture_ids)?;
    }
    if present.id.is_some() {
        plan.outcome.action = if plan.changes(&present) { Action::Update } else { Action::Unchanged };
    }
    Ok(plan)
}

impl<'a> Plan<'a> {
    fn choose_audience(&mut self, import: &Import<'_>, article: &FileArticle) -> Result {
        let Outcome { id, audience, notes, .. } = &mut self.outcome;
        let is_new = id.is_none();
        let by_default = (is_new && import.options.is_public).then_some(Audience::Public);
        let is_in_doubt =
            article.audience.is_none() && article.texts.iter().any(|text| sounds_internal(&text.title));
        match article.audience.or(by_default).filter(|wanted| wanted != audience) {
            None => {}
            Some(Audience::Public) if is_in_doubt => notes.push(ImportNote::SoundsInternal),
            Some(Audience::Public) if !is_new => notes.push(ImportNote::StaysForStaff),
            Some(Audience::Public) if !import.may_publish => notes.push(ImportNote::NeedsPublisher),
            Some(Audience::Public) => *audience = Audience::Public,
            Some(Audience::Staff) if import.may_publish => {
                *audience = Audience::Staff;
                notes.push(ImportNote::BecomesForStaff);
            }
            Some(Audience::Staff) => {
                return Err(Error::conflict(wording!(
                    "article_import_public",
                    "the file is for staff, but the article is public: ask a colleague who may publish to import it"
                )));
            }
        }
        self.settings.audience = *audience;
        Ok(())
    }

    fn choose_category(&mut self, categories: &[Category], name: &str) -> Result {
        let name = validation::name("category", name)?;
        let folded = fold(&name);
        match categories.iter().find(|category| fold(&category.name) == folded) {
            _ if name.is_empty() => {}
            Some(category) => self.settings.category = Some(category.id),
            None => self.new_category = Some(name),
        }
        Ok(())
    }

    fn choose_review_date(&mut self, written: &str) {
        match read_date(written) {
            Some(date) => self.settings.review_date = date.to_string(),
            None if written.is_empty() => {}
            None => self.outcome.notes.push(ImportNote::UnclearDate(format!("{written:.40}"))),
        }
    }

    /// Returns the picture's id. That of an unusable one is empty, so readers see only its description.
    fn add_picture(&mut self, import: &Import<'a>, present: &Present, name: &str) -> String {
        let Some(Picture { id, content }) = import.pictures.get(name) else {
            self.outcome.notes.push(ImportNote::UnusablePicture(name.to_owned()));
            return String::new();
        };
        if !present.pictures.contains(id) {
            self.new_pictures.insert(id, content);
        }
        id.clone()
    }

    fn add_text(
        &mut self,
        import: &Import<'_>,
        present: &Present,
        given: &FileText,
        picture_ids: &[String],
    ) -> Result {
        validation::length("article", &given.body, library::BODY_MAX)?;
        let body = given.body_with_pictures(picture_ids);
        let text =
            ArticleText { language: given.language.clone(), title: given.title.clone(), body }.cleaned()?;
        let stored = present.translations.iter().find(|stored| stored.language == text.language);
        let differs = stored.is_none_or(|stored| stored.title != text.title || stored.body != text.body);
        let has_draft = stored.is_some_and(|stored| stored.state != ReviewState::Published);
        if differs && has_draft && !import.options.overwrites {
            return Err(Error::conflict(wording!(
                "article_import_draft",
                "it has an unpublished text that would be lost: publish that first, or choose to overwrite"
            )));
        }
        if differs || has_draft {
            let publishes =
                import.options.publishes && import.may_publish && !given.is_draft && !text.body.is_empty();
            let languages = if publishes {
                &mut self.outcome.published_languages
            } else {
                &mut self.outcome.draft_languages
            };
            languages.push(text.language.clone());
        }
        if differs {
            self.changed_texts.push(text);
        }
        Ok(())
    }

    fn changes(&self, present: &Present) -> bool {
        self.settings != present.settings
            || self.new_category.is_some()
            || !self.changed_texts.is_empty()
            || !self.new_pictures.is_empty()
            || !self.outcome.published_languages.is_empty()
    }
}

/// Whether a title, or a remark in its brackets, starts with a word such as "Internal".
fn sounds_internal(title: &str) -> bool {
    let title = title.to_lowercase();
    let mut first_words =
        title.split(['(', '[']).filter_map(|part| part.split(|one: char| !one.is_alphabetic()).next());
    first_words.any(|word| INTERNAL_WORDS.contains(&word))
}
