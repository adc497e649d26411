//! Tests of per-conversation weights.

use crate::command::{Arrival, By, Desk, TransferFallback, TransferTarget};
use crate::handling::Handling;
use crate::outcome::DoneWhat;
use crate::settings::DomainSetting;
use crate::table_testing::{Fixture, Row, as_it_is, names, play, requires};
use crate::testing::{DOMAIN, supervisor, through_bytes};
use crate::view::Gate;
use crate::weights::{Bounds, WeightBounds};
use crate::{Channel, Command, ConversationId, Points, Rejected, Span, TouchpointId, feature_level};
use crate::{criteria::Criteria, event::EventKind};

fn bounds(channel: Channel, least: u8, most: u8) -> WeightBounds {
    let mut bounds = WeightBounds::default();
    bounds.own[channel.index()] = Some(Bounds { least: Points(least), most: Points(most) });
    bounds
}

fn raised(s: &mut Fixture) {
    s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
}

/// E-mails may weigh 5 to 80.
fn bounded(s: &mut Fixture) {
    raised(s);
    s.world.ok(set(bounds(Channel::Email, 5, 80), supervisor()));
}

fn set(bounds: WeightBounds, by: By) -> Command {
    DomainSetting::WeightBounds(bounds).set(by)
}

fn weighing(touchpoint: TouchpointId, weight: u8, criteria: Option<Criteria>) -> Command {
    let (customer, reference) = ("c".to_owned(), String::new());
    let arrival = Arrival { reference, ..Arrival::new(touchpoint, customer) };
    Command::Start(Arrival { criteria, weight: Some(Points(weight)), ..arrival })
}

fn start(s: &mut Fixture, touchpoint: TouchpointId, weight: u8) -> ConversationId {
    match s.world.ok(weighing(touchpoint, weight, None)).what {
        DoneWhat::Conversation { id, .. } => s.id = id,
        other => panic!("{other:?}"),
    }
    s.id
}

fn change(s: &Fixture, weight: Option<u8>, by: By) -> Command {
    Command::ChangeWeight { conversation: s.id, weight: weight.map(Points), by }
}

fn heavier(s: &mut Fixture) -> Command {
    change(s, Some(30), supervisor())
}

/// An e-mail that waits in a queue.
fn mailed(s: &mut Fixture) {
    bounded(s);
    let mails = s.world.touchpoint(Channel::Email, &[s.queue]);
    s.id = s.world.start(mails);
}

/// The first desk has an e-mail.
fn handled(s: &mut Fixture) {
    bounded(s);
    s.pulled();
}

#[test]
fn bounds_are_set() {
    let rows: &[Row] = &[
        ("some", raised, |_| set(bounds(Channel::Chat, 1, 100), supervisor()), "done", "WeightBoundsChanged"),
        ("the same", bounded, |_| set(bounds(Channel::Email, 5, 80), By::System), "done", ""),
        ("none", bounded, |_| set(WeightBounds::default(), supervisor()), "done", "WeightBoundsChanged"),
        ("none of voice", raised, |_| set(bounds(Channel::Voice, 51, 51), supervisor()), "Invalid", ""),
        ("nothing", raised, |_| set(bounds(Channel::Chat, 0, 9), supervisor()), "Invalid", ""),
        ("too much", raised, |_| set(bounds(Channel::Chat, 1, 101), supervisor()), "Invalid", ""),
        ("upside down", raised, |_| set(bounds(Channel::Chat, 9, 8), supervisor()), "Invalid", ""),
        ("by an agent", raised, |s| set(WeightBounds::default(), By::Agent(s.a)), "NotAllowed", ""),
        ("below its level", as_it_is, |_| set(WeightBounds::default(), supervisor()), "Level", ""),
    ];
    play(rows);
}

#[test]
fn it_comes_with_a_weight() {
    let rows: &[Row] = &[
        ("within", bounded, |s| weighing(s.mail, 80, None), "done", "Arrived WeightChanged Waiting"),
        ("below", bounded, |s| weighing(s.mail, 4, None), "Invalid", ""),
        ("above", bounded, |s| weighing(s.mail, 81, None), "Invalid", ""),
        ("a call", bounded, |s| weighing(s.voice, 51, None), "Invalid", ""),
        ("no bounds", raised, |s| weighing(s.mail, 20, None), "Invalid", ""),
        (
            "with criteria",
            |s| {
                bounded(s);
                s.can(s.a, &[("es", 9)]);
                s.mail = s.world.touchpoint(Channel::Email, &[s.queue]);
            },
            |s| weighing(s.mail, 7, Some(Criteria { steps: vec![requires(&[("es", 1)], 0)] })),
            "done",
            "Arrived CriteriaChanged WeightChanged Waiting",
        ),
        ("below its level", as_it_is, |s| weighing(s.mail, 20, None), "Level", ""),
    ];
    play(rows);
}

