//! Options of arrivals, transfers and waits, each with and without its setting.

use crate::command::{Arrival, By, Decline, Intent, TransferFallback, TransferTarget};
use crate::criteria::{Criteria, LAST_AGENT, Step};
use crate::event::{OfferEnd, Place, TransferFailure};
use crate::outcome::{DoneWhat, Unserved};
use crate::policy::{Action, Bound, Condition, Measure, Policy, Rule, Target};
use crate::settings::{AcceptMode, DomainSetting, QueueSetting};
use crate::table_testing::{Fixture, name};
use crate::testing::{DOMAIN, supervisor, through_bytes};
use crate::view::Stage;
use crate::{Command, ConversationId, EventKind, QueueId, Span, feature_level};

fn fixture() -> Fixture {
    let mut s = Fixture::new();
    s.world.ok(Command::SetLevel { level: feature_level::LATEST });
    s
}

fn set_queue(s: &mut Fixture, settings: Vec<QueueSetting>) {
    s.world.ok(Command::ChangeQueue { queue: s.queue, settings, by: supervisor() });
}

#[test]
fn a_short_abandon_does_not_count_against_the_service_level() {
    for (threshold_s, waited_s, counted) in [(0, 0, 1), (5, 4, 0), (5, 5, 1)] {
        let mut s = fixture();
        let policy =
            Policy { rules: Vec::new(), target: Some(Target { within: Span::seconds(20), percent: 80 }) };
        set_queue(
            &mut s,
            vec![QueueSetting::Policy(policy), QueueSetting::ShortAbandon(Span::seconds(threshold_s))],
        );
        s.waiting();
        s.pass(waited_s);
        let now = s.world.ok(Command::Abandon { conversation: s.id }).at;
        let service = s.world.shard.queue(s.queue).expect("made").policy.last(5, now);
        assert_eq!(service.abandoned, counted, "{waited_s} s of {threshold_s} s");
    }
}

#[test]
fn the_last_agent_is_skipped_only_without_a_session() {
    for (skips, gone, offered) in [(false, true, false), (true, false, false), (true, true, true)] {
        let mut s = fixture();
        s.world.ok(DomainSetting::SkipAbsentLastAgent(skips).set(supervisor()));
        s.closed();
        s.away(s.a);
        if gone {
            s.world.ok(Command::CloseSession { desk: s.a });
        }
        s.ready(s.b);
        let steps =
            vec![Step { agents: vec![LAST_AGENT], lasts: Some(Span::seconds(60)), ..Step::default() }];
        let (continues, criteria) = (Some(s.id), Some(Criteria { steps }));
        s.world.ok(Command::Start(Arrival { continues, criteria, ..Arrival::new(s.voice, "c".to_owned()) }));
        assert_eq!(s.rings(ConversationId::new(DOMAIN, 2)), offered.then_some(s.b.agent), "{skips} {gone}");
    }
}

fn to_queue(s: &Fixture, queue: QueueId) -> Command {
    let (target, fallback) = (TransferTarget::Queue(queue), TransferFallback::Source);
    Command::Transfer { conversation: s.id, target, fallback, by: By::Agent(s.a), criteria: None }
}

#[test]
fn a_transfer_to_a_queue_without_agents_warns_or_is_refused() {
    let mut s = fixture();
    let empty = s.world.queue();
    s.assigned();
    s.world.ok(DomainSetting::RefuseUnservedTransfers(true).set(supervisor()));
    let refused = s.world.refused(to_queue(&s, empty)).to_string();
    assert!(refused.contains("queue_1_3 has no agent signed on"), "{refused}");
    assert_eq!(s.stage(), "assigned");
    s.world.ok(DomainSetting::RefuseUnservedTransfers(false).set(supervisor()));
    assert_eq!(s.world.ok(to_queue(&s, empty)).what, DoneWhat::Unserved(Unserved::Unstaffed));
}

