//! Models per-conversation weights.

use super::Did;
use super::state::{ModelDomain, invalid, not_allowed, wrong_state};
use routing::command::By;
use routing::event::Subject;
use routing::outcome::DoneWhat;
use routing::view::Stage;
use routing::weights::WeightBounds;
use routing::{Channel, ConversationId, EventKind, Points, Rejected};

impl ModelDomain {
    pub fn set_weight_bounds(&mut self, bounds: WeightBounds, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        for (channel, own) in Channel::ALL.into_iter().zip(bounds.own) {
            let sound = own.is_none_or(|own| {
                channel != Channel::Voice && 1 <= own.least.0 && own.least <= own.most && own.most.0 <= 100
            });
            if !sound {
                return Err(invalid(&format!("bounds[{channel}]")));
            }
        }
        if !matches!(by, By::Supervisor(_) | By::System) {
            return Err(not_allowed());
        }
        if self.settings.weight_bounds != bounds {
            self.settings.weight_bounds = bounds;
            self.emit(EventKind::WeightBoundsChanged { bounds, by });
        }
        Ok((DoneWhat::Ok, Subject::Domain(self.id)))
    }

    pub fn check_weight(&self, channel: Channel, weight: Points) -> Result<(), Rejected> {
        match self.settings.weight_bounds.own[channel.index()] {
            Some(own) if own.least <= weight && weight <= own.most => Ok(()),
            _ => Err(invalid("weight")),
        }
    }

    pub fn change_weight(&mut self, id: ConversationId, own: Option<Points>, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        let c = self.conv(id)?;
        let owner = match c.stage {
            Stage::Waiting(_) | Stage::Offered(_) => None,
            Stage::Assigned(owner) => Some(owner),
            _ => return Err(wrong_state(c)),
        };
        let allowed = match &by {
            By::Agent(desk) => owner == Some(desk.agent),
            By::Customer => false,
            By::Supervisor(_) | By::System => true,
        };
        if !allowed {
            return Err(not_allowed());
        }
        if let Some(weight) = own {
            self.check_weight(c.channel, weight)?;
        }
        // What it weighs, and what of that its owner holds.
        let full = own.unwrap_or(self.settings.weights[c.channel.index()]);
        let rests = self.settings.handling.idle[c.channel.index()].filter(|_| c.full.is_some());
        let holds = rests.map_or(full, |rests| rests.min(full));
        let (before, same) = (c.weight, c.own_weight == own);
        if let Some(owner) = owner {
            let more = u32::from(holds.0.saturating_sub(before.0));
            if more > self.free(owner, c.channel) && !self.settings.overdraft {
                let capacity = u32::from(self.people[&owner].settings.capacity.0);
                return Err(Rejected::NoCapacity {
                    load: self.in_the_way(owner, c.channel),
                    capacity,
                    weight: more,
                });
            }
        }
        if same && (owner.is_none() || holds == before) {
            return Ok((DoneWhat::Ok, Subject::Conversation(id)));
        }
        let criteria = c.wish.as_ref().map(|wish| wish.criteria.clone()).unwrap_or_default();
        self.check_classes(&criteria, own)?;
        let c = self.c(id);
        c.own_weight = own;
        if owner.is_some() {
            c.weight = holds;
            c.full = c.full.map(|_| full);
        } else {
            self.end_hold_for(id);
        }
        let held = owner.map(|owner| (owner, holds));
        let channel = self.convs[&id].channel;
        let overdraft = owner.map_or(0, |owner| self.overdraft(owner, channel));
        self.emit(EventKind::WeightChanged { conversation: id, own, held, overdraft, by });
        Ok((DoneWhat::Ok, Subject::Conversation(id)))
    }
}
