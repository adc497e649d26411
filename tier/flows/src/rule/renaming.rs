//! Finds the names in a rule's condition, and updates them when a queue or touchpoint is renamed.

use super::Rule;
use crate::limits::EXPRESSION_BYTES_MAX;

/// The names whose value is a queue's name.
pub const QUEUE_NAMES: &[&str] = &["conversation.queue", "queue.name"];
/// The same for a touchpoint.
pub const TOUCHPOINT_NAMES: &[&str] = &["touchpoint"];

impl Rule {
    /// Replaces a quoted value in each test of its condition that reads one of `names`. True if that has changed it.
    pub fn rename(&mut self, names: &[&str], former: &str, new: &str) -> bool {
        let tokens = tokens(&self.condition);
        let mut renamed = String::new();
        for test in tokens.split_inclusive(|token| matches!(*token, "&" | "|")) {
            let is_concerned = test.iter().any(|token| names.contains(&token.trim_end_matches(".plain")));
            for token in test {
                if is_concerned && unquoted(token).is_some_and(|text| text == former) {
                    renamed += &serde_json::Value::from(new).to_string();
                } else {
                    renamed += token;
                }
            }
        }
        let is_changed = renamed != self.condition && renamed.len() <= EXPRESSION_BYTES_MAX;
        if is_changed {
            self.condition = renamed;
        }
        is_changed
    }

    /// The texts that a condition compares with one of `names`, by `==`, `!=` or `in`.
    #[must_use]
    pub fn values_compared_with(condition: &str, names: &[&str]) -> Vec<String> {
        let is_operator = |token: &str| token.trim().is_empty() || "=!()[],".contains(token) || token == "in";
        let mut values = Vec::new();
        for test in tokens(condition).split(|token| matches!(*token, "&" | "|")) {
            let mut others = test.iter().filter(|token| !is_operator(token) && unquoted(token).is_none());
            if others.next().is_some_and(|name| names.contains(name)) && others.next().is_none() {
                values.extend(test.iter().filter_map(|token| unquoted(token)));
            }
        }
        values
    }

    /// The keys that a condition reads from a map, as `map["key"]` or `map.key`.
    #[must_use]
    pub fn keys_read_from(condition: &str, map: &str) -> Vec<String> {
        let tokens = tokens(condition);
        let key_at = |at: usize| match tokens[at..] {
            [name, "[", key, ..] if name == map => unquoted(key),
            // A single name before a parenthesis is a function, such as `size`.
            [name, "(", ..] => Some(name.strip_prefix(map)?.strip_prefix('.')?.split_once('.')?.0.to_owned()),
            [name, ..] => Some(name.strip_prefix(map)?.strip_prefix('.')?.split('.').next()?.to_owned()),
            [] => None,
        };
        (0..tokens.len()).filter_map(key_at).collect()
    }
}

/// Quoted texts, dotted names, and each other character by itself.
fn tokens(mut rest: &str) -> Vec<&str> {
    let is_of_name = |character: char| character.is_ascii_alphanumeric() || "_.".contains(character);
    let mut tokens = Vec::new();
    while let Some(first) = rest.chars().next() {
        let length = match first {
            '"' | '\'' => quoted_length(rest, first),
            _ if is_of_name(first) => rest.find(|next| !is_of_name(next)).unwrap_or(rest.len()),
            _ => first.len_utf8(),
        };
        let (token, after) = rest.split_at(length);
        tokens.push(token);
        rest = after;
    }
    tokens
}

fn quoted_length(text: &str, quote: char) -> usize {
    let mut is_escaped = false;
    for (at, character) in text.char_indices().skip(1) {
        if character == quote && !is_escaped {
            return at + 1;
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    text.len()
}

/// The editor writes double quotes with JSON's escapes; people also write single ones.
fn unquoted(token: &str) -> Option<String> {
    match token.strip_prefix('\'') {
        Some(rest) => Some(rest.strip_suffix('\'')?.replace("\\'", "'")),
        None => serde_json::from_str(token).ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_exact_comparisons_name_a_value() {
        let cases: [(&str, &[&str]); 5] = [
            (r#"(queue.name == "Sales") && (channel == "chat")"#, &["Sales"]),
            (r#"!(conversation.queue in ["A", 'B']) || subject == "C""#, &["A", "B"]),
            (r#"queue.name.contains("Sal")"#, &[]),
            (r#"queue.name + "s" == "Sales""#, &[]),
            ("", &[]),
        ];
        for (condition, values) in cases {
            assert_eq!(Rule::values_compared_with(condition, QUEUE_NAMES), values, "{condition}");
        }
    }

    #[test]
    fn keys_are_found_in_brackets_and_after_a_dot() {
        let condition =
            r#"case.fields["a"] == case.fields.b && case.fields.c.size() > case.fields.size() && form["d"]"#;
        assert_eq!(Rule::keys_read_from(condition, "case.fields"), ["a", "b", "c"]);
    }
}
