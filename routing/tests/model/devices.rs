//! Agents on several devices: "Several devices" of the rules.

use super::Did;
use super::state::{ModelDomain, Person, invalid, not_allowed};
use routing::command::{By, Desk};
use routing::event::Subject;
use routing::outcome::DoneWhat;
use routing::{Epoch, EventKind};

impl Person {
    /// A session that is live, where there is one; else the latest.
    pub fn present(&self) -> Epoch {
        self.live.last().copied().unwrap_or(self.epoch)
    }

    /// As it is shown: nothing where the latest alone is live.
    pub fn devices(&self) -> Vec<Epoch> {
        if self.live == [self.epoch] { Vec::new() } else { self.live.clone() }
    }
}

impl ModelDomain {
    pub fn set_devices(&mut self, most: u8, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        if most == 0 || most > 4 {
            return Err(invalid("most"));
        }
        if !matches!(by, By::Supervisor(_) | By::System) {
            return Err(not_allowed());
        }
        if self.settings.devices != most {
            self.settings.devices = most;
            self.emit(EventKind::DevicesChanged { most, by });
        }
        Ok((DoneWhat::Ok, Subject::Domain(self.id)))
    }

    /// A session ends. Whether it was not the last one, so that nothing else follows.
    pub fn goes_on_elsewhere(&mut self, desk: Desk, silent: bool) -> bool {
        let person = self.p(desk.agent);
        if person.live.len() == 1 {
            return false;
        }
        person.live.retain(|epoch| *epoch != desk.epoch);
        self.emit(EventKind::DeviceLeft { agent: desk.agent, epoch: desk.epoch, silent });
        true
    }
}