#[test]
fn the_source_of_a_failed_transfer_learns_the_cause_whether_it_keeps_the_conversation_or_not() {
    for fallback in [TransferFallback::Source, TransferFallback::LastQueues] {
        let mut s = fixture();
        s.moving(fallback);
        let (offer, reason) = (s.world.offer_of(s.id).expect("offered").0, "busy".to_owned());
        s.world.ok(Command::Reject { desk: s.b, offer, decline: Decline { reason: reason.clone() } });
        let report = Some((s.a.agent, TransferFailure::Offer(OfferEnd::Rejected { reason })));
        let first = s.world.effects.events.iter().find(|event| event.kind.desk() == Some(s.a.agent));
        assert_eq!(first.expect("a notice").kind, EventKind::TransferFailed { conversation: s.id, report });
    }
}

#[test]
fn an_agent_has_time_for_notes_after_a_transfer() {
    for directly in [false, true] {
        let mut s = fixture();
        s.world.ok(DomainSetting::TransferWrapUp(Span::seconds(20)).set(supervisor()));
        let next = if directly {
            s.moving(TransferFallback::Source);
            let next = s.world.start(s.voice);
            s.world.accept(s.id);
            next
        } else {
            s.assigned();
            let (next, elsewhere) = (s.world.start(s.voice), s.world.queue());
            s.world.ok(to_queue(&s, elsewhere));
            next
        };
        s.pass(19);
        s.world.tick();
        let intent = s.world.shard.agent(s.a.agent).expect("made").intent;
        assert_eq!((intent, s.rings(next)), (Intent::Unavailable { reason: "wrap_up".to_owned() }, None));
        s.pass(1);
        s.world.tick();
        assert_eq!(s.rings(next), Some(s.a.agent));
    }
}

#[test]
fn waiting_callers_move_on_when_the_last_agent_leaves() {
    for (every_s, moves) in [(0, false), (10, true)] {
        let mut s = fixture();
        let night = s.world.queue();
        let rule = |measure, is, then| Rule {
            after: Span::ZERO,
            when: vec![Condition { of: None, measure, is }],
            then,
        };
        let rules = vec![
            // Meant for arrivals: it is not decided again when the line grows.
            rule(Measure::Waiting, Bound::AtLeast(2), Action::ToInbox),
            rule(Measure::SignedOn, Bound::Below(1), Action::MoveTo(night)),
            Rule { after: Span::seconds(600), when: Vec::new(), then: Action::ToInbox },
        ];
        let policy = QueueSetting::Policy(Policy { rules, target: None });
        set_queue(&mut s, vec![policy, QueueSetting::RecheckRules(Span::seconds(every_s))]);
        let [first, ..] = [(); 3].map(|()| s.world.start(s.voice));
        for (desk, queue) in [(s.a, s.queue), (s.b, if moves { night } else { s.queue })] {
            s.world.ok(Command::CloseSession { desk });
            s.world.shard = through_bytes(&mut s.world.shard);
            s.pass(10);
            s.world.tick();
            let stage = s.world.shard.conversation(first).expect("known").stage;
            assert_eq!(stage, Stage::Waiting(Place::Queues(vec![queue])), "every {every_s} s");
        }
    }
}

#[test]
fn an_arrival_names_its_queues_and_accept_mode() {
    let Fixture { voice, mail, plain, .. } = fixture();
    let automatic = |seconds| Some(AcceptMode::Automatic { confirm: Span::seconds(seconds) });
    let table = [
        (voice, vec![plain], None, Ok(Place::Queues(vec![plain]))),
        (mail, vec![plain], None, Ok(Place::Inbox(vec![plain]))),
        (mail, vec![plain], automatic(2), Ok(Place::Queues(vec![plain]))),
        (voice, vec![plain, plain], None, Err("Invalid")),
        (voice, vec![QueueId::new(crate::DomainId(9), 1)], None, Err("Invalid")),
        (voice, vec![], automatic(0), Err("Invalid")),
    ];
    for (touchpoint, queues, accept, wanted) in table {
        let mut s = fixture();
        let start = Command::Start(Arrival { queues, accept, ..Arrival::new(touchpoint, "c".to_owned()) });
        match wanted {
            Err(refusal) => assert_eq!(name(&s.world.refused(start)), refusal),
            Ok(place) => {
                s.world.ok(start);
                let view = s.world.shard.conversation(ConversationId::new(DOMAIN, 1)).expect("started");
                assert_eq!((view.stage, view.accept), (Stage::Waiting(place), accept.unwrap_or(view.accept)));
            }
        }
    }
}
