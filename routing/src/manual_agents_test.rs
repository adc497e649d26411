//! Tests the examples about agents in `docs/integrate`.

use crate::command::{By, Decline, Desk, Intent};
use crate::decline::DeclineReason;
use crate::event::{Ending, OfferEnd};
use crate::handling::Handling;
use crate::manual_test::{done, fixture, from_now, later, seen};
use crate::outcome::DoneWhat;
use crate::settings::DomainSetting;
use crate::table_testing::{Fixture, lunch};
use crate::testing::supervisor;
use crate::view::{AgentView, Stage};
use crate::{Channel, Command, EventKind, Rejected, Span};

fn agent(s: &Fixture, desk: Desk) -> AgentView {
    s.world.shard.agent(desk.agent).expect("made")
}

fn unavailable(reason: &str) -> Intent {
    Intent::Unavailable { reason: reason.to_owned() }
}

/// Two free agents, the first of whom has been idle for longer, and a call that rings there.
fn rings_at_the_first(s: &mut Fixture) {
    s.ready(s.a);
    s.pass(10);
    s.ready(s.b);
    s.waiting();
    assert_eq!(s.rings(s.id), Some(s.a.agent));
}

/// docs/integrate/conversations.md goes through it.
#[test]
fn a_call_is_an_agents_once_it_is_connected() {
    let mut s = fixture();
    let (ana, ben) = (s.a, s.b);
    let mut handling = Handling::default();
    handling.connect[Channel::Voice.index()] = Some(Span::seconds(10));
    s.world.ok(DomainSetting::Handling(handling).set(supervisor()));
    rings_at_the_first(&mut s);
    let (call, arrived_at) = (s.id, seen(&s, s.id).arrived_at);

    later(&mut s, 5);
    let (offer, _) = s.world.offer_of(call).expect("offered");
    let what = s.world.ok(Command::Accept { desk: ana, offer }).what;
    let deadline = from_now(&s, 10);
    assert_eq!(what, DoneWhat::Connecting { conversation: call, agent: ana.agent, deadline }, "9:00:05");
    assert_eq!(s.world.events(), ["Connecting"]);
    assert_eq!(seen(&s, call).stage_name(), "connecting");

    let reason = |s: &Fixture| match &s.world.effects.events[0].kind {
        EventKind::OfferEnded { end: OfferEnd::NotConnected { reason }, .. } => reason.clone(),
        other => panic!("{other:?}"),
    };
    assert_eq!(later(&mut s, 10), "OfferEnded Waiting Offered", "9:00:15");
    assert_eq!((reason(&s), agent(&s, ana).misses), (String::new(), 1));
    assert_eq!(s.rings(call), Some(ben.agent));

    later(&mut s, 1);
    let late = Command::Connected { desk: ana, offer };
    assert_eq!(s.world.refused(late), Rejected::OfferOver { offer }, "9:00:16");

    later(&mut s, 4);
    let (offer, _) = s.world.offer_of(call).expect("offered");
    s.world.ok(Command::Accept { desk: ben, offer });
    let failed = Command::ConnectFailed { desk: ben, offer, reason: "no dial tone".to_owned() };
    assert_eq!(done(&mut s, failed), "OfferEnded Waiting", "9:00:20");
    assert_eq!((reason(&s), agent(&s, ben).misses), ("no dial tone".to_owned(), 1));

    assert_eq!(later(&mut s, 1), "Offered", "9:00:21");
    assert_eq!(s.rings(call), Some(ana.agent));

    later(&mut s, 4);
    let (offer, _) = s.world.offer_of(call).expect("offered");
    s.world.ok(Command::Accept { desk: ana, offer });
    later(&mut s, 3);
    assert_eq!(done(&mut s, Command::Connected { desk: ana, offer }), "OfferEnded Assigned", "9:00:28");
    let hers = seen(&s, call);
    assert_eq!((hers.stage, hers.arrived_at), (Stage::Assigned(ana.agent), arrived_at));
    assert_eq!(agent(&s, ana).misses, 0);
}

