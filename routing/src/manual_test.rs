//! Tests the examples in `docs/integrate`.

use crate::command::{By, Decline, Desk, Intent, TransferFallback, TransferTarget};
use crate::criteria::Criteria;
use crate::event::{Ending, Place};
use crate::outcome::{DoneWhat, Landing};
use crate::settings::limits::HOPS_MAX;
use crate::settings::{
    AcceptMode, DomainSettings, PickPolicy, QueueSettings, RankPolicy, RoutingMode, ToQueue,
    TouchpointSettings, WrapUpHold,
};
use crate::table_testing::{Fixture, names, requires};
use crate::testing::DOMAIN;
use crate::view::{ConversationView, Stage};
use crate::{
    AccountId, AgentId, Channel, Command, ConversationId, DomainId, EventKind, LogTime, Points, Priority,
    QueueId, Rejected, Span, TouchpointId, feature_level,
};

pub(crate) fn fixture() -> Fixture {
    let mut s = Fixture::new();
    s.world.ok(Command::SetLevel { level: feature_level::LATEST });
    s
}

pub(crate) fn seen(s: &Fixture, id: ConversationId) -> ConversationView {
    s.world.shard.conversation(id).expect("known")
}

/// After so many seconds, what happened by itself.
pub(crate) fn later(s: &mut Fixture, seconds: u64) -> String {
    s.pass(seconds);
    s.world.tick();
    s.world.events().join(" ")
}

/// What comes of a command.
pub(crate) fn done(s: &mut Fixture, command: Command) -> String {
    s.world.ok(command);
    s.world.events().join(" ")
}

pub(crate) fn from_now(s: &Fixture, seconds: u64) -> LogTime {
    LogTime(s.world.time) + Span::seconds(seconds)
}

pub(crate) fn declines(s: &mut Fixture, desk: Desk) {
    let (offer, agent) = s.world.offer_of(s.id).expect("offered");
    assert_eq!(agent, desk.agent);
    s.world.ok(Command::Reject { desk, offer, decline: Decline { reason: "busy".to_owned() } });
}

pub(crate) fn hangs_up(s: &mut Fixture, conversation: ConversationId) {
    s.world.ok(Command::EndContact { conversation, by: By::Customer });
}

/// Another domain of the account.
const THERE: DomainId = DomainId(2);

fn in_domain(s: &mut Fixture, domain: DomainId, command: Command) -> DoneWhat {
    let entry = s.world.entry(domain, command, None);
    s.world.effects.clear();
    s.world.shard.apply(&entry, &mut s.world.effects).expect("done").what
}

/// Ana of Sales speaks Spanish and has a conversation that asked for it; her shift is over. Ben of Billing is free.
fn five_minutes_later() -> Fixture {
    let mut s = fixture();
    let (ana, ben, sales, billing) = (s.a, s.b, s.queue, s.plain);
    s.change(ana.agent, |ana| ana.queues = vec![sales]);
    s.change(ben.agent, |ben| ben.queues = vec![billing]);
    s.can(ana, &[("es", 80)]);
    s.ready(ana);
    s.ready(ben);
    s.voice = s.world.touchpoint(Channel::Whatsapp, &[sales]);
    s.asking(vec![requires(&[("es", 50)], 0)]);
    s.world.accept(s.id);
    s.pass(300);
    s.world.presence(ana, Intent::Draining { next: "home".to_owned() });
    s
}

fn transfer(s: &Fixture, target: TransferTarget, fallback: TransferFallback) -> Command {
    Command::Transfer { conversation: s.id, target, fallback, by: By::Agent(s.a), criteria: None }
}

fn to_ben(s: &mut Fixture, fallback: TransferFallback) {
    let command = transfer(s, TransferTarget::Agent(s.b.agent), fallback);
    s.world.ok(command);
}

