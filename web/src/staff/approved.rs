//! The templates that a touchpoint's provider has approved.

use super::Caller;
use super::entrances::{OfTouchpoint, own};
use crate::api::Written;
use crate::provider::Opened;
use crate::{Problem, Result};
use channels::templates::{Filled, Template};
use messages::entrances::Entrance;
use messages::message::Draft;
use messages::wording;

async fn ask(caller: &Caller, entrance: &Entrance, name: &str) -> Result<Vec<Template>> {
    let opened = Opened::of(&caller.tier, entrance).await?;
    opened.provider.templates(name).await.map_err(|fault| opened.problem(fault))
}

pub(super) async fn list(caller: &Caller, request: OfTouchpoint) -> Result<Vec<Template>> {
    let mut templates = ask(caller, &own(caller, &request.touchpoint).await?, "").await?;
    templates.sort_by(|one, other| (&one.name, &one.language).cmp(&(&other.name, &other.language)));
    Ok(templates)
}

/// A message whose text is that of a template as the provider has it now. Call it outside any transaction.
pub(super) async fn draft(
    caller: &Caller,
    entrance: &Entrance,
    given: Filled,
    written: Written,
) -> Result<Draft> {
    let is_meant = |template: &Template| template.name == given.name && template.language == given.language;
    let template = ask(caller, entrance, &messages::limits::required("name", &given.name)?)
        .await?
        .into_iter()
        .find(is_meant);
    let template = template.ok_or_else(|| {
        Problem::wrong(wording!("no_template", "the provider has no such approved template: choose another"))
    })?;
    let files = written.uploads.len() + usize::from(written.file.is_some());
    if files != usize::from(!template.file_types.is_empty()) {
        return Err(Problem::wrong(wording!(
            "template_file",
            "give a template the one file that it needs, and no other"
        )));
    }
    let filled = template.fill(&given.values)?;
    let written = Written { text: template.text_with(&filled), ..written };
    Ok(written.draft(caller.store(), entrance).await?.of_template(filled))
}
