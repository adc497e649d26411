//! Rewrites the references from an e-mail's HTML to its inline images.

use super::content::File;
use super::mime::transfer;
use crate::html::tokens::{Token, tokens};
use std::collections::HashMap;

/// The HTML with `cid:N` for each image that is the Nth file, and with an empty address for one that is missing.
pub fn numbered(html: &str, files: &[File]) -> String {
    let places = places(files);
    let mut rewritten = String::with_capacity(html.len());
    let mut copied = 0;
    for token in tokens(html) {
        let Token::Open(tag) = token else { continue };
        let Some(source) = tag.attribute("src") else { continue };
        let key = key(&source.value);
        let number = match places.get(&key) {
            Some(place) => format!("cid:{place}"),
            None if key.starts_with("cid:") => String::new(),
            None => continue,
        };
        rewritten.extend([&html[copied..source.span.start], &number]);
        copied = source.span.end;
    }
    rewritten + &html[copied..]
}

fn places(files: &[File]) -> HashMap<String, usize> {
    let mut places = HashMap::new();
    for (place, file) in files.iter().enumerate() {
        places.entry(key(&format!("cid:{}", file.content_id))).or_insert(place);
        places.entry(key(&file.location)).or_insert(place);
    }
    for (place, file) in files.iter().enumerate() {
        let name = file.attachment.name.as_deref().unwrap_or_default();
        places.entry(key(&format!("cid:{name}"))).or_insert(place);
    }
    places.retain(|key, _| !matches!(key.as_str(), "" | "cid:"));
    places
}

fn key(address: &str) -> String {
    String::from_utf8_lossy(&transfer::unescape(address.trim(), b'%')).to_lowercase()
}