/// To a touchpoint of another domain, and what it is there.
fn to_another_domain(s: &mut Fixture) {
    let settings = DomainSettings { name: "e".to_owned(), ..DomainSettings::default() };
    in_domain(s, THERE, Command::CreateDomain { account: AccountId(1), settings });
    let settings = QueueSettings { name: "q".to_owned(), ..QueueSettings::default() };
    in_domain(s, THERE, Command::CreateQueue { settings });
    let accept = AcceptMode::Manual { ring: Span::seconds(20) };
    let queues = vec![QueueId::new(THERE, 1)];
    let mode = RoutingMode::ToQueue(ToQueue { queues, priority: Priority(0), accept });
    let settings = TouchpointSettings { address: "w".to_owned(), channel: Channel::Whatsapp, mode };
    in_domain(s, THERE, Command::CreateTouchpoint { settings });

    let target = TransferTarget::Touchpoint(TouchpointId::new(THERE, 1));
    let command = transfer(s, target, TransferFallback::Source);
    s.world.ok(command);
    let owed = s.world.shard.owed(s.world.shard.now(), 1, &|_, _, _| false).remove(0);
    let DoneWhat::Landed(landing) = in_domain(s, THERE, owed.command) else { panic!("it lands") };
    let Landing::Arrived(there) = landing else { panic!("{landing:?}") };
    let (conversation, number) = (s.id, owed.crossing.number);
    in_domain(s, DOMAIN, Command::Settle { conversation, number, recall: None, landing });
    assert_eq!(seen(s, s.id).stage, Stage::Ended(Ending::Moved { to: there }));
    s.id = there;
}

/// Whose a conversation is, or where it waits and for what, and at whom it rings.
fn whereabouts(s: &Fixture) -> String {
    let seen = seen(s, s.id);
    let person = |agent: AgentId| if agent == s.a.agent { "Ana" } else { "Ben" };
    let line = |queues: &[QueueId]| match queues {
        [queue] if *queue == s.queue => "Sales",
        [queue] if *queue == s.plain => "Billing",
        [queue] if queue.domain == THERE => "the other domain",
        other => panic!("{other:?}"),
    };
    let asks = seen.seeking.as_ref().is_some_and(|seeking| seeking.active().is_some());
    let place = match &seen.stage {
        Stage::Assigned(agent) => format!("{}'s", person(*agent)),
        Stage::Waiting(Place::Inbox(queues)) => format!("in the inbox of {}", line(queues)),
        Stage::Waiting(Place::Queues(queues)) | Stage::Offered(Place::Queues(queues)) => {
            format!("in {}{}", line(queues), if asks { ", for Spanish" } else { "" })
        }
        other => panic!("{other:?}"),
    };
    let rings = s.rings(s.id).map(|agent| format!(", rings at {}", person(agent)));
    place + &rings.unwrap_or_default()
}

/// docs/integrate/transfers.md goes through it.
#[test]
fn a_transfer_arrives_or_falls_back_at_its_age() {
    type Row = (&'static str, fn(&mut Fixture), &'static str);
    let rows: [Row; 10] = [
        ("to Ben", |s| to_ben(s, TransferFallback::Source), "Ana's, rings at Ben"),
        (
            "to Ben, who accepts",
            |s| {
                to_ben(s, TransferFallback::Source);
                s.world.accept(s.id);
            },
            "Ben's",
        ),
        (
            "to Ben, else it stays with its source",
            |s| {
                to_ben(s, TransferFallback::Source);
                declines(s, s.b);
            },
            "Ana's",
        ),
        (
            "to Ben, else to its last queues",
            |s| {
                to_ben(s, TransferFallback::LastQueues);
                declines(s, s.b);
            },
            "in Sales, for Spanish",
        ),
        (
            "to Ben, else to Billing",
            |s| {
                to_ben(s, TransferFallback::Queue(s.plain));
                declines(s, s.b);
            },
            "in Billing, for Spanish",
        ),
        (
            "to Billing",
            |s| {
                let command = transfer(s, TransferTarget::Queue(s.plain), TransferFallback::Source);
                s.world.ok(command);
            },
            "in Billing, for Spanish",
        ),
        (
            "to Billing, and it asks for nothing any more",
            |s| {
                let (target, fallback) = (TransferTarget::Queue(s.plain), TransferFallback::Source);
                let (conversation, criteria, by) = (s.id, Criteria::default(), By::Agent(s.a));
                s.world.ok(Command::Transfer {
                    conversation,
                    target,
                    fallback,
                    criteria: Some(criteria),
                    by,
                });
            },
            "in Billing, rings at Ben",
        ),
        (
            "to the inbox of Billing",
            |s| {
                let command = transfer(s, TransferTarget::Inbox(s.plain), TransferFallback::Source);
                s.world.ok(command);
            },
            "in the inbox of Billing",
        ),
        ("to another domain", to_another_domain, "in the other domain"),
        (
            "to Ben, who declined eleven times",
            |s| {
                for _ in 0..HOPS_MAX {
                    to_ben(s, TransferFallback::Source);
                    declines(s, s.b);
                }
                let command = transfer(s, TransferTarget::Agent(s.b.agent), TransferFallback::Source);
                assert_eq!(s.world.refused(command), Rejected::HopLimit { limit: 11 });
            },
            "Ana's",
        ),
    ];
    for (what, moves, expected) in rows {
        let mut s = five_minutes_later();
        let arrived_at = seen(&s, s.id).arrived_at;
        assert_eq!(arrived_at + Span::seconds(300), LogTime(s.world.time));
        moves(&mut s);
        assert_eq!(whereabouts(&s), expected, "{what}");
        assert_eq!(seen(&s, s.id).arrived_at, arrived_at, "{what}");
        let hers = if expected.starts_with("Ana's") { 25 } else { 0 };
        assert_eq!(s.world.load(s.a), hers, "{what}");
    }
}

