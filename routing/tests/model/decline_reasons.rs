//! Models exclusion times: "Reasons for a decline" in the specification.

use super::Did;
use super::config::MONTH;
use super::state::{ModelDomain, invalid, not_allowed};
use routing::command::By;
use routing::decline::DeclineReason;
use routing::event::Subject;
use routing::outcome::DoneWhat;
use routing::{EventKind, Span};
use std::collections::BTreeSet;

impl ModelDomain {
    pub fn set_decline_reasons(&mut self, reasons: Vec<DeclineReason>, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        let once: BTreeSet<&str> = reasons.iter().map(|one| one.reason.as_str()).collect();
        let in_bounds = |one: &DeclineReason| (1..=64).contains(&one.reason.len()) && one.excluded <= MONTH;
        if reasons.len() > 32 || once.len() < reasons.len() || !reasons.iter().all(in_bounds) {
            return Err(invalid("reasons"));
        }
        if !matches!(by, By::Supervisor(_) | By::System) {
            return Err(not_allowed());
        }
        if reasons != self.settings.decline_reasons {
            self.settings.decline_reasons.clone_from(&reasons);
            self.emit(EventKind::DeclineReasonsChanged { reasons, by });
        }
        Ok((DoneWhat::Ok, Subject::Domain(self.id)))
    }

    /// How long this reason excludes an agent, and whether the domain lists it.
    pub fn excluded_by(&self, given: &str) -> (Span, bool) {
        for one in &self.settings.decline_reasons {
            if one.reason == given {
                return (one.excluded, true);
            }
        }
        (self.settings.exclude_rejected, false)
    }
}
