//! Custom fields and their choices.

use crate::Kind;
use crate::reference::{choice_id, field_id};
use crate::thing::Thing;
use crate::workspace::Workspace;
use messages::customers::custom_fields::{self, Field};
use web_base::Result;

/// A field, followed by its choices.
pub fn field_with_choices(field: &Field) -> Vec<Thing> {
    let choice = |value: String| {
        Thing::new(
            Kind::FieldChoice,
            &choice_id(field.entity, &field.name, &value),
            &field.report_key(&value),
        )
    };
    let own =
        Thing::new(Kind::Field, &field_id(field.entity, &field.name), &field.label).with_settings(field);
    std::iter::once(own).chain(field.listed_values().into_iter().map(choice)).collect()
}

async fn of_kind(workspace: Workspace<'_>, kind: Kind) -> Result<Vec<Thing>> {
    let fields = custom_fields::list(workspace.store(), workspace.account()).await?;
    Ok(fields.iter().flat_map(field_with_choices).filter(|thing| thing.kind == kind).collect())
}

pub(crate) async fn fields(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    of_kind(workspace, Kind::Field).await
}

pub(crate) async fn choices(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    of_kind(workspace, Kind::FieldChoice).await
}