/// docs/integrate/conversations.md goes through it.
#[test]
fn a_wrap_up_takes_its_room_and_its_time() {
    // Ana's load at 9:00:00, 9:03:00, 9:03:15, 9:06:00 and 9:06:30.
    let domains = [
        (WrapUpHold::All, [51, 51, 51, 51, 0]),
        (WrapUpHold::Some(Points(10)), [51, 61, 51, 10, 0]),
        (WrapUpHold::None, [51, 51, 51, 0, 0]),
    ];
    for (hold, loads) in domains {
        let mut s = fixture();
        let (ana, queue) = (s.a, s.queue);
        s.set(|domain| domain.wrap_up_hold = hold);
        let settings = QueueSettings {
            dispositions: vec!["sold".to_owned(), "lost".to_owned()],
            disposition_required: true,
            ..s.world.shard.queue(queue).expect("made").settings
        };
        s.world.ok(Command::UpdateQueue { queue, settings });
        s.ready(ana);
        let (first, second) = (s.world.start(s.voice), s.world.start(s.voice));
        s.world.accept(first);
        assert_eq!((s.world.load(ana), s.rings(second)), (loads[0], None), "9:00:00, {hold:?}");

        s.pass(180);
        hangs_up(&mut s, first);
        let until = LogTime(s.world.time) + Span::seconds(30);
        assert_eq!((s.world.stage(first), seen(&s, first).deadline), ("wrapping", Some(until)));
        let rings = (hold != WrapUpHold::All).then_some(ana.agent);
        assert_eq!((s.world.load(ana), s.rings(second)), (loads[1], rings), "9:03:00, {hold:?}");

        later(&mut s, 10);
        let complete = |disposition: Option<&str>| Command::Complete {
            desk: ana,
            conversation: first,
            disposition: disposition.map(str::to_owned),
            notes: "wants the blue one".to_owned(),
        };
        for none_of_them in [None, Some("perhaps")] {
            let refused = s.world.refused(complete(none_of_them));
            assert!(
                matches!(&refused, Rejected::Invalid { field, .. } if field == "disposition"),
                "{refused}"
            );
        }
        assert_eq!(s.world.stage(first), "wrapping", "9:03:10");

        s.pass(5);
        s.world.ok(complete(Some("sold")));
        let ended = |disposition: Option<&str>, conversation, notes: &str| EventKind::Ended {
            conversation,
            ending: Ending::Completed { disposition: disposition.map(str::to_owned) },
            agent: Some(ana.agent),
            notes: notes.to_owned(),
        };
        assert_eq!(s.world.effects.events[0].kind, ended(Some("sold"), first, "wants the blue one"));
        s.world.accept(second);
        assert_eq!(s.world.load(ana), loads[2], "9:03:15, {hold:?}");

        s.pass(165);
        hangs_up(&mut s, second);
        assert_eq!((s.world.stage(second), s.world.load(ana)), ("wrapping", loads[3]), "9:06:00, {hold:?}");

        later(&mut s, 29);
        assert_eq!(s.world.stage(second), "wrapping");
        later(&mut s, 1);
        assert_eq!(s.world.effects.events[0].kind, ended(None, second, ""), "9:06:30");
        assert_eq!(s.world.load(ana), loads[4]);
    }
}

