//! Checks that an action on one of an agent's devices does not end the sessions on the others.

use super::Step;
use crate::event::EventKind;
use crate::{AgentId, Command};

/// A session that ended with another one of the same agent, or that goes on though it ended.
pub(super) fn ended_with_another(step: &Step<'_>) -> Vec<String> {
    let (Some(before), true) = (step.before, step.outcome.is_ok()) else { return Vec::new() };
    let (Command::CloseSession { desk } | Command::LoseLease { desk }) = &step.entry.request.command else {
        return Vec::new();
    };
    let others = before.agents.get(&desk.agent).map_or(&[][..], |agent| &agent.devices);
    let others: Vec<_> = others.iter().filter(|epoch| **epoch != desk.epoch).collect();
    let lost =
        |event: &EventKind| matches!(event, EventKind::LeaseLost { agent, .. } if *agent == desk.agent);
    let mut broken = Vec::new();
    if !others.is_empty() && step.events.iter().any(|event| lost(&event.kind)) {
        broken.push(format!("{} lost its lease with {:?}, {others:?} were live", desk.agent, desk.epoch));
    }
    if step.after.agents.get(&desk.agent).is_some_and(|agent| agent.is_live(desk.epoch)) {
        broken.push(format!("{:?} of {} goes on though it ended", desk.epoch, desk.agent));
    }
    broken
}

/// Agents with more live sessions than the event said that started the last one.
pub(super) fn too_many(step: &Step<'_>) -> Option<String> {
    let joined = step.events.iter().find_map(|event| match &event.kind {
        EventKind::DeviceJoined { agent, live, .. } => Some((*agent, live.as_slice())),
        _ => None,
    });
    let (agent, live): (AgentId, _) = joined?;
    let most = usize::from(step.after.summary.settings.devices);
    (live.len() > most).then(|| format!("{agent} is on {} devices, {most} are allowed", live.len()))
}
