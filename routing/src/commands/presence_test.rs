//! Tests of the idle timeout, and of a status forced by a supervisor.

use crate::command::{By, Decline, Desk, Intent};
use crate::handling::Handling;
use crate::presence::{Forced, IDLE};
use crate::settings::DomainSetting;
use crate::table_testing::{Fixture, Row, as_it_is, play};
use crate::testing::{supervisor, through_bytes};
use crate::{Channel, Command, LogTime, Rejected, Span, feature_level};

/// An action on a fixture.
type Act = fn(&mut Fixture);

fn raised(s: &mut Fixture) {
    s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
}

fn after(seconds: u64, by: By) -> Command {
    DomainSetting::IdleTimeout(Some(Span::seconds(seconds))).set(by)
}

fn never(by: By) -> Command {
    DomainSetting::IdleTimeout(None).set(by)
}

/// Idle after a minute.
fn watched(s: &mut Fixture) {
    raised(s);
    s.world.ok(after(60, supervisor()));
}

fn unavailable(reason: &str) -> Intent {
    Intent::Unavailable { reason: reason.to_owned() }
}

fn force(s: &Fixture, intent: Intent, by: By) -> Command {
    Command::ForcePresence { agent: s.a.agent, intent, by }
}

fn own(s: &Fixture, intent: Intent) -> Command {
    Command::SetPresence { agent: s.a.agent, intent, by: By::Agent(s.a) }
}

/// The first desk's agent is held to a coaching.
fn coached(s: &mut Fixture) {
    raised(s);
    s.ready(s.a);
    let command = force(s, unavailable("coaching"), supervisor());
    s.world.ok(command);
}

fn intent(s: &Fixture, desk: Desk) -> Intent {
    s.world.shard.agent(desk.agent).expect("made").intent
}

fn idle_at(s: &Fixture, desk: Desk) -> Option<LogTime> {
    s.world.shard.agent(desk.agent).expect("made").idle_at
}

/// Whether the first desk's agent is idle, some seconds later.
fn is_idle(s: &mut Fixture, seconds: u64) -> bool {
    s.pass(seconds);
    s.world.tick();
    intent(s, s.a) == unavailable(IDLE)
}

#[test]
fn table_of_time_outs() {
    let rows: &[Row] = &[
        ("one", raised, |_| after(60, supervisor()), "done", "IdleTimeoutChanged"),
        ("the same", watched, |_| after(60, By::System), "done", ""),
        ("none", watched, |_| never(supervisor()), "done", "IdleTimeoutChanged"),
        ("none already", raised, |_| never(supervisor()), "done", ""),
        ("the shortest", raised, |_| after(10, supervisor()), "done", "IdleTimeoutChanged"),
        ("too short", raised, |_| after(9, supervisor()), "Invalid", ""),
        ("the longest", raised, |_| after(86_400, supervisor()), "done", "IdleTimeoutChanged"),
        ("too long", raised, |_| after(86_401, supervisor()), "Invalid", ""),
        ("by an agent", raised, |s| after(60, By::Agent(s.a)), "NotAllowed", ""),
        ("by the customer", raised, |_| never(By::Customer), "NotAllowed", ""),
        ("below its level", as_it_is, |_| never(supervisor()), "Level", ""),
        ("somebody is there", watched, |s| Command::NoteActivity { desk: s.a }, "done", ""),
        ("and nobody asks", raised, |s| Command::NoteActivity { desk: s.a }, "done", ""),
        ("at a stale desk", watched, |s| Command::NoteActivity { desk: s.stale() }, "StaleEpoch", ""),
        (
            "at a lost desk",
            |s| {
                watched(s);
                s.lose();
            },
            |s| Command::NoteActivity { desk: s.a },
            "NoLease",
            "",
        ),
    ];
    play(rows);
}

