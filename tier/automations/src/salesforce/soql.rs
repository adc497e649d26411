//! Escapes values for SOQL, Salesforce's query language.

/// Formats a string literal.
pub(super) fn quoted(text: &str) -> String {
    let mut literal = String::from('\'');
    for character in text.chars() {
        match character {
            '\\' | '\'' | '"' => literal.extend(['\\', character]),
            '\n' => literal.push_str("\\n"),
            '\r' => literal.push_str("\\r"),
            '\t' => literal.push_str("\\t"),
            _ => literal.push(character),
        }
    }
    literal + "'"
}

/// Builds the condition that any of the fields equals any of the texts. Returns `None` if either list is empty.
pub(super) fn any_of(fields: &[&str], texts: &[String]) -> Option<String> {
    // An empty text would find all records that lack the field.
    let literals: Vec<String> =
        texts.iter().filter(|text| !text.trim().is_empty()).map(|text| quoted(text)).collect();
    let comparison = match &literals[..] {
        [] => return None,
        [literal] => format!("= {literal}"),
        _ => format!("IN ({})", literals.join(", ")),
    };
    let named = fields.iter().filter(|field| !field.is_empty());
    named.map(|field| format!("{field} {comparison}")).reduce(|all, next| format!("{all} OR {next}"))
}