/// docs/integrate/capacity.md goes through it.
#[test]
fn points_are_taken_held_overdrawn_and_given_back() {
    let mut s = fixture();
    let (ana, ben, queue) = (s.a, s.b, s.plain);
    let chats = s.world.touchpoint(Channel::Chat, &[queue]);
    let calls = s.world.touchpoint(Channel::Voice, &[queue]);
    let mails = s.world.touchpoint_with(Channel::Email, RoutingMode::Simplified { queues: vec![queue] });
    s.change(ben.agent, |ben| {
        ben.capacity = Points(60);
        ben.caps[Channel::Chat.index()] = Some(1);
    });
    s.ready(ben);
    s.pass(10);
    s.ready(ana);
    let loads = |s: &Fixture| (s.world.load(ana), s.world.load(ben));

    let four = [(); 4].map(|()| {
        let chat = s.world.start(chats);
        s.world.accept(chat);
        chat
    });
    assert_eq!(loads(&s), (75, 25), "9:00:00");

    s.pass(60);
    let call = s.world.start(calls);
    assert_eq!((loads(&s), s.rings(call)), ((75, 25), None), "9:01:00");

    s.pass(10);
    let fifth = s.world.start(chats);
    let held = Some((call, LogTime(s.world.time) + Span::seconds(30)));
    assert_eq!((loads(&s), s.rings(fifth)), ((75, 25), None), "9:01:10");
    assert_eq!(s.world.shard.agent(ana.agent).expect("made").held_for, held);

    s.pass(10);
    hangs_up(&mut s, four[0]);
    assert_eq!((s.rings(call), s.rings(fifth)), (Some(ben.agent), Some(ana.agent)), "9:01:20");
    s.world.accept(call);
    s.world.accept(fifth);
    assert_eq!(loads(&s), (100, 51));

    s.pass(40);
    let mail = s.world.start(mails);
    s.world.ok(Command::Assign { desk: ana, conversation: mail });
    let kind = &s.world.effects.events[0].kind;
    assert!(matches!(kind, EventKind::Assigned { overdraft: 20, .. }), "9:02:00: {kind:?}");
    assert_eq!(loads(&s), (120, 51));

    s.pass(60);
    for desk in [ana, ben] {
        s.world.ok(Command::LoseLease { desk });
    }
    assert_eq!(loads(&s), (120, 51), "9:03:00");

    later(&mut s, 20);
    assert_eq!((loads(&s), s.world.stage(call)), ((120, 0), "queued"), "9:03:20");

    later(&mut s, 40);
    let stages = [four[1], four[2], four[3], fifth, mail].map(|id| s.world.stage(id));
    assert_eq!(stages, ["queued", "queued", "queued", "queued", "assigned"], "9:04:00");
    assert_eq!(loads(&s), (20, 0));

    s.pass(360);
    s.world.desk(ana.agent);
    let rings = [four[1], four[2], four[3], call, fifth].map(|id| s.rings(id).is_some());
    assert_eq!((loads(&s), rings), ((95, 0), [true, true, true, false, false]), "9:10:00");
}

/// In which order one agent is offered calls of 9:00 without priority, and of 9:01 and 9:02 with priority 2.
fn order_of_three(rank: RankPolicy) -> Vec<&'static str> {
    let mut s = fixture();
    s.set(|domain| domain.rank = rank);
    let calls = [("9:00", 0), ("9:01", 2), ("9:02", 2)].map(|(at, priority)| {
        let (id, _) = s.world.started(s.voice, Some(Priority(priority)));
        s.pass(60);
        (at, id)
    });
    s.ready(s.a);
    let next = |_| {
        let (at, conversation) = calls.into_iter().find(|(_, id)| s.rings(*id).is_some()).expect("one rings");
        s.world.ok(Command::Abandon { conversation });
        at
    };
    (0..3).map(next).collect()
}

