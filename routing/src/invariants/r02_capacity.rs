//! the weights of an agent's live offers, assignments and wrap-ups are its load, and automatic routing never exceeds its capacity.

use super::facts;
use super::{DomainHistory, Promise, SOURCE, Step};
use crate::command::Arrival;
use crate::view::OfferView;
use crate::{Channel, Command, EventKind};

/// The invariant with its check.
pub const PROMISE: Promise = Promise {
    id: "R-2",
    text: "the weights of an agent's live offers, assignments and wrap-ups are its load, and automatic routing never exceeds its capacity",
    source: SOURCE,
    prevents: "three instances each read 'under limit'",
    check,
};

fn check(step: &Step<'_>, _: &DomainHistory) -> Vec<String> {
    let mut broken = Vec::new();
    for agent in step.agents() {
        let offered: u32 = agent.offers.iter().map(|offer| u32::from(offer.weight.0)).sum();
        let held: u32 = agent.holdings.iter().map(|holding| u32::from(holding.weight.0)).sum();
        if offered + held != agent.load {
            broken.push(format!("{}: load is {}, offers {offered} + held {held}", agent.id, agent.load));
        }
        let capacity = u32::from(agent.settings.capacity.0);
        let before = step.before.and_then(|view| view.agents.get(&agent.id)).map_or(0, |a| a.load);
        let by_a_human = matches!(
            step.entry.request.command,
            Command::Assign { .. }
                | Command::Start(Arrival { owner: Some(_), .. })
                | Command::Transfer { .. }
                | Command::Consult { .. }
                | Command::Accept { .. }
                | Command::Connected { .. }
                | Command::ChangeWeight { .. }
        ) && step.after.summary.settings.overdraft;
        let is_urgent = matches!(
            step.entry.request.command,
            Command::Start(Arrival { owner: Some(_), ignores_capacity: true, .. })
        );
        let woken = step.events.iter().any(|event| {
            matches!(&event.kind, EventKind::IdleChanged { agent: of, idle: false, .. } if *of == agent.id)
        });
        // What can be interrupted is laid aside for a call; whether it was offered above the capacity is seen below.
        let firm = facts::counted(step.after, agent, Channel::Voice, |_| false);
        if firm > capacity && agent.load > before && !by_a_human && !is_urgent && !woken {
            broken.push(format!("{}: load {before} became {} of {capacity}", agent.id, agent.load));
        }
    }
    for (conversation, offer) in facts::offers_made(step) {
        let channels = step.after.summary.settings.weights[conversation.channel.index()];
        let weighs = conversation.own_weight.unwrap_or(channels);
        if offer.weight != weighs {
            broken.push(format!(
                "{} takes {} points, {} weighs {}",
                offer.id, offer.weight.0, conversation.id, weighs.0
            ));
        }
    }
    let automatic = facts::offers_made(step).into_iter().filter(|(_, offer)| offer.transfer.is_none());
    for (conversation, offer) in automatic {
        // As it was then: what was offered after it may be of more weight to the agent.
        let later = |other: &OfferView| other.id > offer.id;
        let over = step.after.agents.get(&offer.agent).is_some_and(|agent| {
            let counted = facts::counted(step.after, agent, conversation.channel, later);
            counted > u32::from(agent.settings.capacity.0)
        });
        if over {
            broken.push(format!("{} was made to {} above its capacity", offer.id, offer.agent));
        }
    }
    broken
}
