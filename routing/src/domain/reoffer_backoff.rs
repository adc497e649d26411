//! The growing pause before an agent that declined or missed a conversation is offered it again: docs/contribute/rules.md,
//! "Exclusion".

use super::{AgentNo, ConvNo, Conversation, Domain};
use crate::settings::limits::EXCLUSIONS_PER_CONVERSATION_MAX;
use crate::{LogTime, Span};
use serde::{Deserialize, Serialize};

/// The pause after an agent's first refusal of a conversation. Each further one doubles it.
const PAUSE_FIRST: Span = Span::seconds(5);
/// The longest pause.
const PAUSE_MAX: Span = Span::seconds(300);

/// For how long an agent is excluded from a conversation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Exclusion {
    pub(crate) lasts: Span,
    /// All of it counts, even if nobody else is left.
    pub(crate) kept: bool,
}

/// An agent's declines and misses of a conversation since it was last assigned.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Refusal {
    agent: AgentNo,
    /// How often it declined or missed it.
    times: u8,
    /// It is not asked before then, even if nobody else is left.
    pause_ends: LogTime,
}

impl Conversation {
    /// When the pause of an agent that declined or missed it ends; it may be over.
    pub(super) fn pause_of(&self, agent: AgentNo) -> LogTime {
        let mut refusals = self.refusals.iter().flat_map(|refusals| refusals.iter());
        refusals.find(|refusal| refusal.agent == agent).map_or(LogTime(0), |refusal| refusal.pause_ends)
    }
}

impl Domain {
    /// An agent is excluded from a conversation for having declined or missed it: it is left alone for a time that doubles
    /// with each refusal, at most for as long as it is excluded.
    pub(super) fn note_refusal(&mut self, now: LogTime, no: ConvNo, agent: AgentNo, exclusion: Exclusion) {
        let refusals = self.conv_mut(no).refusals.get_or_insert_default();
        let known = refusals.iter().position(|refusal| refusal.agent == agent);
        let times = known.map_or(0, |at| refusals.remove(at).times).saturating_add(1);
        if refusals.len() >= EXCLUSIONS_PER_CONVERSATION_MAX {
            let first = refusals.iter().map(|refusal| (refusal.pause_ends, refusal.agent)).min();
            refusals.retain(|refusal| Some((refusal.pause_ends, refusal.agent)) != first);
        }
        let doubled = Span(PAUSE_FIRST.0 << u32::from(times - 1).min(8)).min(PAUSE_MAX);
        let pause = if exclusion.kept { exclusion.lasts } else { doubled.min(exclusion.lasts) };
        refusals.push(Refusal { agent, times, pause_ends: now + pause });
    }
}

#[cfg(test)]
mod tests {
    use crate::command::Decline;
    use crate::decline::DeclineReason;
    use crate::settings::DomainSetting;
    use crate::table_testing::Fixture;
    use crate::testing::{supervisor, through_bytes};
    use crate::{Command, Span, feature_level};

    /// The only agent of a queue declines a call again and again: after how many seconds it rings there each time.
    fn pauses(at_level: u32, reason: &str, times: usize) -> Vec<u64> {
        let mut s = Fixture::new();
        s.world.ok(Command::SetLevel { level: at_level });
        let busy = DeclineReason { reason: "busy".to_owned(), excluded: Span::seconds(30) };
        s.world.ok(DomainSetting::DeclineReasons(vec![busy]).set(supervisor()));
        s.offered();
        let once = |s: &mut Fixture| {
            let (offer, _) = s.world.offer_of(s.id).expect("offered");
            let decline = Decline { reason: reason.to_owned() };
            s.world.ok(Command::Reject { desk: s.a, offer, decline });
            s.world.shard = through_bytes(&mut s.world.shard);
            let rings = (1..=100).find(|_| {
                s.pass(1);
                s.world.tick();
                s.rings(s.id).is_some()
            });
            rings.expect("it rings again")
        };
        (0..times).map(|_| once(&mut s)).collect()
    }

    #[test]
    fn a_lone_agent_who_declines_is_asked_again_after_a_pause_that_grows() {
        assert_eq!(pauses(feature_level::PAUSES - 1, "", 3), [1, 1, 1]);
        assert_eq!(
            pauses(feature_level::PAUSES, "", 6),
            [5, 10, 20, 40, 60, 60],
            "never later than anybody who declines"
        );
    }

    #[test]
    fn the_time_of_a_listed_reason_is_kept_though_nobody_else_is_left() {
        assert_eq!(pauses(feature_level::PAUSES - 1, "busy", 3), [1, 1, 1]);
        assert_eq!(pauses(feature_level::PAUSES, "busy", 3), [30, 30, 30]);
    }

    #[test]
    fn a_miss_counts_as_a_refusal_and_who_comes_is_asked_at_once() {
        let mut s = Fixture::new();
        s.world.ok(Command::SetLevel { level: feature_level::PAUSES });
        s.offered();
        for pause in [5, 10] {
            s.pass(20);
            s.world.tick();
            assert_eq!(s.rings(s.id), None, "missed");
            for at in [pause - 1, 1] {
                assert_eq!(s.rings(s.id), None, "{pause}");
                s.pass(at);
                s.world.tick();
            }
            assert_eq!(s.rings(s.id), Some(s.a.agent), "{pause}");
        }
        let (offer, _) = s.world.offer_of(s.id).expect("offered");
        s.world.ok(Command::Reject { desk: s.a, offer, decline: Decline { reason: String::new() } });
        assert_eq!(s.rings(s.id), None);
        s.ready(s.b);
        assert_eq!(s.rings(s.id), Some(s.b.agent), "somebody else is there");
        // An agent's, it is a new matter for everybody.
        s.world.accept(s.id);
        s.away(s.b);
        s.world.ok(Command::LogOut { agent: s.b.agent, by: supervisor() });
        assert_eq!(s.rings(s.id), Some(s.a.agent));
        let (offer, _) = s.world.offer_of(s.id).expect("offered");
        s.world.ok(Command::Reject { desk: s.a, offer, decline: Decline { reason: String::new() } });
        s.pass(5);
        s.world.tick();
        assert_eq!(s.rings(s.id), Some(s.a.agent));
    }
}
