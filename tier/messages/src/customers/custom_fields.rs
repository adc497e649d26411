//! Typed fields of cases, contacts and companies: their definitions, and how typed values are read.
//!
//! Values are stored as texts in one form: `1234.5`, `2026-12-25`, `yes` and `no`, or a choice as it is defined.

use crate::base::folding::fold;
use crate::base::limits::{self, FIELDS_MAX, Fields, VALUE_MAX};
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write};
use jiff::civil::Date;

const CHOICES_MAX: usize = 200;
const NAME_MAX: usize = 40;
/// Rules use these names for changes of the case itself.
const RESERVED: [&str; 9] =
    ["subject", "priority", "owner", "queue", "company", "true", "false", "null", "in"];

words! {
    /// What a field belongs to.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CustomFieldEntity")]
    pub enum Entity { Case = "case", Contact = "contact", Company = "company" }
}

words! {
    /// The type of a field.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CustomFieldKind")]
    pub enum Kind { Text = "text", Number = "number", Date = "date", Choice = "choice", YesNo = "yes_no" }
}

record! {
    /// The definition of a field.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    #[ts(rename = "CustomField")]
    pub struct Field {
        pub entity: Entity,
        /// Its name in placeholders, rules and files. It never changes. A new field may leave it to be made from the label.
        pub name: String,
        pub label: String,
        pub kind: Kind,
        pub choices: Json<Vec<String>>,
        /// Whether staff must fill it in before they solve a case.
        pub is_required: bool,
    }
}

impl Field {
    /// Whether its values come from a list, and so can be filtered and reported.
    #[must_use]
    pub fn is_choice(&self) -> bool {
        matches!(self.kind, Kind::Choice | Kind::YesNo)
    }

    /// The name of a value in reports.
    #[must_use]
    pub fn report_key(&self, value: &str) -> String {
        format!("{}: {value}", self.label)
    }

    /// The values that it can have, if it has a list.
    #[must_use]
    pub fn listed_values(&self) -> Vec<String> {
        match self.kind {
            Kind::Choice => self.choices.0.clone(),
            Kind::YesNo => vec!["yes".to_owned(), "no".to_owned()],
            Kind::Text | Kind::Number | Kind::Date => Vec::new(),
        }
    }

    /// The stored form of a value as people type it. An empty one stays empty.
    pub fn read(&self, typed: &str) -> Result<String> {
        let (label, text) = (&self.label, typed.trim());
        limits::length(&format!("field '{label}'"), text, VALUE_MAX)?;
        let value = match self.kind {
            _ if text.is_empty() => Some(String::new()),
            Kind::Text => Some(text.to_owned()),
            Kind::Number => read_number(text),
            Kind::Date => read_date(text).map(|date| date.to_string()),
            Kind::Choice => {
                self.choices.iter().find(|choice| comparable(choice) == comparable(text)).cloned()
            }
            Kind::YesNo => read_yes_no(text).map(str::to_owned),
        };
        value.ok_or_else(|| {
            let choices = format!("{:.200}", self.listed_values().join(", "));
            Error::invalid(match self.kind {
                Kind::Number => {
                    wording!("field_not_number", "'{label}' needs a number, such as 1234.50", label)
                }
                Kind::Date => wording!("field_not_date", "'{label}' needs a date, such as 2026-12-25", label),
                _ => wording!(
                    "field_not_choice",
                    "'{label}' needs one of these values: {choices}",
                    label,
                    choices
                ),
            })
        })
    }
}

fn comparable(text: &str) -> String {
    fold(text).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn read_yes_no(text: &str) -> Option<&'static str> {
    match comparable(text).as_str() {
        "yes" | "y" | "true" | "1" | "si" | "verdadero" => Some("yes"),
        "no" | "n" | "false" | "0" | "falso" => Some("no"),
        _ => None,
    }
}

/// A point or a comma may be the decimal mark. `1,234` could mean either, so it is refused.
fn read_number(text: &str) -> Option<String> {
    let text: String = text.chars().filter(|sign| !sign.is_whitespace()).collect();
    let (sign, text) =
        text.strip_prefix(['-', '\u{2212}']).map_or(("", text.trim_start_matches('+')), |rest| ("-", rest));
    let marks: Vec<char> = text.chars().filter(|sign| matches!(sign, '.' | ',')).collect();
    let has_fraction =
        marks.last().is_some_and(|last| marks.iter().filter(|mark| *mark == last).count() == 1);
    let (whole, fraction) = text.rsplit_once(['.', ',']).filter(|_| has_fraction).unwrap_or((text, ""));
    let groups: Vec<&str> = whole.split(['.', ',']).collect();
    let is_ambiguous =
        marks == [','] && fraction.len() == 3 && (1..=3).contains(&whole.len()) && whole != "0";
    let (whole, has_wrong_groups) = (groups.concat(), groups.iter().skip(1).any(|group| group.len() != 3));
    let digits = format!("{whole}{fraction}");
    if is_ambiguous
        || has_wrong_groups
        || digits.is_empty()
        || !digits.bytes().all(|byte| byte.is_ascii_digit())
    {
        return None;
    }
    let whole = Some(whole.trim_start_matches('0')).filter(|whole| !whole.is_empty()).unwrap_or("0");
    Some(format!("{sign}{whole}{}{fraction}", if fraction.is_empty() { "" } else { "." }))
}

