//! Fields become custom fields, as far as there is room.

use super::item::{Item, Stored};
use crate::Result;
use crate::records::{Entity, Field, FieldKind, LeftOut, Thing, Values};
use crate::run::Run;
use crate::state::Fingerprint;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// The server's limits, which a dry run has to foresee.
const FIELDS_MAX: usize = 32;
const CHOICES_MAX: usize = 200;
const RESERVED: [&str; 9] =
    ["subject", "priority", "owner", "queue", "company", "true", "false", "null", "in"];

/// By their ids in the source.
pub(crate) struct Fields(BTreeMap<String, Target>);

struct Target {
    entity: Entity,
    kind: FieldKind,
    label: String,
    /// The name of its custom field, if it has one.
    name: Option<String>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Definition {
    entity: Entity,
    name: String,
    label: String,
    kind: FieldKind,
    choices: Vec<String>,
}

impl Fields {
    pub(super) fn name_of(&self, id: &str) -> Option<&String> {
        self.0.get(id)?.name.as_ref()
    }

    /// The values as the REST API takes them. One without a custom field goes by its label, so that it is not lost.
    pub(super) fn values(&self, entity: Entity, values: &Values) -> BTreeMap<String, Option<String>> {
        let mut given = BTreeMap::new();
        for (id, target) in self.0.iter().filter(|(_, target)| target.entity == entity) {
            let value = values.get(id).cloned();
            let is_unticked = target.kind == FieldKind::YesNo && value.as_deref() == Some("no");
            match &target.name {
                Some(name) => given.insert(name.clone(), value),
                None if value.is_none() || is_unticked => continue,
                None => given.insert(target.label.clone(), value),
            };
        }
        given
    }
}

pub(crate) async fn load(run: &Run<'_>, fields: &[Field]) -> Result<Fields> {
    let mut present: Vec<Definition> = run.workspace.section("fields").await?;
    let mut targets = BTreeMap::new();
    let mut labels = BTreeSet::new();
    for field in fields {
        let mut label = field.label.clone();
        // Two fields with one label would overwrite each other's values.
        if !labels.insert((field.entity.word(), folded(&label))) {
            label = format!("{label} ({})", field.id);
        }
        let name = bring(run, field, &label, &mut present).await?;
        targets.insert(field.id.clone(), Target { entity: field.entity, kind: field.kind, label, name });
    }
    Ok(Fields(targets))
}

/// Returns the name of the custom field.
async fn bring(
    run: &Run<'_>,
    field: &Field,
    label: &str,
    present: &mut Vec<Definition>,
) -> Result<Option<String>> {
    let Field { id, entity, .. } = field;
    let remembered = run.remembered_key(Thing::Field, id);
    if !field.is_active && remembered.is_none() {
        run.leave_out(&LeftOut::new(Thing::Field, id, label, "it is switched off"))?;
        return Ok(None);
    }
    let siblings: Vec<&Definition> = present.iter().filter(|one| one.entity == *entity).collect();
    let own = siblings.iter().copied().find(|one| match &remembered {
        Some(name) => one.name == *name,
        None => folded(&one.label) == folded(label),
    });
    let name = own.map_or_else(|| free_name(label, &siblings), |own| own.name.clone());
    let has_list = field.kind == FieldKind::Choice && (1..=CHOICES_MAX).contains(&field.choices.len());
    let wanted = Definition {
        entity: *entity,
        name: name.clone(),
        label: label.to_owned(),
        kind: if field.kind == FieldKind::Choice && !has_list { FieldKind::Text } else { field.kind },
        choices: if has_list { field.choices.clone() } else { Vec::new() },
    };
    if wanted.kind != field.kind {
        let remark = format!("it becomes a text, because a list has 1 to {CHOICES_MAX} choices");
        run.remark(Thing::Field, id, label, &remark)?;
    }
    let is_full = siblings.len() >= FIELDS_MAX;
    let item = Item {
        thing: Thing::Field,
        id,
        name: label,
        target: format!("the {} field {name}", entity.word()),
        wanted: Fingerprint::of(&wanted),
        present: own.map(|own| Stored::new(&name, own)),
        obstacle: is_full.then(|| format!("a {} has at most {FIELDS_MAX} fields", entity.word())),
    };
    let is_new = own.is_none();
    let write =
        async || Ok(run.workspace.apply("fields", [&wanted]).await?.map(|()| Stored::new(&name, &wanted)));
    let is_there = run.bring(item, write).await?;
    if is_there && is_new {
        present.push(wanted);
    }
    Ok(is_there.then_some(name))
}

fn folded(label: &str) -> String {
    label.nfkd().filter(|sign| !is_combining_mark(*sign)).collect::<String>().to_lowercase()
}

/// A name that the server accepts, and that no other field has.
fn free_name(label: &str, siblings: &[&Definition]) -> String {
    let folded = format!("{:.30}", folded(label));
    let words = folded.split(|sign: char| !sign.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut words: Vec<&str> = words.collect();
    let starts_with_letter = words.first().is_some_and(|word| word.starts_with(char::is_alphabetic));
    if !starts_with_letter || RESERVED.contains(&words.join("_").as_str()) {
        words.insert(0, "field");
    }
    let stem = words.join("_");
    let mut names = std::iter::once(stem.clone()).chain((2..).map(|number| format!("{stem}_{number}")));
    names.find(|name| siblings.iter().all(|other| other.name != *name)).expect("numbers do not run out")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_made_from_any_label() {
        for (label, name) in [
            ("Número de pedido", "numero_de_pedido"),
            ("Refund (€)", "refund"),
            ("Company", "field_company"),
            ("2nd line", "field_2nd_line"),
            ("製品", "field"),
        ] {
            assert_eq!(free_name(label, &[]), name);
        }
    }
}
