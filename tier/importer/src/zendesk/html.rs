//! The HTML of comments and macros.

use html5gum::{Token, Tokenizer};

/// Zendesk wraps even a plain text in these.
const PLAIN_ELEMENTS: [&str; 4] = ["div", "p", "br", "span"];

/// Whether it shows more than its plain text does.
pub(super) fn has_formatting(html: &str) -> bool {
    html.split('<').skip(1).any(|rest| {
        let tag = rest.split('>').next().unwrap_or_default().trim_start_matches('/');
        let name = tag.split(|sign: char| !sign.is_ascii_alphanumeric()).next().unwrap_or_default();
        !PLAIN_ELEMENTS.contains(&name) || tag.contains("color:")
    })
}

/// The text, with each link's address after its label. `None` if it has a picture or a table.
pub(super) fn to_text(html: &str) -> Option<String> {
    let string = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let mut text = String::new();
    let mut link = None;
    for token in Tokenizer::new(html).flatten() {
        match token {
            Token::String(words) => text.push_str(&string(&words).replace(['\n', '\u{a0}'], " ")),
            Token::StartTag(tag) => match string(&tag.name).as_str() {
                "img" | "table" => return None,
                "br" => text.push('\n'),
                "li" => text.push_str("\n- "),
                "a" => {
                    link = tag
                        .attributes
                        .iter()
                        .find(|(name, _)| string(name) == "href")
                        .map(|(_, to)| string(to))
                }
                _ => {}
            },
            Token::EndTag(tag) => match string(&tag.name).as_str() {
                "a" => {
                    let address = link.take().filter(|address: &String| !text.ends_with(address.as_str()));
                    text.extend(address.map(|address| format!(" ({address})")));
                }
                "div" => text.push('\n'),
                "p" | "ul" | "ol" | "blockquote" | "pre" | "h1" | "h2" | "h3" | "h4" => text.push_str("\n\n"),
                _ => {}
            },
            _ => {}
        }
    }
    let mut lines: Vec<&str> = text.trim().lines().map(str::trim).collect();
    lines.dedup_by(|line, previous| line.is_empty() && previous.is_empty());
    Some(lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paragraphs_alone_are_no_formatting() {
        assert!(!has_formatting("<div class=\"zd-comment\"><p dir=\"auto\">a &lt; b<br/>c</p></div>"));
        for html in ["<p><b>a</b></p>", "<img src=\"a\">", "<span style=\"color: red\">a</span>"] {
            assert!(has_formatting(html), "{html}");
        }
    }

    #[test]
    fn a_text_keeps_its_lines_and_links() {
        let html =
            "<p>A &amp; B,</p>\n<p>See <a href=\"https://a.example\">this</a>:</p><ul><li>One</li></ul>";
        assert_eq!(to_text(html).as_deref(), Some("A & B,\n\nSee this (https://a.example):\n\n- One"));
        assert_eq!(to_text("<p><img src=\"a\"></p>"), None);
    }
}
