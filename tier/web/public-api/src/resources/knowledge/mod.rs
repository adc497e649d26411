//! The knowledge base. Any key reads what customers can read, and everything else needs a right of authors.

pub(crate) mod articles;
pub(crate) mod categories;
pub(crate) mod published;

use crate::values::choices;
use ::knowledge::search::Audience;
use messages::organisation::rights::Right;
use web_base::{Problem, Result};

pub(crate) const AUTHORS: &[Right] = &[Right::WriteArticles, Right::PublishArticles];

choices! {
    /// Who may read an article once it is published.
    pub(crate) enum ArticleAudience { Public, Staff }
}

impl From<Audience> for ArticleAudience {
    fn from(audience: Audience) -> Self {
        match audience {
            Audience::Public => Self::Public,
            Audience::Staff => Self::Staff,
        }
    }
}

impl From<ArticleAudience> for Audience {
    fn from(audience: ArticleAudience) -> Self {
        match audience {
            ArticleAudience::Public => Self::Public,
            ArticleAudience::Staff => Self::Staff,
        }
    }
}

/// The API's ids are texts, and those of the knowledge base are numbers from 1.
fn stored_id(what: &'static str, id: &str) -> Result<i64> {
    id.parse().ok().filter(|id| *id > 0).ok_or_else(|| Problem::unknown(what))
}