/// docs/integrate/conversations.md goes through it.
#[test]
fn a_wrap_up_takes_longer_as_far_as_the_domain_lets_it() {
    let mut s = fixture();
    let ana = s.a;
    let handling = Handling { extend_max: Span::seconds(300), ..Handling::default() };
    s.world.ok(DomainSetting::Handling(handling).set(supervisor()));
    s.wrapping();
    let (nine, conversation) = (s.world.shard.now(), s.id);
    let ends_after = |s: &Fixture| seen(s, conversation).deadline.expect("it ends by itself").since(nine);
    let extend = |seconds, by| Command::ExtendWrapUp { conversation, longer: Span::seconds(seconds), by };
    assert_eq!(ends_after(&s), Span::seconds(30), "9:00:00");

    later(&mut s, 20);
    assert_eq!(done(&mut s, extend(120, By::Agent(ana))), "WrapUpExtended", "9:00:20");
    assert_eq!(ends_after(&s), Span::seconds(150));

    later(&mut s, 100);
    let refused = s.world.refused(extend(240, By::Agent(ana))).to_string();
    assert!(refused.contains("1 s to 180 s"), "9:02:00: {refused}");
    assert_eq!(done(&mut s, extend(180, supervisor())), "WrapUpExtended");
    assert_eq!(ends_after(&s), Span::seconds(330));

    later(&mut s, 180);
    let refused = s.world.refused(extend(1, By::Agent(ana))).to_string();
    assert!(refused.contains("complete it"), "9:05:00: {refused}");
    assert_eq!(later(&mut s, 29), "");
    assert_eq!(later(&mut s, 1), "Ended", "9:05:30");
    assert_eq!(seen(&s, conversation).stage, Stage::Ended(Ending::Completed { disposition: None }));
}

/// docs/integrate/agents.md goes through it.
#[test]
fn who_drains_finishes_what_is_in_hand() {
    let mut s = fixture();
    let (ana, queue) = (s.a, s.queue);
    let chats = s.world.touchpoint(Channel::Chat, &[queue]);
    s.ready(ana);
    let first = s.world.start(chats);
    s.world.accept(first);
    let second = s.world.start(chats);
    assert_eq!(s.rings(second), Some(ana.agent));
    let draining = Intent::Draining { next: "home".to_owned() };
    let command = Command::SetPresence { agent: ana.agent, intent: draining.clone(), by: By::Agent(ana) };
    assert_eq!(done(&mut s, command), "PresenceChanged OfferEnded Waiting", "17:50:00");
    assert_eq!((s.world.stage(first), s.world.stage(second)), ("assigned", "queued"));

    assert_eq!(later(&mut s, 480), "");
    let leaves = Command::EndContact { conversation: first, by: By::Customer };
    assert_eq!(done(&mut s, leaves), "ContactEnded Wrapping", "17:58:00");
    assert_eq!(agent(&s, ana).intent, draining);

    assert_eq!(later(&mut s, 30), "Ended PresenceChanged", "17:58:30");
    assert_eq!(agent(&s, ana).intent, unavailable("home"));
    assert_eq!(s.world.stage(second), "queued");
}

/// docs/integrate/agents.md goes through it.
#[test]
fn an_agent_is_held_to_a_coaching() {
    let mut s = fixture();
    let (ana, ben) = (s.a, s.b);
    let sets = |desk: Desk, intent: Intent, by: By| Command::SetPresence { agent: desk.agent, intent, by };
    rings_at_the_first(&mut s);
    let force =
        Command::ForcePresence { agent: ana.agent, intent: unavailable("coaching"), by: supervisor() };
    let events = "PresenceForced PresenceChanged OfferEnded Waiting Offered";
    assert_eq!(done(&mut s, force), events, "9:00:00");
    assert_eq!((agent(&s, ana).intent, s.rings(s.id)), (unavailable("coaching"), Some(ben.agent)));
    s.world.accept(s.id);

    later(&mut s, 300);
    let Rejected::NotAllowed { why } = s.world.refused(sets(ana, Intent::Available, By::Agent(ana))) else {
        panic!("9:05:00: refused for something else")
    };
    assert!(why.starts_with("supervisor s holds the agent to unavailable (coaching)"), "9:05:00: {why}");

    later(&mut s, 300);
    assert_eq!(done(&mut s, Command::CloseSession { desk: ana }), "LeaseLost PresenceChanged", "9:10:00");
    assert_eq!(agent(&s, ana).intent, unavailable("signed out"));

    later(&mut s, 60);
    let ana = s.world.desk(ana.agent);
    let refused = s.world.refused(sets(ana, Intent::Available, By::Agent(ana)));
    assert!(matches!(refused, Rejected::NotAllowed { .. }), "9:11:00: {refused}");
    assert_eq!(done(&mut s, sets(ana, unavailable("coaching"), By::Agent(ana))), "PresenceChanged");

    later(&mut s, 1_140);
    let free = sets(ana, Intent::Available, supervisor());
    assert_eq!(done(&mut s, free), "PresenceForced PresenceChanged", "9:30:00");
    assert_eq!((agent(&s, ana).intent, agent(&s, ana).forced), (Intent::Available, None));

    later(&mut s, 900);
    assert_eq!(done(&mut s, lunch(ana)), "PresenceChanged", "9:45:00");
    assert_eq!(agent(&s, ana).intent, unavailable("lunch"));
}

