//! Tests the examples about waiting in `docs/integrate`.

use crate::command::{Arrival, Desk, Intent};
use crate::criteria::{Criteria, LAST_AGENT, Skill, Step};
use crate::event::Ending;
use crate::manual_test::{declines, done, fixture, from_now, hangs_up, later, seen};
use crate::outcome::DoneWhat;
use crate::policy::{Action, Policy, Rule, Service, Target};
use crate::settings::{QueueSetting, QueueSettings};
use crate::table_testing::{Fixture, lunch, names, requires};
use crate::testing::supervisor;
use crate::view::{Gate, Stage};
use crate::{Channel, ChannelSet, Command, ConversationId, QueueId, Rejected, Span};

fn call(s: &Fixture, continues: Option<ConversationId>) -> Command {
    let (touchpoint, customer, reference) = (s.voice, "c".to_owned(), String::new());
    Command::Start(Arrival { reference, continues, ..Arrival::new(touchpoint, customer) })
}

/// After so long it is moved to that queue.
fn moves(after: u64, to: QueueId) -> Vec<Rule> {
    vec![Rule { after: Span::seconds(after), when: Vec::new(), then: Action::MoveTo(to) }]
}

/// docs/integrate/skills.md goes through it.
#[test]
fn who_knows_the_customer_has_the_call_for_a_time() {
    let mut s = fixture();
    let (ana, ben, queue) = (s.a, s.b, s.plain);
    s.voice = s.world.touchpoint(Channel::Voice, &[queue]);
    let last = Step { agents: vec![LAST_AGENT], lasts: Some(Span::seconds(20)), ..Step::default() };
    let criteria = Criteria { steps: vec![last] };
    s.world.ok(Command::SetCriteria { touchpoint: s.voice, criteria, by: supervisor() });
    s.ready(ana);
    s.pass(10);
    s.ready(ben);
    let calls = |s: &mut Fixture, continues: Option<ConversationId>| {
        match s.world.ok(call(s, continues)).what {
            DoneWhat::Conversation { id, .. } => s.id = id,
            other => panic!("{other:?}"),
        }
        s.world.events().join(" ")
    };

    assert_eq!(calls(&mut s, None), "Arrived CriteriaChanged Relaxed Waiting Offered", "9:00:00");
    assert_eq!(s.rings(s.id), Some(ana.agent));
    s.world.accept(s.id);
    later(&mut s, 300);
    let first = s.id;
    hangs_up(&mut s, first);
    s.away(ana);

    later(&mut s, 60);
    assert_eq!(calls(&mut s, Some(first)), "Arrived CriteriaChanged Waiting", "9:06:00");
    assert_eq!((s.rings(s.id), s.seeking().until), (None, Some(from_now(&s, 20))));

    assert_eq!(later(&mut s, 20), "Relaxed Offered", "9:06:20");
    assert_eq!(s.rings(s.id), Some(ben.agent));
    s.world.accept(s.id);
    later(&mut s, 100);
    s.ready(ana);
    later(&mut s, 120);
    let second = s.id;
    hangs_up(&mut s, second);

    later(&mut s, 60);
    assert_eq!(calls(&mut s, Some(second)), "Arrived CriteriaChanged Waiting Offered", "9:11:00");
    assert_eq!(s.rings(s.id), Some(ben.agent));
    let idle_since = |desk: Desk| s.world.shard.agent(desk.agent).expect("made").idle_since;
    assert!(idle_since(ana) < idle_since(ben));
    s.world.accept(s.id);
    later(&mut s, 60);
    let third = s.id;
    hangs_up(&mut s, third);
    s.away(ana);

    later(&mut s, 480);
    s.asking(vec![names(&[ana], 30)]);
    assert_eq!((s.rings(s.id), s.seeking().until), (None, Some(from_now(&s, 30))), "9:20:00");

    assert_eq!(later(&mut s, 10), "");
    s.ready(ana);
    assert_eq!(s.world.events(), ["PresenceChanged", "Offered"], "9:20:10");
    assert_eq!(s.rings(s.id), Some(ana.agent));
}

/// docs/integrate/waiting.md goes through it.
#[test]
fn who_waits_keeps_the_rules_that_it_began_with() {
    let mut s = fixture();
    let queue = s.queue;
    let [nights, sales] = [(); 2].map(|()| s.world.queue());
    let set = |after, to| {
        let policy = Policy { rules: moves(after, to), target: None };
        QueueSetting::Policy(policy).set(queue, supervisor())
    };
    let under = |s: &Fixture, id| seen(s, id).standing.map(|standing| standing.number);
    let older = |s: &Fixture| s.world.shard.queue(queue).expect("made").policy.older;

    assert_eq!(done(&mut s, set(60, nights)), "PolicyChanged SettingsChanged", "9:00:00");
    s.waiting();
    let first = s.id;
    assert_eq!(under(&s, first), Some(1));

    later(&mut s, 10);
    assert_eq!(done(&mut s, set(20, sales)), "PolicyChanged SettingsChanged", "9:00:10");
    s.waiting();
    let second = s.id;
    assert_eq!((under(&s, first), under(&s, second), older(&s)), (Some(1), Some(2), vec![1]));

    assert_eq!(later(&mut s, 20), "RuleApplied Waiting", "9:00:30");
    assert_eq!((seen(&s, first).queues, seen(&s, second).queues), (vec![queue], vec![sales]));

    assert_eq!(later(&mut s, 30), "RuleApplied Waiting", "9:01:00");
    assert_eq!((seen(&s, first).queues, older(&s)), (vec![nights], vec![]));
}