/// docs/integrate/who-is-next.md goes through it.
#[test]
fn who_is_next_by_each_rule() {
    assert_eq!(order_of_three(RankPolicy::Priority), ["9:01", "9:02", "9:00"]);
    let credits = vec![(Priority(2), Span::seconds(90))];
    assert_eq!(order_of_three(RankPolicy::Aging { credits }), ["9:01", "9:00", "9:02"]);

    let mut s = fixture();
    let queue = s.queue;
    let [carla, dan] = [(); 2].map(|()| {
        let agent = s.world.agent(&[queue]);
        s.world.desk(agent)
    });
    let (ana, ben) = (s.a, s.b);
    s.can(ana, &[("es", 50), ("billing", 50)]);
    s.can(ben, &[("es", 50), ("fr", 50)]);
    s.can(carla, &[("es", 50), ("fr", 50), ("billing", 50)]);
    s.can(dan, &[("es", 50)]);
    for desk in [ana, ben, carla, dan] {
        s.ready(desk);
        s.pass(10);
    }
    for desk in [ana, ana, carla, dan] {
        s.in_inbox();
        s.world.ok(Command::Assign { desk, conversation: s.id });
    }
    for desk in [carla, ana, ben, dan] {
        let conversation = s.asking(vec![names(&[desk], 0)]);
        assert_eq!(s.rings(conversation), Some(desk.agent));
        s.world.ok(Command::Abandon { conversation });
    }
    let all = [ana, ben, carla, dan].map(|desk| s.world.shard.agent(desk.agent).expect("made"));
    let idle = all.each_ref().map(|agent| (s.world.time - agent.idle_since.0) / 1_000_000);
    assert_eq!(idle, [40, 30, 20, 10]);
    assert_eq!(all.each_ref().map(|agent| agent.load), [40, 0, 20, 20]);
    assert_eq!(all.each_ref().map(|agent| agent.skills.len()), [2, 2, 3, 1]);
    let mut by_offer = all.each_ref().map(|agent| (agent.last_offer, agent.id));
    by_offer.sort_unstable();
    assert_eq!(by_offer.map(|(_, agent)| agent), [carla, ana, ben, dan].map(|desk| desk.agent));

    for (pick, next) in [
        (PickPolicy::LongestIdle, ana),
        (PickPolicy::LeastLoaded, ben),
        (PickPolicy::RoundRobin, carla),
        (PickPolicy::LeastFlexible, dan),
    ] {
        let settings = QueueSettings { pick, ..s.world.shard.queue(queue).expect("made").settings };
        s.world.ok(Command::UpdateQueue { queue, settings });
        s.waiting();
        assert_eq!(s.rings(s.id), Some(next.agent), "{pick:?}");
        if pick != PickPolicy::LeastFlexible {
            s.world.ok(Command::Abandon { conversation: s.id });
        }
    }

    // The last of these calls goes on.
    let call = s.id;
    declines(&mut s, dan);
    let excluded = |s: &Fixture, desk: Desk| seen(s, call).excluded.get(&desk.agent).copied();
    assert_eq!(excluded(&s, dan), Some(LogTime(s.world.time) + Span::seconds(60)));
    assert_eq!(s.rings(call), Some(ana.agent), "Dan declined");
    later(&mut s, 20);
    assert_eq!(excluded(&s, ana), Some(LogTime(s.world.time) + Span::seconds(30)));
    assert_eq!(s.world.shard.agent(ana.agent).expect("made").misses, 1);
    assert_eq!(s.rings(call), Some(ben.agent), "Ana missed it");
    declines(&mut s, ben);
    declines(&mut s, carla);
    assert_eq!(s.rings(call), None, "all four were asked");
    later(&mut s, 1);
    assert_eq!(s.rings(call), Some(dan.agent), "and are again");

    s.dedicated(None);
    assert_eq!(s.rings(s.id), Some(ana.agent), "her own line");

    s.in_inbox();
    assert_eq!(s.rings(s.id), None);
    s.world.ok(Command::Assign { desk: carla, conversation: s.id });
    let late = Command::Assign { desk: ben, conversation: s.id };
    assert_eq!(s.world.refused(late), Rejected::Taken { by: carla.agent });
}
