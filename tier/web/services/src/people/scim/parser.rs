//! Parses filters, and the paths of PATCH, which may contain one.

use super::attribute::{Attribute, DataType};
use super::failure::{Failure, Result, ScimType};
use super::filter::{Filter, Operator};
use super::schemas::{self, Path};
use super::values::as_boolean;
use serde_json::Value;

const BYTES_MAX: usize = 4_096;
/// The most brackets within each other.
const DEPTH_MAX: usize = 16;

/// What a filter does with an attribute that the schema lacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum UnknownAttribute {
    IsRefused,
    /// In a search of all types, it may be another type's.
    HasNoValue,
}

/// What an operation of PATCH changes.
#[derive(Debug, Clone)]
pub(super) struct Target {
    /// It ends at the list, if it leads into one.
    pub(super) path: Path,
    /// Selects entries of that list.
    pub(super) filter: Option<Filter>,
    /// The part of those entries.
    pub(super) sub_attribute: Option<&'static Attribute>,
}

pub(super) fn parse_filter(
    root: &'static Attribute,
    text: &str,
    unknown: UnknownAttribute,
) -> Result<Filter> {
    let mut parser = Parser::new(text, unknown, ScimType::InvalidFilter)?;
    let filter = parser.alternatives(root)?;
    parser.end()?;
    Ok(filter)
}

/// `None` if the schema has no such attribute.
pub(super) fn parse_target(root: &'static Attribute, text: &str) -> Result<Option<Target>> {
    let mut parser = Parser::new(text, UnknownAttribute::IsRefused, ScimType::InvalidPath)?;
    let Some(mut path) = schemas::resolve(root, parser.word()) else { return Ok(None) };
    let is_within_list = path.len() > 1 && path[0].is_list;
    let mut sub_attribute = if is_within_list { path.pop() } else { None };
    let mut filter = None;
    if path[0].is_list && !is_within_list && parser.take('[') {
        filter = Some(parser.enclosed(path[0], ']')?);
        if parser.take('.') {
            let Some(found) = path[0].sub_attribute(parser.word()) else { return Ok(None) };
            sub_attribute = Some(found);
        }
    }
    parser.end()?;
    Ok(Some(Target { path, filter, sub_attribute }))
}

struct Parser<'a> {
    rest: &'a str,
    depth: usize,
    unknown: UnknownAttribute,
    mistake: ScimType,
}

impl<'a> Parser<'a> {
    fn new(text: &'a str, unknown: UnknownAttribute, mistake: ScimType) -> Result<Self> {
        if text.len() > BYTES_MAX {
            return Err(mistake.because(format!("a filter or a path can have at most {BYTES_MAX} bytes")));
        }
        Ok(Self { rest: text, depth: 0, unknown, mistake })
    }

    fn expected(&self, what: &str) -> Failure {
        match self.rest.trim() {
            "" => self.mistake.because(format!("expected {what} at the end")),
            rest => self.mistake.because(format!("expected {what} before '{rest:.40}'")),
        }
    }

    fn end(&self) -> Result {
        if self.rest.trim().is_empty() { Ok(()) } else { Err(self.expected("'and', 'or' or the end")) }
    }

    fn take(&mut self, sign: char) -> bool {
        let Some(rest) = self.rest.trim_start().strip_prefix(sign) else { return false };
        self.rest = rest;
        true
    }

