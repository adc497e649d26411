//! Agents on several devices.

use crate::command::{By, Desk, Intent};
use crate::event::EventKind;
use crate::settings::DomainSetting;
use crate::table_testing::{Fixture, Row, as_it_is, play};
use crate::testing::{DOMAIN, supervisor, through_bytes};
use crate::view::Lease;
use crate::{Command, Epoch, Rejected, feature_level};

fn raised(s: &mut Fixture) {
    s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
}

fn set(most: u8, by: By) -> Command {
    DomainSetting::Devices(most).set(by)
}

/// Agents may be on two devices, and the first one is.
fn on_two(s: &mut Fixture) {
    raised(s);
    s.world.ok(set(2, supervisor()));
    s.offered();
    let first = s.a;
    s.b = s.world.desk(s.a.agent);
    s.a = first;
}

#[test]
fn it_is_said() {
    let rows: &[Row] = &[
        ("two", raised, |_| set(2, supervisor()), "done", "DevicesChanged"),
        ("as it is", raised, |_| set(1, By::System), "done", ""),
        ("none", raised, |_| set(0, supervisor()), "Invalid", ""),
        ("too many", raised, |_| set(5, supervisor()), "Invalid", ""),
        ("by an agent", raised, |s| set(2, By::Agent(s.a)), "NotAllowed", ""),
        ("by an old session", raised, |s| set(2, By::Agent(s.stale())), "StaleEpoch", ""),
        ("below its level", as_it_is, |_| set(1, supervisor()), "Level", ""),
    ];
    play(rows);
}

fn accept(desk: Desk, s: &Fixture) -> Command {
    Command::Accept { desk, offer: s.offer }
}

/// The first desk is the older device of an agent, the second the newer one; a call rings at both.
#[test]
fn each_device_acts_and_leaves_alone() {
    let rows: &[Row] = &[
        ("the older accepts", on_two, |s| accept(s.a, s), "done assigned", "OfferEnded Assigned"),
        ("the newer accepts", on_two, |s| accept(s.b, s), "done assigned", "OfferEnded Assigned"),
        (
            "both do",
            |s| {
                on_two(s);
                let first = accept(s.a, s);
                s.world.ok(first);
            },
            |s| accept(s.b, s),
            "OfferOver assigned",
            "",
        ),
        (
            "the older closes: it rings on",
            on_two,
            |s| Command::CloseSession { desk: s.a },
            "done offered",
            "DeviceLeft",
        ),
        (
            "the newer is lost: it rings on",
            on_two,
            |s| Command::LoseLease { desk: s.b },
            "done offered",
            "DeviceLeft",
        ),
        (
            "both close",
            |s| {
                on_two(s);
                s.world.ok(Command::CloseSession { desk: s.b });
            },
            |s| Command::CloseSession { desk: s.a },
            "done queued",
            "LeaseLost OfferEnded Waiting PresenceChanged",
        ),
        (
            "a third ends the oldest",
            on_two,
            |s| Command::OpenSession { agent: s.a.agent },
            "done offered",
            "DeviceJoined",
        ),
        (
            "one alone is allowed again: the next ends all",
            |s| {
                on_two(s);
                s.world.ok(set(1, supervisor()));
            },
            |s| Command::OpenSession { agent: s.a.agent },
            "done offered",
            "SessionOpened",
        ),
        (
            "logged out of all of them",
            on_two,
            |s| Command::LogOut { agent: s.a.agent, by: supervisor() },
            "done queued",
            "LeaseLost OfferEnded Waiting PresenceChanged",
        ),
    ];
    play(rows);
}

/// One worked example: docs/integrate/agents.md goes through it with the same numbers.
#[test]
fn a_browser_and_a_telephone() {
    let mut s = Fixture::new();
    raised(&mut s);
    s.world.ok(set(2, supervisor()));
    let browser = s.a;
    s.ready(browser);
    let phone = s.world.desk(browser.agent);
    let live = |s: &Fixture| s.world.shard.agent(browser.agent).expect("made").devices;
    assert_eq!(live(&s), [Epoch(1), Epoch(2)]);
    s.waiting();
    let offer = s.world.offer_of(s.id).expect("it rings").0;
    s.world.ok(Command::Accept { desk: phone, offer });
    assert_eq!(s.world.refused(Command::Accept { desk: browser, offer }), Rejected::OfferOver { offer });
    // What one of them started the other one ends.
    s.world.ok(Command::CloseSession { desk: phone });
    assert_eq!((live(&s), s.stage()), (vec![Epoch(1)], "assigned"));
    s.world.ok(Command::EndContact { conversation: s.id, by: By::Agent(browser) });
    let disposition = None;
    let command = Command::Complete { desk: browser, conversation: s.id, disposition, notes: String::new() };
    s.world.ok(command);
    // The telephone's session is over, though none was opened since.
    let late = Command::SetPresence { agent: phone.agent, intent: Intent::Available, by: By::Agent(phone) };
    assert_eq!(s.world.refused(late), Rejected::NoLease);
    let tablet = s.world.desk(browser.agent);
    let third = s.world.desk(browser.agent);
    assert_eq!((live(&s), tablet.epoch, third.epoch), (vec![Epoch(3), Epoch(4)], Epoch(3), Epoch(4)));
    let stale = Command::LoseLease { desk: browser };
    assert_eq!(s.world.refused(stale), Rejected::StaleEpoch { current: Epoch(4) });
}

#[test]
fn who_is_told_what_of_the_last_one() {
    let mut s = Fixture::new();
    on_two(&mut s);
    s.world.ok(Command::LoseLease { desk: s.b });
    s.world.ok(Command::LoseLease { desk: s.a });
    // All up to the latest one are over.
    let EventKind::LeaseLost { epoch, .. } = s.world.effects.events[0].kind else {
        panic!("{:?}", s.world.events())
    };
    let agent = s.world.shard.agent(s.a.agent).expect("made");
    assert_eq!((epoch, agent.devices.as_slice()), (s.b.epoch, &[][..]));
    assert!(matches!(agent.lease, Lease::LostSince(_)));
    assert!(s.world.shard.leases().iter().all(|(agent, _)| *agent != s.a.agent));
}

#[test]
fn a_snapshot_knows_the_devices_and_a_leader_their_leases() {
    let mut s = Fixture::new();
    on_two(&mut s);
    let copy = through_bytes(&mut s.world.shard);
    assert_eq!(copy, s.world.shard);
    s.world.shard = copy;
    assert_eq!(s.world.shard.domain(DOMAIN).expect("made").settings.devices, 2);
    let live = s.world.shard.leases();
    let wanted = [(s.a.agent, s.a.epoch), (s.a.agent, s.b.epoch)];
    assert!(wanted.iter().all(|one| live.contains(one)), "{live:?}");
    s.world.ok(accept(s.a, &s));
    s.world.shard.reborn();
    let refused = s.world.refused(Command::CloseSession { desk: s.b });
    assert!(matches!(refused, Rejected::StaleEpoch { .. }), "{refused}");
}