#[test]
fn it_gets_another_weight() {
    let rows: &[Row] = &[
        ("waiting", mailed, heavier, "done queued", "WeightChanged"),
        (
            "in an inbox",
            |s| {
                bounded(s);
                s.in_inbox()
            },
            heavier,
            "done in_inbox",
            "WeightChanged",
        ),
        (
            "offered",
            |s| {
                s.ready(s.a);
                mailed(s)
            },
            heavier,
            "done offered",
            "WeightChanged",
        ),
        ("assigned", handled, heavier, "done assigned", "WeightChanged"),
        ("by its owner", handled, |s| change(s, Some(30), By::Agent(s.a)), "done", "WeightChanged"),
        ("by another", handled, |s| change(s, Some(30), By::Agent(s.b)), "NotAllowed", ""),
        ("by the customer", handled, |s| change(s, Some(30), By::Customer), "NotAllowed", ""),
        ("by whoever while it waits", mailed, |s| change(s, Some(30), By::Agent(s.a)), "NotAllowed", ""),
        ("none where none is", handled, |s| change(s, None, supervisor()), "done", ""),
        ("out of bounds", handled, |s| change(s, Some(81), supervisor()), "Invalid", ""),
        (
            "a call",
            |s| {
                bounded(s);
                s.assigned()
            },
            |s| change(s, Some(51), supervisor()),
            "Invalid",
            "",
        ),
        (
            "wrap-up",
            |s| {
                bounded(s);
                s.wrapping()
            },
            heavier,
            "WrongState",
            "",
        ),
        (
            "ended",
            |s| {
                bounded(s);
                s.closed()
            },
            heavier,
            "WrongState",
            "",
        ),
        (
            "the same again",
            |s| {
                handled(s);
                let command = heavier(s);
                s.world.ok(command);
            },
            heavier,
            "done",
            "",
        ),
    ];
    play(rows);
}

fn load(s: &Fixture, desk: Desk) -> u32 {
    s.world.load(desk)
}

/// One worked example: docs/integrate/capacity.md goes through it with the same numbers.
#[test]
fn a_contract_and_some_questions() {
    let mut s = Fixture::new();
    bounded(&mut s);
    let mails = s.world.touchpoint(Channel::Email, &[s.queue]);
    let contract = start(&mut s, mails, 60);
    let letters = [(); 2].map(|()| s.world.start(mails));
    let (late, question) = (s.world.start(mails), start(&mut s, mails, 5));
    let ana = s.a;
    s.set(|settings| settings.hold_max = Span::ZERO);
    s.ready(ana);
    // 60 for the contract and twice 20: the third ordinary one does not fit, and nor does the question.
    assert_eq!(load(&s, ana), 100);
    assert_eq!([contract, letters[0], letters[1]].map(|id| s.rings(id)), [Some(ana.agent); 3]);
    assert_eq!((s.rings(late), s.rings(question)), (None, None));
    for id in [contract, letters[0], letters[1]] {
        s.world.accept(id);
    }
    // It was no contract after all: 10 points less, which the question fits into.
    s.id = contract;
    s.world.ok(change(&s, Some(50), By::Agent(ana)));
    assert_eq!((s.rings(late), s.rings(question), load(&s, ana)), (None, Some(ana.agent), 95));
    // Another 15: so does the third.
    s.world.ok(change(&s, Some(35), By::Agent(ana)));
    assert_eq!((s.rings(late), load(&s, ana)), (Some(ana.agent), 100));
}

#[test]
fn more_than_there_is_room_for_is_an_overdraft() {
    let mut s = Fixture::new();
    handled(&mut s);
    s.set(|settings| settings.overdraft = false);
    s.change(s.a.agent, |settings| settings.capacity = Points(60));
    let (all, more) = (change(&s, Some(60), supervisor()), change(&s, Some(61), supervisor()));
    s.world.ok(all);
    assert_eq!(s.world.refused(more.clone()), Rejected::NoCapacity { load: 60, capacity: 60, weight: 1 });
    s.set(|settings| settings.overdraft = true);
    s.world.ok(more);
    let held = Some((s.a.agent, Points(61)));
    let EventKind::WeightChanged { held: told, overdraft: 1, .. } = &s.world.effects.events[0].kind else {
        panic!("{:?}", s.world.effects.events)
    };
    assert_eq!((*told, load(&s, s.a)), (held, 61));
}

