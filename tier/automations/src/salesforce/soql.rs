//! Values in Salesforce's query language.

/// A text between quotes.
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

/// The condition that one of some fields has one of some texts. `None` without either.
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
