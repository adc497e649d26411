//! Reads single values from the responses of S3 and its token service.

/// The text of the first element with this name. Entities stay as they are: keys, tokens, times and codes have none.
pub(super) fn text<'a>(document: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = document.split_once(&format!("<{name}>"))?;
    let (text, _) = rest.split_once('<')?;
    Some(text.trim())
}