/// docs/integrate/waiting.md goes through it.
#[test]
fn five_calls_and_what_the_figures_say_of_them() {
    // When it comes, after how long what becomes of it, and then: in time, answered, abandoned, overflowed, and percent.
    type Row = (u64, u64, fn(&mut Fixture), [u64; 4], u64);
    let answered: fn(&mut Fixture) = |s| {
        s.ready(s.a);
        s.world.accept(s.id);
        hangs_up(s, s.id);
        s.away(s.a);
    };
    let rows: [Row; 5] = [
        (0, 15, answered, [1, 1, 0, 0], 100),
        (1, 40, answered, [1, 2, 0, 0], 50),
        (2, 30, |s| _ = s.world.ok(Command::Abandon { conversation: s.id }), [1, 2, 1, 0], 33),
        (3, 60, |s| assert_eq!(s.world.events(), ["RuleApplied", "Waiting"]), [1, 2, 1, 1], 33),
        (5, 5, answered, [2, 3, 1, 1], 50),
    ];
    let mut s = fixture();
    let queue = s.plain;
    s.voice = s.world.touchpoint(Channel::Voice, &[queue]);
    let nights = s.world.queue();
    let target = Some(Target { within: Span::seconds(20), percent: 80 });
    let policy = Policy { rules: moves(60, nights), target };
    s.world.ok(QueueSetting::Policy(policy).set(queue, supervisor()));
    let nine = s.world.time;
    let last_quarter =
        |s: &Fixture| s.world.shard.queue(queue).expect("made").policy.last(15, s.world.shard.now());
    for (minute, waits, becomes, counts, percent) in rows {
        s.world.time = nine + minute * 60_000_000;
        s.waiting();
        later(&mut s, waits);
        becomes(&mut s);
        let figures = last_quarter(&s);
        let Service { within, answered, abandoned, overflowed, .. } = figures;
        assert_eq!([within, answered, abandoned, overflowed], counts, "9:0{minute}");
        assert_eq!(figures.percent(), Some(percent), "9:0{minute}");
    }
    assert_eq!(last_quarter(&s).mean_wait(), Some(Span::seconds(20)));
}

/// docs/integrate/explain.md goes through it.
#[test]
fn six_agents_and_why_none_of_them_has_the_call() {
    let mut s = fixture();
    let (ana, ben, queue) = (s.a, s.b, s.plain);
    s.voice = s.world.touchpoint(Channel::Voice, &[queue]);
    let [carla, dan, eva, finn] = [(); 4].map(|()| s.world.ready(&[queue]));
    s.world.ok(Command::CloseSession { desk: ana });
    s.world.ok(lunch(ben));
    s.change(carla.agent, |carla| carla.channels = ChannelSet::default().with(Channel::Chat));
    s.can(dan, &[("es", 90)]);
    s.can(eva, &[("es", 40)]);
    s.can(finn, &[("es", 60)]);
    let other = s.asking(vec![names(&[dan], 20)]);
    s.world.accept(other);
    let call = s.asking(vec![requires(&[("es", 50)], 0)]);
    declines(&mut s, finn);

    later(&mut s, 12);
    let why = s.world.shard.explain_wait(call).expect("known");
    assert_eq!((why.position, why.now.since(why.arrived_at)), (1, Span::seconds(12)));
    let gates = [
        (ana.agent, Gate::Lease),
        (ben.agent, Gate::Intent(Intent::Unavailable { reason: "lunch".to_owned() })),
        (carla.agent, Gate::Channel),
        (dan.agent, Gate::Capacity { free: 49, needed: 51 }),
        (eva.agent, Gate::Skill { required: Skill { name: "es".to_owned(), level: 50 }, has: 40 }),
        (finn.agent, Gate::ExcludedUntil(from_now(&s, 48))),
    ];
    assert_eq!(why.agents, gates);

    hangs_up(&mut s, other);
    assert_eq!(s.rings(call), Some(dan.agent));
}

/// docs/integrate/waiting.md goes through it.
#[test]
fn a_pause_a_full_queue_and_the_longest_wait() {
    let mut s = fixture();
    let (ana, queue) = (s.a, s.queue);
    s.set(|domain| domain.wait_max = Span::seconds(600));
    let settings = QueueSettings { waiting_max: 2, ..s.world.shard.queue(queue).expect("made").settings };
    s.world.ok(Command::UpdateQueue { queue, settings });
    let pause = |paused| Command::PauseQueue { queue, paused, by: supervisor() };
    s.ready(ana);
    s.waiting();
    let first = s.id;
    assert_eq!(s.rings(first), Some(ana.agent));
    assert_eq!(done(&mut s, pause(true)), "QueuePaused OfferEnded Waiting", "9:00:00");

    later(&mut s, 60);
    s.waiting();
    let second = s.id;
    assert_eq!(s.world.events(), ["Arrived", "Waiting"], "9:01:00");

    later(&mut s, 60);
    let one_more = call(&s, None);
    let refused = s.world.refused(one_more);
    assert!(matches!(refused, Rejected::Full { limit: 2, .. }), "9:02:00: {refused}");

    later(&mut s, 180);
    assert_eq!(done(&mut s, pause(false)), "QueuePaused Offered", "9:05:00");
    assert_eq!(s.rings(first), Some(ana.agent));
    s.world.accept(first);

    later(&mut s, 60);
    s.waiting();
    let third = s.id;
    assert_eq!(s.world.events(), ["Arrived", "Waiting"], "9:06:00");

    assert_eq!(later(&mut s, 299), "");
    assert_eq!(later(&mut s, 1), "Ended", "9:11:00");
    assert_eq!(seen(&s, second).stage, Stage::Ended(Ending::Expired));
    assert_eq!([first, third].map(|id| s.world.stage(id)), ["assigned", "queued"]);
}
