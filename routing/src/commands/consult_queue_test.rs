//! Tests of consulting a queue: agent selection, ownership and endings.

use crate::command::{By, Decline, Desk, Intent, TransferFallback, TransferTarget};
use crate::event::EventKind;
use crate::policy::{Action, Policy, Rule};
use crate::settings::limits::HOPS_MAX;
use crate::settings::{DomainSetting, LeaseLoss, LeasePolicy, QueueSetting};
use crate::table_testing::{Fixture, Row, play};
use crate::testing::{DOMAIN, supervisor, through_bytes};
use crate::{
    Channel, Command, ConversationId, DomainId, LogTime, Priority, QueueId, Rejected, Span, TouchpointId,
    feature_level,
};

fn ask(s: &Fixture, queue: QueueId, by: By) -> Command {
    Command::ConsultQueue { conversation: s.id, queue, by }
}

fn asks(s: &mut Fixture) -> Command {
    ask(s, s.plain, By::Agent(s.a))
}

fn end(s: &Fixture, by: By) -> Command {
    Command::EndConsult { conversation: s.id, by }
}

fn complete(s: &Fixture, by: By) -> Command {
    Command::CompleteConsult { conversation: s.id, by }
}

fn raised(s: &mut Fixture) {
    s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
}

/// The first desk has a call, and nobody else is there.
fn alone(s: &mut Fixture) {
    raised(s);
    s.assigned();
}

/// The same, and the second desk is ready.
fn both(s: &mut Fixture) {
    alone(s);
    s.ready(s.b);
}

/// The first desk has consulted the queue, where nobody is.
fn waits(s: &mut Fixture) {
    alone(s);
    let command = asks(s);
    s.world.ok(command);
}

/// It rings at the second desk.
fn rings(s: &mut Fixture) {
    waits(s);
    s.ready(s.b);
}

/// The second desk has it.
fn taken(s: &mut Fixture) {
    rings(s);
    s.world.accept(enquiry(s));
}

fn enquiry(s: &Fixture) -> ConversationId {
    s.world.shard.conversation(s.id).expect("known").enquiry.expect("it is asked about")
}

fn stage_of(s: &Fixture, id: ConversationId) -> &'static str {
    s.world.shard.conversation(id).expect("known").stage.name()
}

fn loads(s: &Fixture) -> [u32; 2] {
    [s.a, s.b].map(|desk| s.world.load(desk))
}

#[test]
fn asking() {
    let begins = "Arrived Waiting EnquiryStarted";
    let rows: &[Row] = &[
        ("nobody is there", alone, asks, "done assigned", begins),
        ("somebody is", both, asks, "done assigned", "Arrived Waiting EnquiryStarted Offered"),
        ("by a supervisor", alone, |s| ask(s, s.plain, supervisor()), "done assigned", begins),
        ("by the customer", alone, |s| ask(s, s.plain, By::Customer), "NotAllowed", ""),
        ("by another agent", both, |s| ask(s, s.plain, By::Agent(s.b)), "NotAllowed", ""),
        ("by an old desk", alone, |s| ask(s, s.plain, By::Agent(s.stale())), "StaleEpoch", ""),
        ("an unknown queue", alone, |s| ask(s, QueueId::new(DOMAIN, 9), By::System), "Unknown", ""),
        (
            "about what waits",
            |s| {
                raised(s);
                s.waiting();
            },
            asks,
            "WrongState queued",
            "",
        ),
        (
            "about what is wrapped up",
            |s| {
                raised(s);
                s.wrapping();
            },
            asks,
            "WrongState wrapping",
            "",
        ),
        (
            "a full queue",
            |s| {
                alone(s);
                let mut settings = s.world.shard.queue(s.plain).expect("made").settings;
                settings.waiting_max = 0;
                s.world.ok(Command::UpdateQueue { queue: s.plain, settings });
            },
            asks,
            "Full assigned",
            "",
        ),
        (
            "once more: the former one is over",
            waits,
            asks,
            "done assigned",
            "EnquiryEnded Ended Arrived Waiting EnquiryStarted",
        ),
        (
            "instead of an agent",
            |s| {
                both(s);
                let (conversation, agent, by) = (s.id, s.b.agent, By::Agent(s.a));
                s.world.ok(Command::Consult { conversation, agent, lasts: Span::seconds(60), by });
            },
            asks,
            "done assigned",
            "OfferEnded ConsultEnded Arrived Waiting EnquiryStarted Offered",
        ),
        (
            "an agent instead",
            waits,
            |s| {
                let (conversation, agent, by) = (s.id, s.b.agent, By::Agent(s.a));
                Command::Consult { conversation, agent, lasts: Span::seconds(60), by }
            },
            "NotAllowed assigned",
            "",
        ),
        (
            "about an enquiry",
            taken,
            |s| Command::ConsultQueue { conversation: enquiry(s), queue: s.plain, by: By::Agent(s.b) },
            "NotAllowed assigned",
            "",
        ),
        ("below its level", Fixture::assigned, asks, "Level assigned", ""),
    ];
    play(rows);
}