#[test]
fn table_of_forced_presence() {
    let rows: &[Row] = &[
        (
            "another one",
            raised,
            |s| force(s, Intent::Available, supervisor()),
            "done",
            "PresenceForced PresenceChanged",
        ),
        (
            "the one that it has",
            |s| {
                raised(s);
                s.ready(s.a);
            },
            |s| force(s, Intent::Available, supervisor()),
            "done",
            "PresenceForced",
        ),
        ("again", coached, |s| force(s, unavailable("coaching"), By::System), "done", ""),
        ("by itself", raised, |s| force(s, Intent::Available, By::Agent(s.a)), "NotAllowed", ""),
        ("by the customer", raised, |s| force(s, Intent::Available, By::Customer), "NotAllowed", ""),
        ("too long", raised, |s| force(s, unavailable(&"x".repeat(1_025)), supervisor()), "Invalid", ""),
        ("below its level", as_it_is, |s| force(s, Intent::Available, supervisor()), "Level", ""),
        ("its desk sets another", coached, |s| own(s, Intent::Available), "NotAllowed", ""),
        ("its desk sets the same", coached, |s| own(s, unavailable("coaching")), "done", ""),
        (
            "a supervisor sets another",
            coached,
            |s| Command::SetPresence { agent: s.a.agent, intent: Intent::Available, by: supervisor() },
            "done",
            "PresenceForced PresenceChanged",
        ),
        (
            "a supervisor sets the same: it may leave it",
            coached,
            |s| Command::SetPresence { agent: s.a.agent, intent: unavailable("coaching"), by: supervisor() },
            "done",
            "PresenceForced",
        ),
        (
            "it signs out all the same",
            coached,
            |s| Command::CloseSession { desk: s.a },
            "done",
            "LeaseLost PresenceChanged",
        ),
    ];
    play(rows);
}

/// One worked example: docs/integrate/agents.md goes through it with the same numbers.
#[test]
fn nobody_is_there() {
    let mut s = Fixture::new();
    let (ana, ben) = (s.a, s.b);
    raised(&mut s);
    s.world.ok(after(300, supervisor()));
    s.ready(ana);
    s.ready(ben);
    s.pass(240);
    s.world.ok(Command::NoteActivity { desk: ana });
    assert!(!is_idle(&mut s, 59));
    assert_eq!(intent(&s, ben), Intent::Available, "9:04:59");
    assert!(!is_idle(&mut s, 1));
    assert_eq!(intent(&s, ben), unavailable(IDLE), "9:05:00");
    s.pass(60);
    s.waiting();
    assert_eq!(s.rings(s.id), Some(ana.agent), "9:06:00");
    s.world.accept(s.id);
    assert!(!is_idle(&mut s, 840), "9:20:00, and she touched nothing");
    s.world.ok(Command::EndContact { conversation: s.id, by: By::Customer });
    assert!(!is_idle(&mut s, 30), "9:20:30");
    assert_eq!(s.stage(), "closed");
    s.pass(30);
    s.ready(ben);
    assert_eq!(intent(&s, ben), Intent::Available, "9:21:00");
    assert!(!is_idle(&mut s, 269), "9:25:29");
    assert!(is_idle(&mut s, 1), "9:25:30");
    assert_eq!(intent(&s, ben), Intent::Available);
}

/// Whom a conversation is held out to has the time to answer; who misses it shows no sign.
#[test]
fn what_rings_is_answered_first_and_a_miss_is_no_sign() {
    let answers: [(&str, Act, bool); 4] = [
        ("missed", |s| s.pass(10), true),
        ("gone before it", |s| _ = s.world.ok(Command::Abandon { conversation: s.id }), true),
        (
            "rejected",
            |s| {
                let decline = Decline { reason: "busy".to_owned() };
                s.world.ok(Command::Reject { desk: s.a, offer: s.offer, decline });
            },
            false,
        ),
        (
            "accepted",
            |s| {
                s.world.accept(s.id);
            },
            false,
        ),
    ];
    for (what, answer, gone) in answers {
        let mut s = Fixture::new();
        watched(&mut s);
        s.ready(s.a);
        s.pass(50);
        s.waiting();
        s.offer = s.world.offer_of(s.id).expect("offered").0;
        assert_eq!(idle_at(&s, s.a), None, "{what}");
        assert!(!is_idle(&mut s, 11), "{what}: it rings");
        answer(&mut s);
        assert_eq!(is_idle(&mut s, 0), gone, "{what}");
    }
}

/// A failed connection still shows that a person accepted the offer.
#[test]
fn who_accepted_was_there() {
    let mut s = Fixture::new();
    watched(&mut s);
    let mut handling = Handling::default();
    handling.connect[Channel::Voice.index()] = Some(Span::seconds(100));
    s.world.ok(DomainSetting::Handling(handling).set(supervisor()));
    s.offered();
    let (desk, offer) = (s.a, s.offer);
    s.world.ok(Command::Accept { desk, offer });
    assert!(!is_idle(&mut s, 90));
    s.world.ok(Command::ConnectFailed { desk, offer, reason: String::new() });
    s.world.ok(Command::Abandon { conversation: s.id });
    assert!(!is_idle(&mut s, 59));
    assert!(is_idle(&mut s, 1));
}