/// docs/integrate/who-is-next.md goes through it.
#[test]
fn who_declined_or_missed_is_asked_again_in_time() {
    let mut s = fixture();
    let (ana, ben, queue) = (s.a, s.b, s.queue);
    s.set(|domain| domain.miss_return = Some(Span::seconds(600)));
    let reasons = [("busy", 30), ("wrong-skill", 3_600)].map(|(reason, seconds)| DeclineReason {
        reason: reason.to_owned(),
        excluded: Span::seconds(seconds),
    });
    s.world.ok(DomainSetting::DeclineReasons(reasons.into()).set(supervisor()));
    // Carla is on a call.
    s.world.ready(&[queue]);
    s.waiting();
    s.world.accept(s.id);
    rings_at_the_first(&mut s);
    let call = s.id;
    let declines = |s: &mut Fixture, desk: Desk, reason: &str| {
        let (offer, _) = s.world.offer_of(call).expect("offered");
        done(s, Command::Reject { desk, offer, decline: Decline { reason: reason.to_owned() } })
    };
    let excluded = |s: &Fixture, desk: Desk| seen(s, call).excluded.get(&desk.agent).copied();

    assert_eq!(declines(&mut s, ana, "busy"), "OfferEnded Waiting Offered", "9:00:00");
    assert_eq!((excluded(&s, ana), s.rings(call)), (Some(from_now(&s, 30)), Some(ben.agent)));

    later(&mut s, 5);
    assert_eq!(declines(&mut s, ben, "wrong-skill"), "OfferEnded Waiting", "9:00:05");
    assert_eq!(excluded(&s, ben), Some(from_now(&s, 3_600)));

    assert_eq!(later(&mut s, 24), "");
    assert_eq!(later(&mut s, 1), "Offered", "9:00:30");
    assert_eq!(s.rings(call), Some(ana.agent));

    for (misses, at) in [(1, "9:00:50"), (2, "9:01:40")] {
        assert_eq!(later(&mut s, 20), "OfferEnded Waiting", "{at}");
        assert_eq!((agent(&s, ana).misses, excluded(&s, ana)), (misses, Some(from_now(&s, 30))), "{at}");
        assert_eq!(later(&mut s, 30), "Offered", "{at}, and 30 s");
        assert_eq!(s.rings(call), Some(ana.agent));
    }

    assert_eq!(later(&mut s, 20), "OfferEnded Waiting PresenceChanged", "9:02:30");
    assert_eq!(agent(&s, ana).intent, unavailable("missed"));

    assert_eq!(later(&mut s, 150), "");
    let silent = s.world.shard.clone();
    s.ready(ana);
    assert_eq!(s.world.events(), ["PresenceChanged", "Offered"], "9:05:00");
    assert_eq!((agent(&s, ana).misses, s.rings(call)), (0, Some(ana.agent)));

    s.world.shard = silent;
    assert_eq!(later(&mut s, 449), "");
    assert_eq!(later(&mut s, 1), "PresenceChanged Offered", "9:12:30");
    assert_eq!(s.rings(call), Some(ana.agent));
}
