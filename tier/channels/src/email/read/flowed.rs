//! `format=flowed` (RFC 3676): a line that ends in a space goes on in the next.

const SIGNATURE_MARK: &str = "-- ";

/// The text with each paragraph on one line. With `delsp=yes` the space was added only for the break.
pub fn join(text: &str, deletes_space: bool) -> String {
    let mut joined = String::with_capacity(text.len());
    let mut open_depth = None;
    for line in text.lines() {
        let unquoted = line.trim_start_matches('>');
        let depth = line.len() - unquoted.len();
        let words = unquoted.strip_prefix(' ').unwrap_or(unquoted);
        let continues = open_depth == Some(depth) && words != SIGNATURE_MARK && !words.is_empty();
        if !continues {
            joined.extend(["\n", &line[..depth], if depth > 0 { " " } else { "" }]);
        }
        let flows = words.ends_with(' ') && words != SIGNATURE_MARK;
        joined.push_str(if flows && deletes_space { &words[..words.len() - 1] } else { words });
        open_depth = flows.then_some(depth);
    }
    joined
}
