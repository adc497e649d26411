//! Tests of the queries on a shard.

use crate::command::Desk;
use crate::expected_wait::{InQueue, Way};
use crate::settings::RoutingMode;
use crate::table_testing::Fixture;
use crate::testing::DOMAIN;
use crate::view::Gate;
use crate::{Channel, Command, LogTime, Priority, Span, feature_level};

#[test]
fn what_is_due_next_is_known_of_each_domain() {
    let mut s = Fixture::new();
    assert_eq!(s.world.shard.next_deadline_of(DOMAIN), None);
    s.offered();
    let made_at = s.world.shard.now();
    assert_eq!(s.world.shard.next_deadline_of(DOMAIN), Some(made_at + Span::seconds(20)), "it rings so long");
}

#[test]
fn a_desk_is_shown_its_agent_and_where_to_go_on() {
    let mut s = Fixture::new();
    s.offered();
    let last = s.world.effects.events.last().expect("it was offered").sequence;
    let seen = s.world.shard.desk(s.a.agent).expect("made");
    assert_eq!((seen.sequence, seen.now), (last, s.world.shard.now()));
    assert_eq!(Some(seen.agent), s.world.shard.agent(s.a.agent));
}

/// Nothing happens for two minutes, and the log has no entry of it: who reads brings the time along.
#[test]
fn a_wait_is_measured_at_the_time_of_the_read() {
    let mut s = Fixture::new();
    s.waiting();
    let arrived_at = s.world.shard.now();
    let before = s.world.shard.clone();
    for waited in [Span::ZERO, Span::seconds(120)] {
        let now = arrived_at + waited;
        let seen = s.world.shard.at(now);
        let expected = seen.expected_wait(s.id).expect("known");
        assert_eq!((expected.now, expected.waited), (now, waited));
        let why = seen.explain_wait(s.id).expect("known");
        assert_eq!(why.now.since(why.arrived_at), waited);
        let of_queue = seen.explain_queue(s.queue).expect("made");
        assert_eq!(of_queue.head.map(|(_, since)| of_queue.now.since(since)), Some(waited));
        let longest_since = s.world.shard.queue(s.queue).and_then(|queue| queue.longest_since);
        assert_eq!(longest_since.map(|since| seen.now_of(DOMAIN).since(since)), Some(waited));
        assert_eq!(seen.desk(s.a.agent).map(|desk| desk.now), Some(now));
        let domain_snapshot = s.world.shard.clone().domain_snapshot(DOMAIN, now).expect("made");
        assert_eq!(
            (domain_snapshot.now(), domain_snapshot.sequence()),
            (now, seen.desk(s.a.agent).expect("made").sequence)
        );
    }
    assert_eq!(s.world.shard.at(LogTime(0)).now_of(DOMAIN), arrived_at, "not before the last entry");
    assert!(s.world.shard == before);
}

/// Who stands first has waited two minutes by now: so long it takes who comes, too.
#[test]
fn an_estimate_goes_by_the_wait_at_the_time_of_the_question() {
    let mut s = Fixture::new();
    s.assigned();
    s.world.start(s.voice);
    let now = s.world.shard.now() + Span::seconds(120);
    let expected = s.world.shard.at(now).expected_on_arrival(s.queue, Channel::Voice, Priority(0));
    let estimate = expected.expect("made").best().and_then(InQueue::estimate).expect("somebody stands there");
    assert_eq!((estimate.way, estimate.wait), (Way::HeadOfLine, Span::seconds(120)));
}

/// It appears once in the inbox of every agent of its queues, until one pulls it.
#[test]
fn an_inbox_shows_what_waits_in_any_of_an_agents_queues() {
    let mut s = Fixture::new();
    s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
    let mode = RoutingMode::Simplified { queues: vec![s.queue, s.plain] };
    let mail = s.world.touchpoint_with(Channel::Email, mode);
    let id = s.world.start(mail);
    let other = s.world.queue();
    let [first, second, both, neither] = [vec![s.queue], vec![s.plain], vec![s.plain, s.queue], vec![other]]
        .map(|queues| s.world.ready(&queues));
    let sees = |s: &Fixture, desk: Desk| {
        s.world.shard.inbox(desk.agent, 9).into_iter().map(|one| one.id).collect::<Vec<_>>()
    };
    for desk in [first, second, both] {
        assert_eq!(sees(&s, desk), [id]);
        // It is not offered, and any agent with spare capacity may pull it.
        let why = s.world.shard.explain_wait(id).expect("known").agents;
        assert!(why.contains(&(desk.agent, Gate::Pull)), "{why:?}");
    }
    assert_eq!(sees(&s, neither), []);
    s.world.ok(Command::Assign { desk: second, conversation: id });
    for desk in [first, second, both] {
        assert_eq!(sees(&s, desk), []);
    }
}

/// Only of what waits it is said who might have it.
#[test]
fn nobody_is_said_to_get_what_does_not_wait() {
    type Row = (fn(&mut Fixture), bool);
    let stages: [Row; 6] = [
        (Fixture::waiting, true),
        (Fixture::offered, false),
        (Fixture::assigned, false),
        (Fixture::wrapping, false),
        (Fixture::closed, false),
        (Fixture::abandoned, false),
    ];
    for (given, waits) in stages {
        let mut s = Fixture::new();
        given(&mut s);
        let why = s.world.shard.explain_wait(s.id).expect("known");
        assert_eq!((why.position > 0, !why.agents.is_empty()), (waits, waits), "{}", s.stage());
    }
}
