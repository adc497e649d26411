//! The page of a search's results.

use super::layout::Page;
use super::{breadcrumbs, escape, lists, written_in};
use crate::knowledge::help_centre::search::{self, FoundArticle};
use crate::knowledge::help_centre::visit::Visit;
use ::knowledge::search::{content_words, stemmed_words};
use texts::text;
use web_base::Result;

pub(crate) async fn show(visit: &Visit) -> Result<Page> {
    let question = search::cleaned(&visit.request.query("q"));
    if question.is_empty() {
        return Ok(lists::home(visit));
    }
    let found = search::submit(visit, &question).await?;
    let items: String = found.articles.iter().map(|article| item(visit, article, &question)).collect();
    let results = if items.is_empty() {
        format!("<p>{}</p>", visit.text(text!("help_centre.no_results")))
    } else {
        format!(r#"<ol class="links card">{items}</ol>"#)
    };
    let title = visit.fill(text!("help_centre.results"), &[("question", &question)]);
    let content = format!("{}<h1>{}</h1>{results}", breadcrumbs(visit, None), escape(&title));
    Ok(Page { title, question, content, ..Page::default() })
}

fn item(visit: &Visit, article: &FoundArticle, question: &str) -> String {
    format!(
        r#"<li {}><a href="{}"><strong>{}</strong></a><p>{}</p></li>"#,
        written_in(&article.language),
        escape(&visit.relative.article(article.id, &visit.language, &article.title)),
        escape(&article.title),
        marked_excerpt(article, question),
    )
}

/// The excerpt as HTML, in which all forms of the question's words are marked.
fn marked_excerpt(article: &FoundArticle, question: &str) -> String {
    let wanted = content_words(question, &article.language);
    let marked = |word: &str| {
        let is_wanted = stemmed_words(word, &article.language).iter().any(|stem| wanted.contains(stem));
        if is_wanted { format!("<mark>{}</mark>", escape(word)) } else { escape(word) }
    };
    article.excerpt.split_whitespace().map(marked).collect::<Vec<_>>().join(" ")
}