#[test]
fn its_end() {
    let over = "EnquiryEnded Ended";
    let handed = "TransferStarted Released Assigned Ended";
    let rows: &[Row] = &[
        ("taken back while it waits", waits, |s| end(s, By::Agent(s.a)), "done assigned", over),
        (
            "taken back while it rings",
            rings,
            |s| end(s, supervisor()),
            "done assigned",
            "EnquiryEnded OfferEnded Ended",
        ),
        ("not by who only hears it ring", rings, |s| end(s, By::Agent(s.b)), "NotAllowed", ""),
        ("ended by who has it", taken, |s| end(s, By::Agent(s.b)), "done assigned", over),
        ("not by the customer", taken, |s| end(s, By::Customer), "NotAllowed", ""),
        ("nobody has it yet", rings, |s| complete(s, By::Agent(s.a)), "WrongState assigned", ""),
        ("handed over by its owner", taken, |s| complete(s, By::Agent(s.a)), "done assigned", handed),
        ("not taken by who was asked", taken, |s| complete(s, By::Agent(s.b)), "NotAllowed", ""),
        (
            "who has it is not there",
            |s| {
                taken(s);
                s.world.ok(Command::LoseLease { desk: s.b });
            },
            |s| complete(s, By::Agent(s.a)),
            "WrongState assigned",
            "",
        ),
        (
            "the contact is over",
            taken,
            |s| Command::EndContact { conversation: s.id, by: By::Customer },
            "done wrapping",
            "EnquiryEnded ContactEnded Wrapping Ended",
        ),
        (
            "closed",
            rings,
            |s| Command::ForceClose { conversation: s.id, reason: String::new(), by: supervisor() },
            "done closed",
            "EnquiryEnded Ended OfferEnded Ended",
        ),
        (
            "transferred elsewhere",
            taken,
            |s| Command::Transfer {
                conversation: s.id,
                target: TransferTarget::Inbox(s.plain),
                fallback: TransferFallback::Source,
                by: By::Agent(s.a),
                criteria: None,
            },
            "done in_inbox",
            "TransferStarted EnquiryEnded Released Waiting Ended",
        ),
        (
            "its own contact is over",
            taken,
            |s| Command::EndContact { conversation: enquiry(s), by: By::Agent(s.b) },
            "done assigned",
            "EnquiryEnded ContactEnded Ended",
        ),
        (
            "its owner is logged out while it rings: both are over for that one",
            rings,
            |s| Command::LogOut { agent: s.a.agent, by: supervisor() },
            "done offered",
            "LeaseLost EnquiryEnded Released Waiting PresenceChanged OfferEnded Ended Offered",
        ),
        (
            "its owner is logged out, and somebody has it",
            taken,
            |s| Command::LogOut { agent: s.a.agent, by: supervisor() },
            "done assigned",
            "LeaseLost TransferStarted Released Assigned Ended PresenceChanged",
        ),
    ];
    play(rows);
}

/// An example of docs/integrate/transfers.md.
#[test]
fn ana_asks_the_experts() {
    let mut s = Fixture::new();
    waits(&mut s);
    let [ana, ben] = [s.a, s.b];
    let asked = enquiry(&s);
    assert_eq!((stage_of(&s, asked), loads(&s)), ("queued", [51, 0]));
    s.ready(ben);
    assert_eq!(s.world.offer_of(asked).map(|(_, agent)| agent), Some(ben.agent));
    s.world.accept(asked);
    let told =
        s.world.effects.events.iter().find(|event| matches!(event.kind, EventKind::EnquiryTaken { .. }));
    assert_eq!(told.and_then(|event| event.kind.desk()), Some(ana.agent));
    assert_eq!((s.stage(), loads(&s)), ("assigned", [51, 51]));
    s.world.ok(complete(&s, By::Agent(ana)));
    let now = s.world.shard.conversation(s.id).expect("known");
    assert_eq!((now.stage.owner(), now.hops, now.enquiry), (Some(ben.agent), 1, None));
    assert_eq!((stage_of(&s, asked), loads(&s)), ("closed", [0, 51]));
}