#[test]
fn a_live_offer_stays_as_it_was_made_and_the_next_one_is_of_the_new_weight() {
    let mut s = Fixture::new();
    s.ready(s.a);
    mailed(&mut s);
    let command = heavier(&mut s);
    s.world.ok(command);
    assert_eq!(load(&s, s.a), 20);
    s.world.accept(s.id);
    assert_eq!(load(&s, s.a), 20);
    // Asked for again, its owner holds what it weighs.
    let command = heavier(&mut s);
    s.world.ok(command);
    assert_eq!(load(&s, s.a), 30);
    let (target, fallback) = (TransferTarget::Queue(s.plain), TransferFallback::Source);
    s.world.ok(Command::Transfer { conversation: s.id, target, fallback, by: supervisor(), criteria: None });
    assert_eq!((s.rings(s.id), load(&s, s.a)), (Some(s.a.agent), 30), "it keeps its weight");
}

#[test]
fn what_waits_on_its_customer_weighs_no_more_than_that() {
    let mut s = Fixture::new();
    handled(&mut s);
    let mut handling = Handling::default();
    handling.idle[Channel::Email.index()] = Some(Points(10));
    s.world.ok(DomainSetting::Handling(handling).set(supervisor()));
    let idle = |s: &Fixture, idle| Command::SetIdle { conversation: s.id, idle, by: supervisor() };
    s.world.ok(idle(&s, true));
    assert_eq!(load(&s, s.a), 10);
    for (weight, held) in [(70, 10), (7, 7), (40, 10)] {
        s.world.ok(change(&s, Some(weight), supervisor()));
        assert_eq!(load(&s, s.a), held);
    }
    s.world.ok(idle(&s, false));
    assert_eq!(load(&s, s.a), 40);
}

/// A light conversation finds an agent with little spare capacity, regardless of where it waits and what is ahead of
/// it.
#[test]
fn what_is_light_passes_what_is_heavy_in_every_line() {
    for way in ["queue", "skilled", "named", "dedicated"] {
        let mut s = Fixture::new();
        bounded(&mut s);
        s.set(|settings| settings.hold_max = Span::ZERO);
        s.can(s.a, &[("es", 9)]);
        s.change(s.a.agent, |settings| settings.capacity = Points(15));
        let step = match way {
            "skilled" => Some(requires(&[("es", 1)], 0)),
            "named" => Some(names(&[s.a], 0)),
            _ => None,
        };
        let mails = if way == "dedicated" {
            let accept = crate::settings::AcceptMode::Manual { ring: Span::seconds(20) };
            let mode = crate::settings::RoutingMode::Dedicated { agent: s.a.agent, accept, fallback: None };
            s.world.touchpoint_with(Channel::Email, mode)
        } else {
            s.world.touchpoint(Channel::Email, &[s.queue])
        };
        let criteria = step.map(|step| Criteria { steps: vec![step] });
        s.world.start(mails);
        let mut ids =
            [30, 8, 7].map(|weight| match s.world.ok(weighing(mails, weight, criteria.clone())).what {
                DoneWhat::Conversation { id, .. } => id,
                other => panic!("{other:?}"),
            });
        s.ready(s.a);
        assert_eq!(ids.map(|id| s.rings(id).is_some()), [false, true, true], "{way}");
        let gates = s.world.shard.explain_wait(ids[0]).expect("known").agents;
        assert!(gates.contains(&(s.a.agent, Gate::Capacity { free: 0, needed: 30 })), "{way}: {gates:?}");
        // As after a restart: what waits is found in the same lines.
        s.world.shard = through_bytes(&mut s.world.shard);
        s.id = ids[0];
        s.world.ok(change(&s, Some(6), supervisor()));
        ids.reverse();
        s.world.accept(ids[0]);
        s.world.ok(Command::ForceClose { conversation: ids[0], reason: "r".into(), by: supervisor() });
        assert_eq!(s.rings(ids[2]), Some(s.a.agent), "{way}");
    }
}

#[test]
fn bounds_that_change_take_no_weight_away_and_a_snapshot_knows_both() {
    let mut s = Fixture::new();
    bounded(&mut s);
    let mail = s.mail;
    start(&mut s, mail, 70);
    s.world.ok(set(bounds(Channel::Chat, 2, 3), supervisor()));
    let copy = through_bytes(&mut s.world.shard);
    assert_eq!(copy, s.world.shard);
    let seen = copy.conversation(s.id).expect("known");
    assert_eq!((seen.weight, seen.own_weight), (Points(70), Some(Points(70))));
    assert_eq!(copy.domain(DOMAIN).expect("made").settings.weight_bounds, bounds(Channel::Chat, 2, 3));
    s.world.ok(change(&s, None, supervisor()));
    assert_eq!(s.world.shard.conversation(s.id).expect("known").weight, Points(20));
}
