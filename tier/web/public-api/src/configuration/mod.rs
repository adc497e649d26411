//! A workspace's configuration as files: export, plan and apply. Files name things, and hold no ids and no secrets.
//!
//! [`sections`] lists the parts of a configuration. Each implements [`item::Item`], and the rest is common to all.

mod apply;
mod cluster_json;
mod comparison;
mod content;
mod deletions;
mod differences;
mod files;
mod item;
mod names;
mod outcome;
mod plan;
mod references;
pub(super) mod replays;
mod run;
mod secrets;
mod section;
mod sections;

pub(super) use apply::apply;

pub(super) use plan::plan;
pub(super) use sections::RIGHTS;

use super::call::Call;
use super::values::{Optional, inputs, outputs};
use files::Files;
use names::Names;
use sections::SECTIONS;
use web_base::Result;

outputs! {
    #[schemars(rename = "ConfigurationExport")]
    pub(crate) struct Export {
        configuration: Files,
        /// The sections for which the key lacks the right.
        left_out: Vec<&'static str>,
        /// The sections that are left out for their size. Ask for each with `large_section`.
        too_large: Vec<&'static str>,
        /// Present if the `large_section` has further files. Ask for them with this as `from_item`.
        #[serde(skip_serializing_if = "Option::is_none")]
        next_item: Option<usize>,
    }
}

inputs! {
    pub(crate) struct ExportQuery {
        /// A section to include regardless of its size, such as `articles`.
        #[serde(default)]
        large_section: Optional<String>,
        /// The `next_item` of the previous response. The other sections are then left out.
        #[serde(default)]
        from_item: Optional<usize>,
    }
}

pub(super) async fn export(Call { caller, .. }: &Call, query: ExportQuery) -> Result<Export> {
    let wanted = query.large_section.0;
    let hold = |_| caller.tier.limiter.hold(1, "large exports at once", &caller.user.account);
    let _slot = wanted.as_ref().map(hold).transpose()?;
    let names = Names::load(caller).await?;
    let mut export = Export {
        configuration: Files::default(),
        left_out: Vec::new(),
        too_large: Vec::new(),
        next_item: None,
    };
    for section in SECTIONS {
        let is_wanted = wanted.as_deref() == Some(section.key);
        if query.from_item.0.is_some() && !is_wanted {
            continue;
        }
        if !caller.has_everywhere(section.right) {
            export.left_out.push(section.key);
        } else if !is_wanted && (section.is_large)(caller).await? {
            export.too_large.push(section.key);
        } else {
            let part = (section.export)(caller, &names, query.from_item.0.unwrap_or(0)).await?;
            export.configuration.insert(section, part.items);
            export.next_item = export.next_item.or(part.next_item);
        }
    }
    Ok(export)
}
