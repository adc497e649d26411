//! A workspace's configuration as files: export, plan and apply. Files name things, and hold no ids and no secrets.
//!
//! [`sections`] lists the parts of a configuration. Each implements [`item::Item`], and the rest is common to all.

mod apply;
mod cluster_json;
mod comparison;
mod differences;
mod files;
mod item;
mod names;
mod outcome;
mod plan;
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
    }
}

inputs! {
    pub(crate) struct ExportQuery {
        /// A section to include regardless of its size, such as `articles`.
        #[serde(default)]
        large_section: Optional<String>,
    }
}

pub(super) async fn export(Call { caller, .. }: &Call, query: ExportQuery) -> Result<Export> {
    let wanted = query.large_section.0;
    let hold = |_| caller.tier.limiter.hold(1, "large exports at once", &caller.user.account);
    let _slot = wanted.as_ref().map(hold).transpose()?;
    let names = Names::load(caller).await?;
    let mut export = Export { configuration: Files::default(), left_out: Vec::new(), too_large: Vec::new() };
    for section in SECTIONS {
        if !caller.has(section.right) {
            export.left_out.push(section.key);
        } else if wanted.as_deref() != Some(section.key) && (section.is_large)(caller).await? {
            export.too_large.push(section.key);
        } else {
            export.configuration.insert(section, (section.export)(caller, &names).await?);
        }
    }
    Ok(export)
}