/// An owner who is in the queue and has capacity is never offered their own enquiry, even after a decline or when no
/// other agent is available.
#[test]
fn it_never_rings_at_who_asks() {
    let mut s = Fixture::new();
    raised(&mut s);
    let chat = s.world.touchpoint(Channel::Chat, &[s.queue]);
    s.ready(s.a);
    let (call, offer) = s.world.started(chat, None);
    s.id = call;
    assert!(offer.is_some());
    s.world.accept(call);
    let command = ask(&s, s.queue, By::Agent(s.a));
    s.world.ok(command);
    let asked = enquiry(&s);
    for _ in 0..4 {
        s.pass(2);
        s.world.tick();
        assert_eq!(s.world.offer_of(asked), None);
    }
    s.ready(s.b);
    assert_eq!(s.world.offer_of(asked).map(|(_, agent)| agent), Some(s.b.agent));
    s.world.accept(asked);
    s.world.ok(Command::LogOut { agent: s.b.agent, by: supervisor() });
    assert_eq!((stage_of(&s, asked), s.world.offer_of(asked)), ("queued", None));
}

/// Given to who asks, by hand, it is a conversation like any other.
#[test]
fn who_asks_may_be_given_it_back() {
    let mut s = Fixture::new();
    s.set(|settings| settings.overdraft = true);
    taken(&mut s);
    let asked = enquiry(&s);
    s.world.ok(Command::Transfer {
        conversation: asked,
        target: TransferTarget::Agent(s.a.agent),
        fallback: TransferFallback::Source,
        by: By::Agent(s.b),
        criteria: None,
    });
    s.world.accept(asked);
    assert_eq!(s.world.shard.conversation(s.id).expect("known").enquiry, None);
    assert!(matches!(s.world.refused(complete(&s, By::Agent(s.a))), Rejected::WrongState { .. }));
    s.world.ok(Command::ForceClose { conversation: s.id, reason: String::new(), by: supervisor() });
    assert_eq!(stage_of(&s, asked), "assigned");
}

/// It is not for customers: nobody is called back, and nothing of it leaves the domain.
#[test]
fn rules_and_transfers_for_customers_are_not_for_it() {
    let mut s = Fixture::new();
    raised(&mut s);
    let callback = Some(crate::callback::CallbackSettings {
        attempts: 2,
        retry_after: Span::seconds(30),
        dial: Span::seconds(20),
        expires_after: Span::seconds(3_600),
        resume_within: Span::ZERO,
    });
    s.world.ok(DomainSetting::Callback(callback).set(supervisor()));
    let rule = |after, then| Rule { after: Span::seconds(after), when: Vec::new(), then };
    let away = TouchpointId::new(DomainId(2), 1);
    let rules = vec![
        rule(5, Action::CallBack),
        rule(6, Action::SendTo(away)),
        rule(7, Action::Prioritise(Priority(9))),
    ];
    let policy = Policy { rules, target: None };
    s.world.ok(QueueSetting::Policy(policy).set(s.plain, supervisor()));
    waits(&mut s);
    let asked = enquiry(&s);
    s.pass(10);
    s.world.tick();
    let seen = s.world.shard.conversation(asked).expect("known");
    assert_eq!((seen.stage.name(), seen.callback, seen.priority), ("queued", None, Priority(9)));
    let refused = s.world.refused(Command::RequestCallback {
        conversation: asked,
        contact: String::new(),
        not_before: None,
    });
    assert!(matches!(refused, Rejected::NotAllowed { .. }), "{refused:?}");
    let (target, fallback) = (TransferTarget::Touchpoint(away), TransferFallback::Source);
    let refused = s.world.refused(Command::Transfer {
        conversation: asked,
        target,
        fallback,
        by: supervisor(),
        criteria: None,
    });
    assert!(matches!(refused, Rejected::NotAllowed { .. }), "{refused:?}");
}