#[test]
fn the_time_counts_from_the_last_sign() {
    let signs: [(&str, Act); 5] = [
        ("said so", |s| _ = s.world.ok(Command::NoteActivity { desk: s.a })),
        ("said to be available again", |s| s.ready(s.a)),
        ("signed on anew", |s| s.a = s.world.desk(s.a.agent)),
        ("was cut off, and is back", |s| {
            s.lose();
            s.pass(500);
            s.world.tick();
            s.a = s.world.desk(s.a.agent);
        }),
        ("the time-out changed", |s| {
            s.world.ok(never(supervisor()));
            s.world.ok(after(60, supervisor()));
        }),
    ];
    for (what, sign) in signs {
        let mut s = Fixture::new();
        watched(&mut s);
        s.ready(s.a);
        s.pass(59);
        sign(&mut s);
        assert_eq!(idle_at(&s, s.a), Some(LogTime(s.world.time) + Span::seconds(60)), "{what}");
        assert!(!is_idle(&mut s, 59), "{what}");
        assert!(is_idle(&mut s, 1), "{what}");
    }
}

#[test]
fn without_a_time_out_nobody_is_idle_and_nothing_is_kept() {
    let mut s = Fixture::new();
    watched(&mut s);
    s.ready(s.a);
    s.world.ok(Command::NoteActivity { desk: s.a });
    s.world.ok(never(supervisor()));
    assert_eq!(idle_at(&s, s.a), None);
    assert!(!is_idle(&mut s, 100_000));
    s.world.ok(Command::NoteActivity { desk: s.a });
    let kept = s.world.shard.state_hash();
    s.world.ok(after(60, supervisor()));
    assert!(is_idle(&mut s, 60));
    let command = own(&s, Intent::Available);
    s.world.ok(command);
    assert_eq!(intent(&s, s.a), Intent::Available, "the way back");
    assert_ne!(kept, s.world.shard.state_hash());
}

#[test]
fn only_what_says_more_than_the_log_is_worth_an_entry() {
    let mut s = Fixture::new();
    raised(&mut s);
    s.ready(s.a);
    let wants = |s: &Fixture, desk, seconds| {
        s.world.shard.wants_activity(desk, LogTime(s.world.time) + Span::seconds(seconds))
    };
    assert!(!wants(&s, s.a, 1_000), "no time-out");
    s.world.ok(after(60, supervisor()));
    assert_eq!([14, 15, 59].map(|seconds| wants(&s, s.a, seconds)), [false, true, true]);
    assert!(!wants(&s, s.stale(), 59), "another epoch");
    assert!(!wants(&s, s.b, 59), "not available");
    s.offered();
    assert!(!wants(&s, s.a, 59), "it has something in hand");
}

/// An agent with a forced status can return only to that status, even after the system changed it.
#[test]
fn a_forced_presence_stays_until_a_supervisor_sets_another() {
    let mut s = Fixture::new();
    coached(&mut s);
    s.world.ok(Command::CloseSession { desk: s.a });
    s.a = s.world.desk(s.a.agent);
    let command = own(&s, Intent::Available);
    let Rejected::NotAllowed { why } = s.world.refused(command) else { panic!("it left") };
    assert_eq!(
        why,
        "supervisor s holds the agent to unavailable (coaching): ask a supervisor to set another presence"
    );
    let command = own(&s, unavailable("coaching"));
    s.world.ok(command);
    s.world.ok(Command::LogOut { agent: s.a.agent, by: supervisor() });
    s.a = s.world.desk(s.a.agent);
    let command = own(&s, Intent::Available);
    s.world.refused(command);
    let command = force(&s, Intent::Available, supervisor());
    s.world.ok(command);
    s.world.ok(after(60, supervisor()));
    assert!(is_idle(&mut s, 60), "nobody is there, forced or not");
    let command = own(&s, unavailable("lunch"));
    s.world.refused(command);
    s.ready(s.a);
    assert_eq!(intent(&s, s.a), Intent::Available);
}

#[test]
fn presence_is_in_snapshots_and_goes_with_its_agent() {
    let mut s = Fixture::new();
    coached(&mut s);
    s.world.ok(after(60, supervisor()));
    s.ready(s.b);
    s.pass(20);
    s.world.ok(Command::NoteActivity { desk: s.b });
    let due = idle_at(&s, s.b);
    s.world.shard = through_bytes(&mut s.world.shard);
    assert!(due.is_some());
    assert_eq!((idle_at(&s, s.b), s.world.shard.next_deadline()), (due, due));
    let forced = Forced { intent: unavailable("coaching"), by: supervisor() };
    assert_eq!(s.world.shard.agent(s.a.agent).expect("made").forced.as_deref(), Some(&forced));
    s.world.ok(Command::DeleteAgent { agent: s.b.agent });
    assert_eq!(s.world.shard.next_deadline(), None);
}