    fn word(&mut self) -> &'a str {
        let text = self.rest.trim_start();
        let end = text.find(|c: char| c.is_whitespace() || "()[]\"".contains(c)).unwrap_or(text.len());
        self.rest = &text[end..];
        &text[..end]
    }

    fn take_word(&mut self, wanted: &str) -> bool {
        let before = self.rest;
        let is_next = self.word().eq_ignore_ascii_case(wanted);
        if !is_next {
            self.rest = before;
        }
        is_next
    }

    fn alternatives(&mut self, parent: &'static Attribute) -> Result<Filter> {
        let mut parts = vec![self.conditions(parent)?];
        while self.take_word("or") {
            parts.push(self.conditions(parent)?);
        }
        Ok(if parts.len() == 1 { parts.remove(0) } else { Filter::Or(parts) })
    }

    fn conditions(&mut self, parent: &'static Attribute) -> Result<Filter> {
        let mut parts = vec![self.condition(parent)?];
        while self.take_word("and") {
            parts.push(self.condition(parent)?);
        }
        Ok(if parts.len() == 1 { parts.remove(0) } else { Filter::And(parts) })
    }

    /// A filter after its opening bracket.
    fn enclosed(&mut self, parent: &'static Attribute, closing: char) -> Result<Filter> {
        if self.depth == DEPTH_MAX {
            return Err(self
                .mistake
                .because(format!("at most {DEPTH_MAX} brackets can be within each other")));
        }
        self.depth += 1;
        let filter = self.alternatives(parent)?;
        self.depth -= 1;
        if self.take(closing) { Ok(filter) } else { Err(self.expected(&format!("'{closing}'"))) }
    }

    fn condition(&mut self, parent: &'static Attribute) -> Result<Filter> {
        if self.take_word("not") {
            if !self.take('(') {
                return Err(self.expected("'('"));
            }
            return Ok(Filter::Not(Box::new(self.enclosed(parent, ')')?)));
        }
        if self.take('(') {
            return self.enclosed(parent, ')');
        }
        let path = self.path(parent)?;
        if !self.take('[') {
            return self.comparison(path);
        }
        let list = path.as_ref().and_then(|path| path.last().copied()).unwrap_or(parent);
        let mut inner = self.enclosed(list, ']')?;
        // Entra ID asks for `emails[type eq "work"].value eq "…"`.
        if self.take('.') {
            let sub_path = self.path(list)?;
            inner = Filter::And(vec![inner, self.comparison(sub_path)?]);
        }
        Ok(path.map_or(Filter::Or(Vec::new()), |path| Filter::Entry(path, Box::new(inner))))
    }

    fn path(&mut self, parent: &'static Attribute) -> Result<Option<Path>> {
        let name = self.word();
        if name.is_empty() {
            return Err(self.expected("an attribute"));
        }
        let path = schemas::resolve(parent, name);
        if path.is_none() && self.unknown == UnknownAttribute::IsRefused {
            return Err(self.mistake.because(format!("there is no attribute '{name}': see /Schemas")));
        }
        Ok(path)
    }

    fn comparison(&mut self, path: Option<Path>) -> Result<Filter> {
        if self.take_word("pr") {
            return Ok(path.map_or(Filter::Or(Vec::new()), Filter::Present));
        }
        let is_negated = self.take_word("ne");
        let operator = if is_negated { Operator::Equal } else { self.operator()? };
        let value = self.literal()?;
        let filter = match path {
            Some(path) => self.compare(path, operator, value)?,
            None => Filter::Or(Vec::new()),
        };
        Ok(if is_negated { Filter::Not(Box::new(filter)) } else { filter })
    }

    fn operator(&mut self) -> Result<Operator> {
        const OPERATORS: [(&str, Operator); 8] = [
            ("eq", Operator::Equal),
            ("co", Operator::Contains),
            ("sw", Operator::StartsWith),
            ("ew", Operator::EndsWith),
            ("gt", Operator::Greater),
            ("ge", Operator::GreaterOrEqual),
            ("lt", Operator::Less),
            ("le", Operator::LessOrEqual),
        ];
        let found = OPERATORS.into_iter().find(|(word, _)| self.take_word(word));
        found.map(|(_, operator)| operator).ok_or_else(|| self.expected("an operator such as 'eq'"))
    }

    fn literal(&mut self) -> Result<Value> {
        let text = self.rest.trim_start();
        let mistake = self.expected("a text in double quotes, true, false or null");
        if !text.starts_with('"') {
            let value = serde_json::from_str::<Value>(&self.word().to_ascii_lowercase());
            return value.ok().filter(|value| !value.is_object()).ok_or(mistake);
        }
        let mut texts = serde_json::Deserializer::from_str(text).into_iter::<String>();
        let Some(Ok(value)) = texts.next() else { return Err(mistake) };
        self.rest = &text[texts.byte_offset()..];
        Ok(Value::String(value))
    }

    /// A complex attribute is compared by its `value`.
    fn compare(&self, mut path: Path, operator: Operator, value: Value) -> Result<Filter> {
        if value.is_null() && operator == Operator::Equal {
            return Ok(Filter::Not(Box::new(Filter::Present(path))));
        }
        let mut attribute = path[path.len() - 1];
        if let Some(sub_attribute) = attribute.sub_attribute("value") {
            attribute = sub_attribute;
            path.push(sub_attribute);
        }
        let value = match attribute.data_type {
            DataType::Complex => None,
            DataType::Boolean | DataType::Binary if operator != Operator::Equal => None,
            DataType::Boolean => as_boolean(&value).map(Value::Bool),
            _ => Some(value).filter(Value::is_string),
        };
        let mistake = || self.mistake.because(format!("'{}' cannot be compared in this way", attribute.name));
        Ok(Filter::Compare(path, operator, value.ok_or_else(mistake)?))
    }
}