/// `3/4/2026` is in March or in April, so it is refused.
pub fn read_date(text: &str) -> Option<Date> {
    let parts: Vec<i16> =
        text.split(['-', '/', '.']).map(|part| part.trim().parse().ok()).collect::<Option<_>>()?;
    let (year, month, day) = match parts[..] {
        [year, month, day] if year > 999 => (year, month, day),
        [_, _, year] if year < 1_000 => return None,
        [day, month, year] if text.contains('.') || day > 12 || day == month => (year, month, day),
        [month, day, year] if day > 12 => (year, month, day),
        _ => return None,
    };
    Date::new(year, month.try_into().ok()?, day.try_into().ok()?).ok()
}

const SELECT: &str = "SELECT entity, name, label, kind, choices, is_required FROM custom_field WHERE account = $1 ORDER BY position, name";

/// All fields of an account, in their order.
pub async fn list(db: &Db, account: &str) -> Result<Vec<Field>> {
    db.all(SELECT, args![account]).await
}

/// Those of one entity, from the cache.
pub async fn of(db: &Db, account: &str, entity: Entity) -> Result<Vec<Field>> {
    let all = db.cached().even_if_empty().all::<Field>(SELECT, args![account]).await?;
    Ok(all.iter().filter(|field| field.entity == entity).cloned().collect())
}

/// The field that a name or a label stands for.
#[must_use]
pub fn named<'a>(fields: &'a [Field], name: &str) -> Option<&'a Field> {
    let by_label = || fields.iter().find(|field| comparable(&field.label) == comparable(name));
    fields.iter().find(|field| field.name == name).or_else(by_label)
}

/// Reads typed values, by their fields' names or labels. Only a contact may have fields that are not defined.
pub async fn read_values(db: &Db, account: &str, entity: Entity, typed: &Fields) -> Result<Fields> {
    if typed.is_empty() {
        return Ok(Fields::new());
    }
    limits::fields(typed)?;
    read_with(&of(db, account, entity).await?, entity, typed)
}

/// As [`read_values`], with the definitions at hand.
pub fn read_with(fields: &[Field], entity: Entity, typed: &Fields) -> Result<Fields> {
    let read = |(name, value): (&String, &String)| match named(fields, name) {
        Some(field) => Ok((field.name.clone(), field.read(value)?)),
        None if entity == Entity::Contact || value.is_empty() => Ok((name.clone(), value.clone())),
        None => Err(unknown(name)),
    };
    typed.iter().map(read).collect()
}

/// As [`read_values`], for conditions, which can only use choice and yes/no fields.
pub(crate) async fn read_choices(db: &Db, account: &str, entity: Entity, typed: &Fields) -> Result<Fields> {
    let mut fields = of(db, account, entity).await?;
    fields.retain(Field::is_choice);
    limits::fields(typed)?;
    let mut values = read_with(&fields, entity, typed)?;
    values.retain(|_, value| !value.is_empty());
    Ok(values)
}

fn unknown(name: &str) -> Error {
    Error::invalid(wording!(
        "unknown_field",
        "there is no field '{name}': an administrator can add it under Fields",
        name
    ))
}

