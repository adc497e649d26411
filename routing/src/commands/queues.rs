//! `CreateQueue`, `ChangeQueue` and `UpdateQueue`.

use super::checks::{Answered, done, each_once, supervisors_only};
use super::{policy, validate};
use crate::command::By;
use crate::domain::{AgentNo, Cx, Derived, Domain, Queue, QueueNo, unknown};
use crate::event::{EventKind, Subject};
use crate::outcome::DoneWhat;
use crate::settings::limits::QUEUES_MAX;
use crate::settings::{QueueSetting, QueueSettings};
use crate::{QueueId, Rejected, Version};
use std::sync::Arc;

pub(super) fn create(domain: &mut Domain, cx: &mut Cx<'_>, settings: &QueueSettings) -> Answered {
    validate::queue(settings)?;
    if domain.queues.len() as u64 >= QUEUES_MAX {
        return Err(full("queues of the domain", QUEUES_MAX));
    }
    domain.counters.queue += 1;
    let no = QueueNo(domain.counters.queue);
    let index = Derived::default();
    domain.queues.insert(Queue {
        no,
        version: Version(0),
        settings: settings.clone(),
        paused: false,
        policies: Arc::default(),
        hours: None,

        index,
    });
    let id = no.id(domain.id);
    domain.emit(cx, EventKind::QueueCreated(id));
    done(DoneWhat::Queue(id), Subject::Queue(id))
}

pub(super) fn change(
    domain: &mut Domain,
    cx: &mut Cx<'_>,
    id: QueueId,
    settings: &[QueueSetting],
    by: &By,
) -> Answered {
    domain.caller(by)?;
    let no = domain.named_queue(id)?;
    each_once(settings.iter().map(QueueSetting::name))?;
    let queue = domain.queue(no);
    let (mut wanted, mut changed) = (queue.settings.clone(), Vec::new());
    for setting in settings {
        let differs = match setting {
            QueueSetting::Policy(policy) => {
                policy::check(domain, id, policy)?;
                queue.policies.present().map_or(!policy.is_empty(), |present| present != policy)
            }
            QueueSetting::Hours(Some(hours)) if !domain.schedules.contains_key(&hours.schedule) => {
                return Err(unknown("schedule", &hours.schedule));
            }
            QueueSetting::Hours(hours) => queue.hours.as_ref().map(|kept| &kept.hours) != hours.as_ref(),
            field => wanted.set(field.clone()),
        };
        changed.extend(differs.then_some(setting));
    }
    validate::queue(&wanted)?;
    supervisors_only(by)?;
    for setting in &changed {
        if let QueueSetting::Policy(policy) = setting {
            policy::check_possible(domain, no, policy)?;
        }
    }

    if changed.iter().any(|setting| setting.is_basic()) {
        replace(domain, cx, no, wanted);
    } else {
        domain.queue_mut(no).settings = wanted;
    }
    for setting in &changed {
        match setting {
            QueueSetting::Policy(policy) => policy::set(domain, cx, no, policy, by),
            QueueSetting::Hours(hours) => {
                domain.emit(cx, EventKind::HoursChanged { queue: id, hours: hours.clone(), by: by.clone() });
                domain.keep_hours(cx, no, hours.clone());
            }
            QueueSetting::SimultaneousOffers(agents) => {
                domain.emit(cx, EventKind::RingChanged { queue: id, agents: *agents, by: by.clone() });
            }
            _ => {}
        }
    }
    domain.settings_changed(
        cx,
        Subject::Queue(id),
        changed.iter().map(|setting| setting.name()).collect(),
        by,
    );
    done(DoneWhat::Ok, Subject::Queue(id))
}

pub(super) fn update(
    domain: &mut Domain,
    cx: &mut Cx<'_>,
    id: QueueId,
    settings: &QueueSettings,
) -> Answered {
    validate::queue(settings)?;
    let no = domain.named_queue(id)?;
    let (mut wanted, mut changed) = (domain.queue(no).settings.clone(), settings.each());
    changed.retain(|setting| setting.is_basic() && wanted.set(setting.clone()));
    let by = cx.by.clone().unwrap_or(By::System);
    replace(domain, cx, no, wanted);
    domain.settings_changed(cx, Subject::Queue(id), changed.iter().map(QueueSetting::name).collect(), &by);
    done(DoneWhat::Ok, Subject::Queue(id))
}

/// Stores settings, and orders the queue's agents again if they are picked in another way.
fn replace(domain: &mut Domain, cx: &mut Cx<'_>, no: QueueNo, settings: QueueSettings) {
    let repick = domain.queue(no).settings.pick != settings.pick;
    domain.settle_order(no);
    let listed: Vec<AgentNo> = if repick {
        domain.queue(no).index.0.ready.keys().iter().map(|key| key.agent).collect()
    } else {
        Vec::new()
    };
    for agent in &listed {
        domain.unlist(*agent);
    }
    domain.queue_mut(no).settings = settings;
    for agent in listed {
        domain.refresh(agent);
    }
    domain.emit(cx, EventKind::QueueChanged(no.id(domain.id)));
}

/// The refusal of one more.
pub(super) fn full(what: &str, limit: u64) -> Rejected {
    Rejected::Full { what: what.to_owned(), limit, remedy: "delete some, or use another domain".to_owned() }
}
