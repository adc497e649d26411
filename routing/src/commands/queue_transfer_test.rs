//! A conversation that an agent transfers to a queue is offered to other agents first.

use crate::command::{By, Decline, TransferFallback, TransferTarget};
use crate::table_testing::Fixture;
use crate::testing::supervisor;
use crate::{AgentId, Command, Span, feature_level};

/// The agent at whose desk it rings.
fn rings_at(s: &Fixture) -> Option<AgentId> {
    s.world.offer_of(s.id).map(|(_, agent)| agent)
}

/// The first desk's call, at this level; nobody else is available.
fn alone(level: u32) -> Fixture {
    let mut s = Fixture::new();
    s.world.ok(Command::SetLevel { level });
    s.assigned();
    s
}

fn hand_on(s: &mut Fixture, target: TransferTarget, fallback: TransferFallback, by: By) {
    s.world.ok(Command::Transfer { conversation: s.id, target, fallback, by, criteria: None });
}

fn to_plain(s: &mut Fixture, by: By) {
    hand_on(s, TransferTarget::Queue(s.plain), TransferFallback::Source, by);
}

#[test]
fn a_queue_s_next_call_is_not_the_one_that_an_agent_just_handed_on() {
    for by_supervisor in [false, true] {
        let by = |s: &Fixture| if by_supervisor { supervisor() } else { By::Agent(s.a) };

        let mut s = alone(feature_level::RELEASED);
        let who = by(&s);
        to_plain(&mut s, who);
        assert_eq!(rings_at(&s), Some(s.a.agent), "as it was before");

        let mut s = alone(feature_level::HANDED_ON);
        let who = by(&s);
        to_plain(&mut s, who);
        s.pass(59);
        s.world.tick();
        assert_eq!(rings_at(&s), None, "nobody else is there, and it rests all the same");
        s.pass(1);
        s.world.tick();
        assert_eq!(rings_at(&s), Some(s.a.agent));

        let mut s = alone(feature_level::HANDED_ON);
        s.ready(s.b);
        let who = by(&s);
        to_plain(&mut s, who);
        assert_eq!(rings_at(&s), Some(s.b.agent));
    }
}

#[test]
fn what_nobody_took_and_falls_back_to_a_queue_was_handed_on_too() {
    for (level, back) in [(feature_level::RELEASED, true), (feature_level::HANDED_ON, false)] {
        let mut s = alone(level);
        s.ready(s.b);
        let (to_b, by) = (TransferTarget::Agent(s.b.agent), By::Agent(s.a));
        let to_plain = TransferFallback::Queue(s.plain);
        hand_on(&mut s, to_b, to_plain, by);
        let offer = s.world.offer_of(s.id).expect("it rings").0;
        s.world.ok(Command::Reject { desk: s.b, offer, decline: Decline { reason: String::new() } });
        assert_eq!(rings_at(&s), back.then_some(s.a.agent), "level {level}");
    }
}

#[test]
fn a_domain_that_excludes_nobody_rings_at_once() {
    let mut s = alone(feature_level::HANDED_ON);
    s.set(|settings| settings.exclude_rejected = Span::ZERO);
    let by = By::Agent(s.a);
    to_plain(&mut s, by);
    assert_eq!(rings_at(&s), Some(s.a.agent));
}
