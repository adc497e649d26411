//! Collapses the quoted e-mail at the end of a document. It works on sanitised HTML, in which every element is closed.

use super::sanitise::clean_body;
use super::tokens::{Tag, Token, tokens};
use super::{style_sheet, to_text};
use crate::email::read::announces_forward;

const VOID: [&str; 6] = ["area", "br", "col", "hr", "img", "wbr"];
/// The ids and classes at which quoted text starts that is not indented.
const DIVIDERS: [&str; 4] = ["divRplyFwdMsg", "OLK_SRC_BODY_SECTION", "yahoo_quoted", "zwchr"];
const ATTRIBUTIONS: [&str; 3] = ["gmail_quote", "gmail_attr", "moz-cite-prefix"];
const SIGNATURES: [&str; 2] = ["gmail_signature", "moz-signature"];
/// The lines on either side of a quote's start that may call it a forward.
const NEAR_LINES: usize = 2;

/// [`clean`](super::clean), with the trailing quote in a `<details>` that has this label.
#[must_use]
pub fn clean_folded(html: &str, label: &str) -> String {
    let sheet = style_sheet::of(html);
    let body = clean_body(html);
    let Some(at) = quote_at(&body) else { return sheet + &body };
    let (reply, quote) = body.split_at(at);
    let around = open_elements(reply);
    let closed: String = around.iter().rev().map(|tag| format!("</{}>", tag.name)).collect();
    let opened: String = around.iter().map(|tag| &reply[tag.span.clone()]).collect();
    let label = label.replace('&', "&amp;").replace('<', "&lt;");
    format!("{sheet}{reply}{closed}<details><summary>{label}</summary>{opened}{quote}</details>")
}

fn quote_at(body: &str) -> Option<usize> {
    let mut search = Search { body, ..Search::default() };
    for token in tokens(body) {
        if search.step(&token) == Step::Done {
            break;
        }
    }
    let (reply, quote) = body.split_at(search.quote_at?);
    let reply_text = to_text(reply);
    let quote_text = to_text(quote);
    let is_written = |line: &&str| !line.trim().is_empty();
    let before = reply_text.lines().rev().filter(is_written).take(NEAR_LINES);
    let after = quote_text.lines().filter(is_written).take(NEAR_LINES);
    let is_forward = before.chain(after).any(announces_forward);
    let has_reply = !reply_text.is_empty() || reply.contains("<img");
    (has_reply && !is_forward && !quote_text.is_empty()).then_some(reply.len())
}

#[derive(PartialEq)]
enum Step {
    Next,
    Done,
}

#[derive(Default)]
struct Search<'a> {
    body: &'a str,
    quote_at: Option<usize>,
    /// The start of an "On Monday, Ana wrote:" that no quote has followed yet.
    attribution_at: Option<usize>,
    /// The start of the opening tags and rules just before this token.
    openings_at: Option<usize>,
    depth: usize,
    /// The depth of the quote or signature that this token is in.
    skipped_depth: Option<usize>,
}

impl Search<'_> {
    fn step(&mut self, token: &Token) -> Step {
        let openings_at = self.openings_at.take();
        let is_own = self.skipped_depth.is_none();
        match token {
            Token::Open(tag) => {
                self.depth += usize::from(!tag.is_any(&VOID));
                if is_own {
                    return self.open(tag, openings_at.unwrap_or(tag.span.start));
                }
            }
            Token::Close(_) => {
                self.skipped_depth.take_if(|depth| *depth == self.depth);
                self.depth = self.depth.saturating_sub(1);
            }
            Token::Text { text, at } if text.trim().is_empty() => {
                self.openings_at = openings_at.or(Some(*at))
            }
            Token::Text { .. } if is_own => self.quote_at = None,
            _ => {}
        }
        Step::Next
    }

    fn open(&mut self, tag: &Tag, at: usize) -> Step {
        if tag.is("img") {
            self.quote_at = None;
            return Step::Next;
        }
        self.openings_at = Some(at);
        if is_divider(tag) {
            self.quote_at.get_or_insert(at);
            return Step::Done;
        }
        if tag.is("blockquote") {
            let attribution_at =
                self.attribution_at.take().filter(|from| is_attribution(&self.body[*from..at.max(*from)]));
            self.quote_at.get_or_insert(attribution_at.unwrap_or(at));
            self.skipped_depth = Some(self.depth);
        } else if is_marked(tag, &SIGNATURES) && !tag.is_any(&VOID) {
            self.skipped_depth = Some(self.depth);
        } else if is_marked(tag, &ATTRIBUTIONS) {
            self.attribution_at = Some(at);
        }
        Step::Next
    }
}

/// People also type their reply into the element that is meant for it.
fn is_attribution(html: &str) -> bool {
    let text = to_text(html);
    text.ends_with([':', '：']) && !text.contains('\n')
}

fn is_divider(tag: &Tag) -> bool {
    let style = tag.get("style").to_ascii_lowercase().replace(' ', "");
    let is_outlooks =
        ["border-top:solid#e1e1e1", "border-top:solid#b5c4df"].iter().any(|rule| style.contains(rule));
    is_outlooks || is_marked(tag, &DIVIDERS) || tag.get("data-marker") == "__DIVIDER__"
}

fn is_marked(tag: &Tag, marks: &[&str]) -> bool {
    marks.iter().any(|mark| tag.get("class").contains(mark) || tag.get("id").contains(mark))
}

fn open_elements(html: &str) -> Vec<Tag> {
    let mut open = Vec::new();
    for token in tokens(html) {
        match token {
            Token::Open(tag) if !tag.is_any(&VOID) => open.push(tag),
            Token::Close(_) => drop(open.pop()),
            _ => {}
        }
    }
    open
}