/// An agent who is offered the conversation and the enquiry about it leaves: the first goes back to its queue, which
/// ends the second, while both are taken away.
#[test]
fn one_agent_may_have_both_on_offer() {
    let mut s = Fixture::new();
    raised(&mut s);
    let chat = s.world.touchpoint(Channel::Chat, &[s.queue]);
    s.ready(s.a);
    s.id = s.world.start(chat);
    s.world.accept(s.id);
    s.away(s.a);
    s.ready(s.b);
    let (target, fallback) = (TransferTarget::Agent(s.b.agent), TransferFallback::LastQueues);
    s.world.ok(ask(&s, s.plain, By::Agent(s.a)));
    let asked = enquiry(&s);
    s.world.ok(Command::Transfer {
        conversation: s.id,
        target,
        fallback,
        by: By::Agent(s.a),
        criteria: None,
    });
    // The transfer is the first of the two by now.
    let (offer, _) = s.world.offer_of(asked).expect("it rings");
    let decline = Decline { reason: String::new() };
    s.set(|settings| settings.exclude_rejected = Span::ZERO);
    s.world.ok(Command::Reject { desk: s.b, offer, decline });
    s.away(s.b);
    assert_eq!((s.stage(), stage_of(&s, asked), loads(&s)), ("queued", "closed", [0, 0]));
}

/// The owner is notified that the consulted agent no longer has the enquiry.
#[test]
fn who_asks_is_told_when_it_waits_again() {
    let mut s = Fixture::new();
    taken(&mut s);
    s.world.ok(Command::LogOut { agent: s.b.agent, by: supervisor() });
    let told = s.world.effects.events.iter().any(|event| {
        matches!(&event.kind, EventKind::EnquiryTaken { owner, agent: None, .. } if *owner == s.a.agent)
    });
    assert!(told && stage_of(&s, enquiry(&s)) == "queued");
}

/// With nobody to wake for it, an enquiry that waits makes nothing due before its own end.
#[test]
fn it_rests_while_it_waits() {
    let mut s = Fixture::new();
    waits(&mut s);
    s.pass(5);
    s.world.tick();
    let wait_max = s.world.shard.domain(DOMAIN).expect("made").settings.wait_max;
    let next = s.world.shard.next_deadline().expect("its end");
    assert!(next >= LogTime(s.world.time) + wait_max - Span::seconds(6), "{next:?}");
}

/// The agent with the enquiry takes over after the grace period, regardless of the policy for lost leases.
#[test]
fn who_has_it_takes_over_when_the_grace_time_is_over() {
    for then in [LeaseLoss::Requeue, LeaseLoss::Close] {
        let mut s = Fixture::new();
        let policy = LeasePolicy { grace: Span::seconds(30), then };
        s.set(|settings| settings.lease[Channel::Voice.index()] = policy);
        taken(&mut s);
        s.lose();
        s.pass(30);
        s.world.tick();
        assert_eq!((s.stage(), loads(&s)), ("assigned", [0, 51]), "{then:?}");
    }
}

#[test]
fn the_twelfth_hop_is_refused_here_too() {
    let mut s = Fixture::new();
    both(&mut s);
    for hop in 0..HOPS_MAX {
        let (from, to): (Desk, Desk) = if hop % 2 == 0 { (s.a, s.b) } else { (s.b, s.a) };
        s.world.ok(ask(&s, s.plain, By::Agent(from)));
        assert_eq!(s.world.offer_of(enquiry(&s)).map(|(_, agent)| agent), Some(to.agent));
        s.world.accept(enquiry(&s));
        s.world.ok(complete(&s, By::Agent(from)));
    }
    s.world.ok(ask(&s, s.plain, By::Agent(s.b)));
    s.world.accept(enquiry(&s));
    assert!(matches!(s.world.refused(complete(&s, By::Agent(s.b))), Rejected::HopLimit { .. }));
}

/// The enquiry survives a snapshot: the restored shard ends it and hands over as usual.
#[test]
fn it_survives_a_snapshot() {
    for given in [waits as fn(&mut Fixture), taken] {
        let mut s = Fixture::new();
        given(&mut s);
        let before = s.world.shard.view(DOMAIN);
        s.world.shard = through_bytes(&mut s.world.shard);
        assert_eq!(s.world.shard.view(DOMAIN), before);
        let asked = enquiry(&s);
        s.world.presence(s.a, Intent::Draining { next: "home".to_owned() });
        s.world.ok(end(&s, By::Agent(s.a)));
        assert_eq!((stage_of(&s, asked), loads(&s)), ("closed", [51, 0]));
    }
}
