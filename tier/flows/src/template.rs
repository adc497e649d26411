//! Texts with placeholders: `{contact.name}`, `{contact.name|there}` with a default, and `{{` for a brace.
//! A text is filled in one pass, so a value is never read as a template. Filling stops when its budget is used up.

use crate::Fault;
use crate::facts::Value;
use crate::limits::{ACTION_BYTES_MAX, STEP_BYTES_MAX};
use crate::variable_name::{Name, Scope};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// The bytes that the texts of one step or action may have together, once they are filled.
pub(crate) struct Budget {
    bytes_max: usize,
    bytes_left: usize,
}

impl Budget {
    pub(crate) fn of_step() -> Self {
        Self::of(STEP_BYTES_MAX)
    }

    pub(crate) fn of_action() -> Self {
        Self::of(ACTION_BYTES_MAX)
    }

    fn of(bytes_max: usize) -> Self {
        Self { bytes_max, bytes_left: bytes_max }
    }

    fn append(&mut self, text: &mut String, part: &str) -> Result<(), TooLong> {
        let fitting = part.floor_char_boundary(self.bytes_left);
        text.push_str(&part[..fitting]);
        self.bytes_left -= fitting;
        if fitting < part.len() {
            return Err(TooLong { prefix: std::mem::take(text), bytes_max: self.bytes_max });
        }
        Ok(())
    }
}

/// A text that did not fit its budget.
#[derive(Debug, PartialEq)]
pub(crate) struct TooLong {
    prefix: String,
    bytes_max: usize,
}

impl TooLong {
    /// The part that did fit.
    pub(crate) fn into_prefix(self) -> String {
        self.prefix
    }
}

/// The cause that a step or an action fails with.
impl From<TooLong> for String {
    fn from(too_long: TooLong) -> Self {
        let kib = too_long.bytes_max >> 10;
        format!("the filled texts would have more than {kib} KiB: use fewer placeholders or shorter values")
    }
}

#[derive(Debug)]
enum Piece<'a> {
    Text(&'a str),
    Placeholder { name: Name, default: &'a str },
}

#[derive(Debug)]
pub(crate) struct Template<'a>(Vec<Piece<'a>>);

impl<'a> Template<'a> {
    pub(crate) fn read(mut text: &'a str) -> Result<Self, Fault> {
        let mut pieces = Vec::new();
        while let Some((before, rest)) = text.split_once('{') {
            pieces.push(Piece::Text(before));
            if let Some(after) = rest.strip_prefix('{') {
                pieces.push(Piece::Text("{"));
                text = after;
                continue;
            }
            let (placeholder, after) = rest.split_once('}').ok_or(Fault::OpenPlaceholder)?;
            let (name, default) = placeholder.split_once('|').unwrap_or((placeholder, ""));
            let name = Name::read(name.trim()).ok_or_else(|| Fault::UnknownName { name: name.to_owned() })?;
            pieces.push(Piece::Placeholder { name, default: default.trim() });
            text = after;
        }
        pieces.push(Piece::Text(text));
        pieces.retain(|piece| !matches!(piece, Piece::Text("")));
        Ok(Self(pieces))
    }

    /// A text that cannot be read has no placeholders.
    pub(crate) fn lenient(text: &'a str) -> Self {
        Self::read(text).unwrap_or_else(|_| Self(vec![Piece::Text(text)]))
    }

    pub(crate) fn dotted_names(&self) -> Vec<String> {
        let name = |piece: &Piece<'_>| match piece {
            Piece::Placeholder { name, .. } => Some(name.dotted()),
            Piece::Text(_) => None,
        };
        self.0.iter().filter_map(name).collect()
    }

    /// The text with each placeholder's default. `None` if one has none.
    pub(crate) fn with_defaults(&self) -> Option<String> {
        let part = |piece: &Piece<'a>| match *piece {
            Piece::Text(text) => Some(text),
            Piece::Placeholder { default, .. } => (!default.is_empty()).then_some(default),
        };
        self.0.iter().map(part).collect()
    }

    fn fill(
        &self,
        scope: Scope<'_>,
        budget: &mut Budget,
        of_value: impl Fn(&str) -> String,
        of_default: fn(&str) -> String,
    ) -> Result<String, TooLong> {
        let mut filled = String::new();
        for piece in &self.0 {
            match piece {
                Piece::Text(text) => budget.append(&mut filled, text)?,
                Piece::Placeholder { name, default } => {
                    let value =
                        name.value(scope).map(|value| value.to_string()).filter(|text| !text.is_empty());
                    let part = value.map_or_else(|| of_default(default), |value| of_value(&value));
                    budget.append(&mut filled, &part)?;
                }
            }
        }
        Ok(filled)
    }

    pub(crate) fn text(&self, scope: Scope<'_>, budget: &mut Budget) -> Result<String, TooLong> {
        self.escaped(scope, budget, str::to_owned)
    }

    pub(crate) fn escaped(
        &self,
        scope: Scope<'_>,
        budget: &mut Budget,
        escape: impl Fn(&str) -> String,
    ) -> Result<String, TooLong> {
        self.fill(scope, budget, escape, str::to_owned)
    }

    /// A lone placeholder keeps the type of its value.
    pub(crate) fn value(&self, scope: Scope<'_>, budget: &mut Budget) -> Result<Value, TooLong> {
        if let [Piece::Placeholder { name, .. }] = &self.0[..]
            && let Some(value) = name.value(scope).filter(|value| !matches!(value, Value::Text(_)))
        {
            return Ok(value);
        }
        self.text(scope, budget).map(Value::Text)
    }

    /// A value stays within its segment or parameter. `None` if one would climb the path.
    pub(crate) fn address(&self, scope: Scope<'_>, budget: &mut Budget) -> Result<Option<String>, TooLong> {
        let encoded = |text: &str| utf8_percent_encode(text, RESERVED).to_string();
        let address = self.fill(scope, budget, encoded, encoded)?;
        let path = address.split('?').next().unwrap_or_default();
        Ok(path.split('/').all(|segment| segment != "." && segment != "..").then_some(address))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::{Facts, Variables};

    #[test]
    fn a_value_is_filled_in_once_and_escaped_for_its_place() {
        let variables = Variables::from([("count".to_owned(), Value::Whole(3))]);
        let scope = |message| Scope {
            facts: Box::leak(Box::new(Facts::default())),
            variables: &variables,
            message,
            context: None,
        };
        let budget = &mut Budget::of(1_000);
        for (template, message, expected) in [
            ("You said {message}", "{vars.count} {{", "You said {vars.count} {{"),
            ("Hi { contact.name | there }, {{ {vars.count}}", "", "Hi there, { 3}"),
            ("{form.missing}.", "", "."),
        ] {
            assert_eq!(Template::read(template).unwrap().text(scope(message), budget).unwrap(), expected);
        }
        let address = Template::read("/orders/{message}?v=1").unwrap();
        assert_eq!(
            address.address(scope("a/b?c=d&é"), budget).unwrap().unwrap(),
            "/orders/a%2Fb%3Fc%3Dd%26%C3%A9?v=1"
        );
        assert_eq!(address.address(scope(".."), budget), Ok(None));
        assert_eq!(Template::read("{vars.count}").unwrap().value(scope(""), budget), Ok(Value::Whole(3)));
        assert_eq!(Template::read("{name}").unwrap_err(), Fault::UnknownName { name: "name".to_owned() });
        assert_eq!(Template::read("a {message").unwrap_err(), Fault::OpenPlaceholder);
    }
}
