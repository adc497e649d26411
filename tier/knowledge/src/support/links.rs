//! Finds all text that a customer's app might turn into a link: URLs, bare domains and e-mail addresses.

/// The links of a text, and the text without them.
pub(crate) fn extract(text: &str) -> (Vec<&str>, String) {
    let mut links = Vec::new();
    let mut prose = Vec::new();
    // Markdown has no space between a link's label and its target.
    for word in text.split_whitespace().flat_map(|word| word.split("](")) {
        let bare = word.trim_matches(|c: char| !c.is_alphanumeric());
        if is_link(bare) {
            links.push(bare);
        } else {
            prose.push(word);
        }
    }
    (links, prose.join(" "))
}

fn is_link(word: &str) -> bool {
    let is_domain_ending = |part: &str| part.chars().take_while(|c| c.is_alphabetic()).count() >= 2;
    let has_scheme =
        word.split_once(':').is_some_and(|(scheme, _)| scheme.chars().all(|c| c.is_ascii_lowercase()));
    has_scheme || word.contains("://") || word.contains('@') || word.split('.').skip(1).any(is_domain_ending)
}

/// Whether two links lead to the same place. Only the case of the host, and a leading `https://`, may differ.
pub(crate) fn are_same(one: &str, other: &str) -> bool {
    let (one_host, one_path) = host_and_path(one);
    let (other_host, other_path) = host_and_path(other);
    one_host.eq_ignore_ascii_case(other_host) && one_path == other_path
}

fn host_and_path(link: &str) -> (&str, &str) {
    let link = link.strip_prefix("https://").or(link.strip_prefix("mailto:")).unwrap_or(link);
    link.split_at(link.find(['/', '?', '#']).unwrap_or(link.len()))
}