#[cfg(test)]
mod tests {
    use super::super::schemas::{ENTERPRISE_SCHEMA, ResourceType};
    use super::*;
    use serde_json::json;

    fn parse(text: &str) -> Result<Filter> {
        parse_filter(ResourceType::User.root(), text, UnknownAttribute::IsRefused)
    }

    #[test]
    fn filters_match_by_the_types_of_their_attributes() {
        let user = json!({
            "userName": "Ana \"A\" Ruiz",
            "externalId": "Ab",
            "active": true,
            "title": "",
            "emails": [{ "type": "work", "value": "ana@work.example" }, { "type": "home", "value": "a@home.example" }],
            "meta": { "created": "2026-03-01T10:00:00Z" },
            ENTERPRISE_SCHEMA: { "manager": { "value": "7" } },
        });
        for (text, expected) in [
            (r#"USERNAME Eq "ana \"a\" ruiz""#, true),
            (r#"urn:ietf:params:scim:schemas:core:2.0:User:userName sw "an""#, true),
            (r#"externalId eq "ab""#, false),
            (r#"externalId ne "ab""#, true),
            ("title pr", false),
            ("nickName eq null", true),
            (r#"active eq "True""#, true),
            (r#"emails co "@home""#, true),
            (r#"emails.type eq "work" and emails.value ew "home.example""#, true),
            (r#"emails[type eq "work" and value ew "home.example"]"#, false),
            (r#"emails[type eq "home"].value eq "a@home.example""#, true),
            ("active eq true or title pr and nickName pr", true),
            ("(active eq true or title pr) and nickName pr", false),
            ("not(active eq false)", true),
            (r#"meta.created gt "2026-03-01T11:00:00+02:00""#, true),
            (r#"manager eq "7""#, true),
        ] {
            assert_eq!(parse(text).unwrap().matches(&user), expected, "{text}");
        }
    }

    #[test]
    fn wrong_and_oversized_filters_are_refused() {
        let deep = format!("{}title pr{}", "(".repeat(DEPTH_MAX + 1), ")".repeat(DEPTH_MAX + 1));
        let long = format!("title eq \"{}\"", "a".repeat(BYTES_MAX));
        let wrong =
            ["", "title", "title eq", "title is \"a\"", "title eq a", "title eq \"a", "(title pr", "size pr"];
        for text in wrong.into_iter().chain(["title pr and", "active gt true", "name eq \"a\"", &deep, &long])
        {
            assert_eq!(parse(text).unwrap_err().scim_type, Some(ScimType::InvalidFilter), "{text}");
        }
    }
}
