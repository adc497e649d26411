//! Applies a what-if's changes of settings to a configuration. Whatever they do not name stays as it was on the day.

use prost_reflect::DynamicMessage;
use proto::v1;
use serde_json::Value;
use std::collections::BTreeSet;
use web_base::Result;
use web_base::cluster::{self, json};
use workforce::configuration::Configuration;
use workforce::what_if::{Fields, QueueChange, SettingsChange};

pub fn apply(configuration: &mut Configuration, changes: &[SettingsChange]) -> Result {
    for change in changes {
        match change {
            SettingsChange::Routing { settings } => {
                let domain = configuration.domain.get_or_insert_default();
                replace_fields("DomainSettings", &mut domain.settings, settings)?;
            }
            SettingsChange::Queue(change) => {
                if let Some(queue) = configuration.queues.iter_mut().find(|queue| queue.id == change.queue) {
                    change_queue(queue, change)?;
                }
            }
            SettingsChange::Hours { name, schedule } => {
                let mut known = v1::KnownSchedule { name: name.clone(), ..Default::default() };
                replace_fields("Schedule", &mut known.schedule, schedule)?;
                configuration.schedules.retain(|former| former.name != *name);
                configuration.schedules.push(known);
            }
        }
    }
    Ok(())
}

/// Adds the queues and schedules that were created after a day, so that changes can refer to them.
pub(super) fn add_newer(day: &mut Configuration, current: &Configuration) {
    for known in &current.schedules {
        if day.schedules.iter().all(|own| own.name != known.name) {
            day.schedules.push(known.clone());
        }
    }
    for queue in &current.queues {
        if day.queues.iter().all(|own| own.id != queue.id) {
            add_members(day, current, &queue.id);
            day.queues.push(queue.clone());
        }
    }
}

fn add_members(day: &mut Configuration, current: &Configuration, queue: &String) {
    let is_member =
        |agent: &&v1::Agent| agent.settings.iter().any(|settings| settings.queues.contains(queue));
    let members: BTreeSet<&String> = current.agents.iter().filter(is_member).map(|agent| &agent.id).collect();
    for agent in day.agents.iter_mut().filter(|agent| members.contains(&agent.id)) {
        agent.settings.get_or_insert_default().queues.push(queue.clone());
    }
}

fn change_queue(queue: &mut v1::Queue, change: &QueueChange) -> Result {
    if let Some(fields) = &change.settings {
        replace_fields("QueueSettings", &mut queue.settings, fields)?;
        // Without wrap-up there is no time to choose a disposition, and the router refuses to require one.
        let settings = queue.settings.get_or_insert_default();
        settings.disposition_required &= settings.wrap_up_max_ms > 0;
    }
    if let Some(fields) = &change.policy {
        replace_fields("Policy", &mut queue.policy.get_or_insert_default().policy, fields)?;
    }
    if let Some(fields) = &change.hours {
        let hours = &mut queue.hours.get_or_insert_default().hours;
        replace_fields("Hours", hours, fields)?;
        hours.take_if(|hours| hours.schedule.is_empty());
    }
    Ok(())
}

/// A message of the cluster's API, whose type has this name, as JSON.
pub fn to_json(name: &str, message: &impl prost::Message) -> Value {
    let mut dynamic = DynamicMessage::new(cluster::message(name));
    dynamic.transcode_from(message).expect("the descriptor is the message's own");
    json::write(&dynamic)
}

/// A field that is `null` gets its default.
fn replace_fields<T: prost::Message + Default>(
    name: &str,
    message: &mut Option<T>,
    fields: &Fields,
) -> Result {
    let mut whole = to_json(name, &message.take().unwrap_or_default());
    if let Value::Object(own) = &mut whole {
        own.extend(fields.clone());
        own.retain(|_, value| !value.is_null());
    }
    let changed = json::read(cluster::message(name), &whole)?;
    *message = Some(changed.transcode_to().expect("the descriptor is the message's own"));
    Ok(())
}
