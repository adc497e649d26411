//! A message's HTML: turned into text, cleaned and folded.

#![no_main]

use centralita_fuzz::assert_bounded;
use channels::html;

const ACTIVE_ELEMENTS: [&str; 11] =
    ["script", "style", "iframe", "object", "embed", "form", "meta", "link", "base", "svg", "math"];
const SCHEMES: [&str; 4] = ["https:", "http:", "mailto:", "tel:"];

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let document = String::from_utf8_lossy(bytes);
    assert_bounded(html::to_text(&document).len(), bytes, 32);
    if html::fits(&document) {
        assert_harmless(without_sheet(&html::clean_folded(&document, "more")));
        assert_harmless(&html::clean_reply(&document));
    }
});

fn without_sheet(cleaned: &str) -> &str {
    let Some(rest) = cleaned.strip_prefix("<style>") else { return cleaned };
    let (sheet, body) = rest.split_once("</style>").expect("the sheet ends");
    assert!(!sheet.contains('<') && !sheet.to_ascii_lowercase().contains("@import"), "{sheet}");
    body
}

/// Reads HTML as the cleaner writes it: every value is in double quotes, and a text has no `<`.
fn assert_harmless(cleaned: &str) {
    let mut rest = cleaned;
    while let Some((_, tag)) = rest.split_once('<') {
        let (name, after_name) = tag.split_at(tag.find([' ', '>']).expect("the tag ends"));
        assert!(!ACTIVE_ELEMENTS.contains(&name), "{cleaned}");
        rest = after_name;
        while let Some(attribute) = rest.strip_prefix(' ') {
            let (name, quoted) = attribute.split_once("=\"").expect("the attribute has a value");
            let (value, after_value) = quoted.split_once('"').expect("the value ends");
            assert!(!name.starts_with("on"), "{cleaned}");
            let address = value.trim_start().to_ascii_lowercase();
            assert!(name != "href" || SCHEMES.iter().any(|scheme| address.starts_with(scheme)), "{cleaned}");
            rest = after_value;
        }
    }
}
