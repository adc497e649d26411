//! The shop's articles and its help centre.

mod past_use;

use super::company::{ACCOUNT, CHAT, DOMAIN};
use ::knowledge::search::Audience;
use articles::help_centre;
use articles::library::{ArticleSettings, ArticleText, Category, NewArticle, Writer, categories};
use messages::staff::users;
use messages::{Store, Tx};
use web_base::{Problem, Result};

#[derive(serde::Deserialize)]
struct Content {
    sections: Vec<Section>,
    unanswered_searches: Vec<String>,
}

#[derive(serde::Deserialize)]
struct Section {
    category: Category,
    articles: Vec<Article>,
}

#[derive(serde::Deserialize)]
struct Article {
    /// The original comes first.
    texts: Vec<ArticleText>,
    audience: Audience,
    #[serde(default)]
    is_in_review: bool,
}

pub(super) async fn set_up(store: &Store) -> Result {
    let content: Content = serde_json::from_str(include_str!("articles.json")).map_err(Problem::invalid)?;
    let staff = users::list(store, ACCOUNT).await?;
    let author = staff.first().map_or("", |user| &user.id);

    let tx = store.begin().await?;
    let mut writer = Writer::new(&tx, DOMAIN, author).await?;
    let mut public_articles = Vec::new();
    for (position, section) in (1..).zip(content.sections) {
        let category = categories::save(&tx, DOMAIN, Category { position, ..section.category }).await?;
        for article in section.articles {
            let id = add_article(&mut writer, category, &article).await?;
            if article.audience == Audience::Public && !article.is_in_review {
                public_articles.push(id);
            }
        }
    }
    open_help_centre(&tx).await?;
    past_use::add_counts(&tx, &public_articles).await?;
    past_use::add_unanswered_searches(store, &tx, content.unanswered_searches).await?;
    Ok(tx.commit().await?)
}

async fn add_article(writer: &mut Writer<'_>, category: i64, article: &Article) -> Result<i64> {
    let settings =
        ArticleSettings { category: Some(category), audience: article.audience, ..Default::default() };
    let original = article.texts[0].clone();
    let id = writer.create(NewArticle { settings, text: original, ..Default::default() }).await?;
    for text in &article.texts {
        writer.save_text(id, text.clone(), None).await?;
        if article.is_in_review {
            writer.submit(id, &text.language, 1).await?;
        } else {
            writer.publish(id, &text.language, None).await?;
        }
    }
    Ok(id)
}

async fn open_help_centre(tx: &Tx) -> Result {
    let settings = help_centre::Settings {
        is_on: true,
        address: "example".to_owned(),
        name: "Example Cycles".to_owned(),
        chat: CHAT.to_owned(),
        ..Default::default()
    };
    Ok(help_centre::save(tx, DOMAIN, settings).await?)
}
