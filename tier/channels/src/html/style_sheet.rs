//! Merges a document's style sheets and body colours into one safe style sheet.

use super::tokens::{Tag, Token, tokens};

/// A `<style>` element that cannot end early or import; empty if the document has no styles.
pub(super) fn of(html: &str) -> String {
    let mut rules = String::new();
    for token in tokens(html) {
        match token {
            Token::StyleSheet(sheet) => rules.push_str(&sheet),
            Token::Open(tag) if tag.is("body") => rules.push_str(&body_rule(&tag)),
            _ => {}
        }
    }
    if rules.trim().is_empty() {
        return String::new();
    }
    format!("<style>{}</style>", disarm(&rules))
}

fn body_rule(body: &Tag) -> String {
    let mut declarations = String::new();
    for (attribute, property) in [("bgcolor", "background-color:"), ("text", "color:"), ("style", "")] {
        let value = body.get(attribute);
        if !value.is_empty() {
            declarations.extend([property, value, ";"]);
        }
    }
    if declarations.is_empty() { declarations } else { format!("body{{{declarations}}}") }
}

/// However it is spelt, `@import` starts with an i or an escape. A browser skips a rule whose name it does not know.
fn disarm(rules: &str) -> String {
    let without_markup = rules.replace("<!--", " ").replace("-->", " ").replace('<', " ");
    without_markup.replace("@i", "@no-i").replace("@I", "@no-I").replace("@\\", "@no-\\")
}
