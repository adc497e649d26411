//! Categories, articles, their versions and their pictures.
//!
//! An [`Article`] has a [`Translation`] for each of its languages. That holds the text which writers work on, and
//! publishing copies it into a numbered version. Readers get only versions, from functions that take a
//! [`Reader`](knowledge::search::Reader). All changes to articles go through a [`Writer`].

mod article;
pub mod categories;
mod counters;
pub mod list;
pub mod oversized;
pub mod pictures;
mod publication;
mod published;
mod text;
mod translation;
pub mod versions;
mod writer;

pub use article::{Article, ArticleSettings, articles_after, get, id_of_slug};
pub use categories::Category;
pub use counters::{has_published, revision};
pub use published::{
    DOCUMENTS_PER_PAGE, PublishedArticle, PublishedKey, PublishedTitle, TitleFilter, published_article,
    published_count, published_documents, published_keys, published_titles,
};
pub use text::{ArticleText, BODY_MAX, check_size, language_code, slug_from};
pub use translation::{ReviewState, Translation, translation, translations};
pub use writer::{ARTICLES_MAX, NewArticle, Writer};
