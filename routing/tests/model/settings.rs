//! Models changes of settings. They are applied to a copy, which is kept only if all are valid.

use super::Did;
use super::state::{ModelDomain, invalid, not_allowed, unknown};
use routing::command::By;
use routing::event::Subject;
use routing::outcome::DoneWhat;
use routing::settings::{DomainSetting, DomainSettings, QueueSetting, QueueSettings};
use routing::{EventKind, QueueId, feature_level};

impl ModelDomain {
    pub fn change_domain(&mut self, settings: Vec<DomainSetting>, by: By) -> Did {
        let supervises = self.caller(&by)?;
        let mut names: Vec<&str> = settings.iter().map(DomainSetting::name).collect();
        if has_twice(&names) {
            return Err(invalid("twice"));
        }
        let (mut copy, mut basics, mut changed) = (self.clone(), self.settings.clone(), Vec::new());
        for setting in settings.iter().filter(|setting| setting.is_basic()) {
            changed.extend(basics.set(setting.clone()).then(|| setting.name()));
        }
        if !changed.is_empty() {
            copy.update_domain(basics)?;
        }
        for setting in settings {
            let (name, before, by) = (setting.name(), copy.sequence, by.clone());
            match setting {
                DomainSetting::Schedule(name, schedule) => copy.set_schedule(name, schedule, by)?,
                DomainSetting::ChannelRules(value) => copy.set_channel_rules(value, by)?,
                DomainSetting::Handling(value) => copy.set_handling(value, by)?,
                DomainSetting::OfferRateLimit(value) => copy.set_pace(value, by)?,
                DomainSetting::Callback(value) => copy.set_callback(value, by)?,
                DomainSetting::WeightBounds(value) => copy.set_weight_bounds(value, by)?,
                DomainSetting::IdleTimeout(value) => copy.set_idle_timeout(value, by)?,
                DomainSetting::Interruptible(value) => copy.set_interruptible(value, by)?,
                DomainSetting::Devices(value) => copy.set_devices(value, by)?,
                DomainSetting::DeclineReasons(value) => copy.set_decline_reasons(value, by)?,

                plain => {
                    changed.extend(copy.settings.set(plain).then_some(name));
                    continue;
                }
            };
            changed.extend((copy.sequence != before).then_some(name));
        }
        super::config::check_domain(&copy.settings)?;
        if !supervises {
            return Err(not_allowed());
        }
        *self = copy;
        names.retain(|name| changed.contains(name));
        self.changed(Subject::Domain(self.id), &names, by)
    }

    pub fn change_queue(&mut self, id: QueueId, settings: Vec<QueueSetting>, by: By) -> Did {
        let supervises = self.caller(&by)?;
        let mut basics = self.queues.get(&id).ok_or_else(|| unknown("queue", id))?.settings.clone();
        let mut names: Vec<&str> = settings.iter().map(QueueSetting::name).collect();
        if has_twice(&names) {
            return Err(invalid("twice"));
        }
        let (mut copy, mut changed) = (self.clone(), Vec::new());
        for setting in settings.iter().filter(|setting| setting.is_basic()) {
            changed.extend(basics.set(setting.clone()).then(|| setting.name()));
        }
        if !changed.is_empty() {
            copy.update_queue(id, basics)?;
        }
        for setting in settings {
            let (name, before, by) = (setting.name(), copy.sequence, by.clone());
            match setting {
                QueueSetting::Policy(policy) => copy.set_policy(id, policy, by)?,
                QueueSetting::Hours(hours) => copy.set_hours(id, hours, by)?,
                QueueSetting::SimultaneousOffers(agents) => copy.set_ring(id, agents, by)?,
                plain => {
                    changed
                        .extend(copy.queues.get_mut(&id).expect("known").settings.set(plain).then_some(name));
                    continue;
                }
            };
            changed.extend((copy.sequence != before).then_some(name));
        }
        super::config::check_queue(&copy.queues[&id].settings)?;
        if !supervises {
            return Err(not_allowed());
        }
        *self = copy;
        names.retain(|name| changed.contains(name));
        self.changed(Subject::Queue(id), &names, by)
    }

    pub fn replace_domain_basics(&mut self, settings: &DomainSettings) -> Did {
        let (before, by) = (self.settings.each(), self.by.clone().unwrap_or(By::System));
        self.update_domain(self.settings.clone().with_basics(settings))?;
        let other = self.settings.each().into_iter().filter(|setting| !before.contains(setting));
        self.changed(Subject::Domain(self.id), &other.map(|setting| setting.name()).collect::<Vec<_>>(), by)
    }

    pub fn replace_queue_basics(&mut self, id: QueueId, settings: &QueueSettings) -> Did {
        let present = self.queues.get(&id).map(|line| line.settings.clone()).unwrap_or_default();
        let (before, by) = (present.each(), self.by.clone().unwrap_or(By::System));
        self.update_queue(id, present.with_basics(settings))?;
        let other = self.queues[&id].settings.each().into_iter().filter(|setting| !before.contains(setting));
        self.changed(Subject::Queue(id), &other.map(|setting| setting.name()).collect::<Vec<_>>(), by)
    }

    fn changed(&mut self, of: Subject, names: &[&str], by: By) -> Did {
        if self.level >= feature_level::SETTINGS && !names.is_empty() {
            self.emit(EventKind::SettingsChanged {
                of,
                names: names.iter().map(ToString::to_string).collect(),
                by,
            });
        }
        Ok((DoneWhat::Ok, of))
    }
}

fn has_twice(names: &[&str]) -> bool {
    (0..names.len()).any(|place| names[..place].contains(&names[place]))
}
