//! The setting `channel_rules`: channels that agents are not offered while they work on others.

use super::checks::invalid;
use super::domain_settings::look_at_lines;
use crate::channel_rules::ChannelRule;
use crate::channel_rules::limits::CHANNEL_RULES_MAX;
use crate::domain::{AgentNo, BlockedChannels, Domain};
use crate::{ChannelSet, Rejected};

/// The rules have changed.
pub(super) fn follow(domain: &mut Domain) {
    let after = BlockedChannels::new(&domain.settings.channel_rules);
    let before = std::mem::replace(&mut domain.index.0.blocks, after);
    let changed = before.differs_during(after);
    let concerned = domain.agents.iter().filter(|agent| agent.works_on().0 & changed.0 != 0);
    let concerned: Vec<AgentNo> = concerned.map(|agent| agent.no).collect();
    for agent in concerned {
        domain.refresh(agent);
    }
    // What they have and what rings is theirs to keep; what waits may be for them now.
    for channel in before.without(after).iter() {
        look_at_lines(domain, channel as u8);
    }
}

pub(super) fn check(rules: &[ChannelRule]) -> Result<(), Rejected> {
    if rules.len() > CHANNEL_RULES_MAX {
        return invalid("rules", format!("{} rules, at most {CHANNEL_RULES_MAX} are kept", rules.len()));
    }
    for (place, rule) in rules.iter().enumerate() {
        for (name, set) in [("channels", rule.channels), ("during", rule.during)] {
            if set.0 == 0 || set.0 & !ChannelSet::ALL.0 != 0 {
                return invalid(
                    &format!("rules.rules[{place}].{name}"),
                    "name at least one channel, known ones",
                );
            }
        }
    }
    Ok(())
}
