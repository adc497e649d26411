//! `ChangeWeight`, and the bounds of a conversation's own weight.

use super::checks::{Answered, done, invalid, not_allowed, supervises};
use super::wrong_state;
use crate::command::By;
use crate::domain::{Cx, Domain, State};
use crate::event::Subject;
use crate::outcome::DoneWhat;
use crate::weights::{Bounds, WeightBounds};
use crate::{Channel, ConversationId, Points, Rejected};

pub(super) fn check_bounds(bounds: WeightBounds) -> Result<(), Rejected> {
    for (channel, bounds) in Channel::ALL.into_iter().zip(bounds.own) {
        let Some(Bounds { least, most }) = bounds else { continue };
        let field = format!("bounds[{channel}]");
        if channel == Channel::Voice {
            return invalid(&field, "voice weighs exactly 51: leave it out");
        }
        if least < Points(1) || most < least || most > Points::AGENT_MAX {
            return invalid(&field, format!("{} to {}, use 1 to 100, the least first", least.0, most.0));
        }
    }
    Ok(())
}

pub(super) fn change(
    domain: &mut Domain,
    cx: &mut Cx<'_>,
    id: ConversationId,
    weight: Option<Points>,
    by: &By,
) -> Answered {
    let caller = domain.caller(by)?;
    let no = domain.named_conversation(id)?;
    let conversation = domain.conv(no);
    let owner = match conversation.state {
        State::Waiting | State::Offered => None,
        State::Assigned(owner) => Some(owner),
        _ => return wrong_state(domain, no, "only one that waits or is assigned can weigh something else"),
    };
    if !supervises(by) && (caller.is_none() || caller != owner) {
        return not_allowed("only its owner or a supervisor may do this");
    }
    if let Some(weight) = weight {
        check(domain, conversation.channel, weight)?;
    }
    if let Some(owner) = owner {
        let (agent, before, after) = (domain.agent(owner), conversation.weight, domain.held_for(no, weight));
        let more = after.0.saturating_sub(before.0);
        let pool = domain.pools().of(conversation.channel);
        if more > agent.free(pool) && !domain.settings.overdraft {
            let (load, capacity, weight) = (agent.counted(pool), agent.capacity(), u32::from(more));
            return Err(Rejected::NoCapacity { load, capacity, weight });
        }
        if conversation.own_weight == weight && before == after {
            return done(DoneWhat::Ok, Subject::Conversation(id));
        }
    } else if conversation.own_weight == weight {
        return done(DoneWhat::Ok, Subject::Conversation(id));
    }
    let steps = conversation.seeking.as_deref().map_or(&[][..], |seeking| &seeking.steps);
    domain.check_classes(steps, weight)?;
    domain.change_weight(cx, no, weight, by.clone());
    done(DoneWhat::Ok, Subject::Conversation(id))
}

/// Refuses a weight that a conversation of this channel may not have of its own.
pub(super) fn check(domain: &Domain, channel: Channel, weight: Points) -> Result<(), Rejected> {
    if domain.settings.weight_bounds.allow(channel, weight) {
        return Ok(());
    }
    match domain.settings.weight_bounds.own[channel.index()] {
        Some(Bounds { least, most }) => invalid(
            "weight",
            format!("{}, the domain allows {} to {} for {channel}", weight.0, least.0, most.0),
        ),
        None if channel == Channel::Voice => invalid("weight", "voice weighs exactly 51: leave it out"),
        None => invalid(
            "weight",
            format!("conversations of {channel} have none of their own here: SetWeightBounds allows it"),
        ),
    }
}

#[cfg(test)]
#[path = "weights_test.rs"]
mod tests;
