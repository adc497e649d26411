//! Parses values in request headers.

/// The first cookie of this name in the `Cookie` lines, or the empty text.
pub fn cookie<'a>(lines: impl Iterator<Item = &'a str>, name: &str) -> &'a str {
    let mut cookies = lines.flat_map(|line| line.split(';'));
    cookies.find_map(|cookie| cookie.trim().strip_prefix(name)?.strip_prefix('=')).unwrap_or_default()
}

/// The token in an `Authorization` header, or the empty text.
#[must_use]
pub fn bearer(header: &str) -> &str {
    header
        .split_once(' ')
        .filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"))
        .map_or("", |(_, token)| token.trim())
}