/// Stores a definition, and returns its name. A field keeps its type, because its values would not fit another.
pub async fn save(tx: &Tx, account: &str, mut field: Field) -> Result<String> {
    tx.exclusively(&format!("fields {account}")).await?;
    field.label = limits::required("name", &field.label)?;
    let is_new = field.name.is_empty();
    field.name = if is_new { name_from(&field.label) } else { field.name };
    if field.name != name_from(&field.name) {
        return Err(Error::invalid("a field's name has only lower-case letters, digits and underscores"));
    }
    field.choices.0 = if field.kind == Kind::Choice { distinct_choices(&field.choices)? } else { Vec::new() };

    let all = of(tx, account, field.entity).await?;
    let (former, others): (Vec<&Field>, Vec<&Field>) =
        all.iter().partition(|other| !is_new && other.name == field.name);
    limits::count("fields", others.len() + 1, FIELDS_MAX)?;
    if others
        .iter()
        .any(|other| other.name == field.name || comparable(&other.label) == comparable(&field.label))
    {
        let name = &field.label;
        return Err(Error::conflict(wording!("field_name_taken", "another field is called '{name}'", name)));
    }
    if former.iter().any(|former| former.kind != field.kind) {
        return Err(Error::conflict(wording!(
            "field_keeps_type",
            "a field keeps its type: add a new field instead"
        )));
    }
    let Field { entity, name, label, kind, choices, is_required } = field;
    let is_required = is_required && entity == Entity::Case;
    let row = values![account, entity, name, label, kind, choices, is_required].computed(
        "position",
        "(SELECT COALESCE(MAX(position), 0) + 1 FROM custom_field WHERE account = $account)",
    );
    Write::insert("custom_field", row)
        .on_conflict_update("account, entity, name", &["label", "choices", "is_required"])
        .run(tx)
        .await?;
    Ok(name)
}

/// Deletes a definition. Stored values stay, and show again if a field with that name is added.
pub async fn delete(tx: &Tx, account: &str, entity: Entity, name: &str) -> Result {
    Write::delete("custom_field", values![account, entity, name]).run(tx).await
}

fn distinct_choices(typed: &[String]) -> Result<Vec<String>> {
    limits::count("choices", typed.len(), CHOICES_MAX)?;
    let mut choices: Vec<String> = Vec::new();
    for choice in typed {
        let choice = limits::name("choice", choice)?;
        if !choice.is_empty() && !choices.iter().any(|other| comparable(other) == comparable(&choice)) {
            choices.push(choice);
        }
    }
    if choices.is_empty() {
        return Err(Error::invalid(wording!(
            "field_no_choices",
            "the field has no choices: give at least one"
        )));
    }
    Ok(choices)
}

/// A name that conditions can use after a dot.
fn name_from(label: &str) -> String {
    let folded = fold(label);
    let words = folded.split(|sign: char| !sign.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let name = words.collect::<Vec<_>>().join("_");
    let name = match name.as_str() {
        "" => format!("field_{:.6}", crate::encryption::hash(label).to_lowercase().replace(['-', '_'], "")),
        own if RESERVED.contains(&own) || own.starts_with(|first: char| first.is_ascii_digit()) => {
            format!("field_{own}")
        }
        _ => name,
    };
    format!("{name:.NAME_MAX$}").trim_end_matches('_').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(kind: Kind, typed: &str) -> Option<String> {
        let choices = Json(vec!["Facturación".to_owned(), "Road bike".to_owned()]);
        Field { kind, choices, ..Field::default() }.read(typed).ok()
    }

    #[test]
    fn values_are_read_as_people_type_them_and_doubtful_ones_are_refused() {
        for (kind, typed, stored) in [
            (Kind::Number, " 1 234,50", Some("1234.50")),
            (Kind::Number, "1.234,5", Some("1234.5")),
            (Kind::Number, "1,234,567", Some("1234567")),
            (Kind::Number, "-,5", Some("-0.5")),
            (Kind::Number, "0,125", Some("0.125")),
            (Kind::Number, "1,234", None),
            (Kind::Number, "1.2.3", None),
            (Kind::Number, "12 €", None),
            (Kind::Number, "-", None),
            (Kind::Date, "2026-3-4", Some("2026-03-04")),
            (Kind::Date, "4.3.2026", Some("2026-03-04")),
            (Kind::Date, "25/12/2026", Some("2026-12-25")),
            (Kind::Date, "12/25/2026", Some("2026-12-25")),
            (Kind::Date, "3/4/2026", None),
            (Kind::Date, "25/12/26", None),
            (Kind::Date, "2026-02-30", None),
            (Kind::YesNo, "Sí", Some("yes")),
            (Kind::YesNo, "FALSE", Some("no")),
            (Kind::YesNo, "perhaps", None),
            (Kind::Choice, "FACTURACION", Some("Facturación")),
            (Kind::Choice, "road\u{a0} bike ", Some("Road bike")),
            (Kind::Choice, "Road", None),
            (Kind::Choice, "  ", Some("")),
        ] {
            assert_eq!(read(kind, typed).as_deref(), stored, "{typed}");
        }
    }

    #[test]
    fn a_label_gives_a_name_that_conditions_can_use() {
        for (label, name) in [
            ("Número de pedido", "numero_de_pedido"),
            ("2nd line?", "field_2nd_line"),
            ("Owner", "field_owner"),
        ] {
            assert_eq!(name_from(label), name);
        }
        let other_script = name_from("注文");
        assert_eq!(name_from(&other_script), other_script);
        assert_ne!(other_script, name_from("製品"));
    }
}
