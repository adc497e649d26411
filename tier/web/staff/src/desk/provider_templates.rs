//! The templates that a touchpoint's provider has approved.

use crate::touchpoints::settings::{OfTouchpoint, own};
use channels::templates::{FilledTemplate, Template};
use messages::content::message::Draft;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use messages::wording;
use web_base::Caller;
use web_base::api::Written;
use web_base::{Problem, Result};
use web_services::providers::template_cache;

const LIST_AGE_MAX_MS: i64 = 300_000;
/// For a template that the list lacks. Another instance may have offered it from a newer list.
const RECHECK_AGE_MAX_MS: i64 = 10_000;

async fn find(
    caller: &Caller,
    touchpoint_config: &TouchpointConfig,
    given: &FilledTemplate,
) -> Result<Template> {
    messages::base::limits::required("name", &given.name)?;
    let is_meant = |template: &&Template| template.name == given.name && template.language == given.language;
    for age_max_ms in [LIST_AGE_MAX_MS, RECHECK_AGE_MAX_MS] {
        let templates = template_cache::get(&caller.tier, touchpoint_config, age_max_ms).await?;
        if let Some(template) = templates.iter().find(is_meant) {
            return Ok(template.clone());
        }
    }
    Err(Problem::wrong(wording!("no_template", "the provider has no such approved template: choose another")))
}

pub(crate) async fn list(caller: &Caller, request: OfTouchpoint) -> Result<Vec<Template>> {
    let touchpoint_config = own(caller, &request.touchpoint).await?;
    let mut templates =
        template_cache::get(&caller.tier, &touchpoint_config, LIST_AGE_MAX_MS).await?.to_vec();
    templates.sort_by(|one, other| (&one.name, &one.language).cmp(&(&other.name, &other.language)));
    Ok(templates)
}

/// A message whose text is that of an approved template. Call it outside any transaction.
pub(crate) async fn draft(
    caller: &Caller,
    touchpoint_config: &TouchpointConfig,
    given: FilledTemplate,
    written: Written,
) -> Result<Draft> {
    let template = find(caller, touchpoint_config, &given).await?;
    let files = written.uploads.len() + usize::from(written.file.is_some());
    if files != usize::from(!template.file_types.is_empty()) {
        return Err(Problem::wrong(wording!(
            "template_file",
            "give a template the one file that it needs, and no other"
        )));
    }
    let filled = template.fill(&given.values)?;
    let written = Written { text: template.text_with(&filled), ..written };
    Ok(written.draft(caller.store(), touchpoint_config).await?.of_template(filled))
}
