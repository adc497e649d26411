//! A scenario's load.

use super::RUN_MAX;
use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use simulator::centre::Profile;
use std::path::{Path, PathBuf};

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Load {
    /// The count of domains in which calls are offered to a desk.
    pub probes: usize,
    /// A second, in each of them.
    pub calls: f64,
    /// The count of recorded calls with audio, which last for the whole run.
    pub phone_calls: usize,
    /// Without it the load is calls alone.
    pub centre: Option<Centre>,
}

impl Default for Load {
    fn default() -> Self {
        Self { probes: 4, calls: 10.0, phone_calls: 0, centre: None }
    }
}

/// A profile of `centralita-sim centre`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(untagged, expecting = "a profile's name, file or table")]
pub enum Centre {
    Named(PathBuf),
    Inline(toml::Table),
}

impl Load {
    /// Makes a profile's path independent of the working folder.
    pub(super) fn locate(&mut self, scenario: &Path) {
        if let Some(Centre::Named(profile)) = &mut self.centre
            && !Profile::is_shipped(profile)
        {
            let beside = scenario.with_file_name(&*profile);
            *profile = std::path::absolute(&beside).unwrap_or(beside);
        }
    }

    pub(super) fn check(&self) -> Result<()> {
        ensure!((1..=64).contains(&self.probes), "load.probes must be from 1 to 64");
        ensure!((0.1..=50.0).contains(&self.calls), "load.calls must be from 0.1 to 50");
        ensure!(self.phone_calls <= 400, "load.phone_calls must be at most 400");
        Ok(())
    }

    /// The centre's profile. Its customers arrive for as long as a run may last.
    pub fn profile(&self) -> Result<Option<Profile>> {
        let profile = match &self.centre {
            None => return Ok(None),
            Some(Centre::Named(name)) => Profile::read(name),
            Some(Centre::Inline(table)) => {
                let mut table = table.clone();
                table.insert("duration".to_owned(), 1.into());
                Profile::parse(&table.to_string())
            }
        };
        let mut profile = profile.context("load.centre")?;
        profile.duration = RUN_MAX * 2;
        Ok(Some(profile))
    }
}
