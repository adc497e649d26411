//! Corrupts views by hand, to test the checks on violations that no injected bug produces.

use super::{DomainHistory, Step, Violation, check_all};
use crate::command::{Arrival, Desk, Intent};
use crate::entry::{Entry, RequestId};
use crate::settings::{DomainSetting, DomainSettings, QueueSetting, QueueSettings};
use crate::table_testing::{Fixture, lunch, names};
use crate::testing::{DOMAIN, World, supervisor};
use crate::view::DomainView;
use crate::{
    AccountId, AgentId, Command, DomainId, Epoch, Outcome, Priority, Rejected, Shard, ShardId, feature_level,
};

/// What was asked for, and what the domain is after it.
struct Observation {
    entry: Entry,
    after: DomainView,
}

/// The row's name, its setup, the command, the corruption (given the second desk's agent), and the invariant that it
/// violates.
type Row =
    (&'static str, fn(&mut Fixture), fn(&Fixture) -> Command, fn(&mut Observation, AgentId), &'static str);

const ROWS: [Row; 5] = [
    (
        "an agent is on more devices than are allowed",
        |s| {
            s.world.ok(Command::SetLevel { level: feature_level::LATEST });
            s.world.ok(DomainSetting::Devices(2).set(supervisor()));
        },
        |s| Command::OpenSession { agent: s.b.agent },
        |seen, _| seen.after.summary.settings.devices = 1,
        "R-3",
    ),
    (
        "a call has another priority than it came with",
        |_| {},
        |s| {
            let (customer, reference) = (String::new(), String::new());
            let (touchpoint, priority) = (s.voice, Some(Priority(3)));
            Command::Start(Arrival { reference, priority, ..Arrival::new(touchpoint, customer) })
        },
        |seen, _| seen.after.conversations.values_mut().for_each(|call| call.priority = Priority(5)),
        "R-3",
    ),
    (
        "a call waits for one agent alone, who belongs to none of its queues and is free",
        |s| {
            s.raised();
            s.change(s.b.agent, |settings| settings.queues.clear());
            s.asking(vec![names(&[s.b], 0)]);
        },
        |_| Command::Tick,
        |seen, b| seen.after.agents.get_mut(&b).expect("made").intent = Intent::Available,
        "R-8",
    ),
    (
        "what rings at two agents rings first where it was offered last",
        |s| {
            s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
            s.world.ok(QueueSetting::SimultaneousOffers(2).set(s.queue, supervisor()));
            s.ready(s.a);
            s.ready(s.b);
            s.waiting();
        },
        |_| Command::Tick,
        |seen, _| {
            let call = seen.after.conversations.values_mut().next().expect("it rings");
            std::mem::swap(call.offer.as_mut().expect("at one"), &mut call.also[0]);
        },
        "R-1",
    ),
    (
        "an agent's old session speaks for it",
        |_| {},
        |s| lunch(s.b),
        |seen, b| seen.entry.request.command = lunch(Desk { agent: b, epoch: Epoch(0) }),
        "R-19",
    ),
];

/// The invariants that one more command breaks, as the views around it show them.
fn broken(
    world: &mut World,
    history: &mut DomainHistory,
    (command, id): (Command, Option<RequestId>),
    forge: impl Fn(&mut Observation),
) -> (Outcome, Vec<Violation>) {
    let before = world.shard.view(DOMAIN);
    let domain = if command == Command::Tick { DomainId::SHARD } else { DOMAIN };
    let entry = world.entry(domain, command, id);
    world.effects.clear();
    let outcome = world.shard.apply(&entry, &mut world.effects);
    let after = world.shard.view(DOMAIN).expect("made");
    let mut seen = Observation { entry, after };
    forge(&mut seen);
    let events = &world.effects.events;
    let step = Step {
        before: before.as_ref(),
        entry: &seen.entry,
        outcome: &outcome,
        after: &seen.after,
        events,
        touched: None,
    };
    let broken = check_all(&step, history);
    (outcome, broken)
}

#[test]
fn a_corrupted_view_is_detected() {
    for (what, given, command, forge, promise) in ROWS {
        let seen = |forge: &dyn Fn(&mut Observation, AgentId)| {
            let mut fixture = Fixture::new();
            given(&mut fixture);
            let (command, b) = (command(&fixture), fixture.b.agent);
            broken(&mut fixture.world, &mut DomainHistory::default(), (command, None), |seen| forge(seen, b))
                .1
        };
        // The other invariants depend on earlier entries, which this history has not seen.
        let seen = |forge| seen(forge).iter().any(|violation| violation.id == promise);
        assert!(!seen(&|_, _| {}), "{what}: {promise} is broken before it is made wrong");
        assert!(seen(&forge), "{what}: {promise} is silent");
    }
}

/// Nothing says how late it is but the clock of the entries.
#[test]
fn the_first_request_of_a_domain_may_be_too_old() {
    let mut world = World { shard: Shard::new(ShardId(1)), ..World::new() };
    let mut history = DomainHistory::default();
    let settings = DomainSettings { name: "d".to_owned(), ..DomainSettings::default() };
    let window_ms = settings.request_window.0 / 1_000;
    let create = Command::CreateDomain { account: AccountId(1), settings };
    assert_eq!(broken(&mut world, &mut history, (create, None), |_| {}).1, []);
    let now_ms = world.entry(DOMAIN, Command::Tick, None).wall_ms;
    let id = RequestId(u128::from(now_ms - window_ms - 1) << 80);
    let queue =
        Command::CreateQueue { settings: QueueSettings { name: "q".to_owned(), ..Default::default() } };
    let (outcome, seen) = broken(&mut world, &mut history, (queue, Some(id)), |_| {});
    assert!(matches!(outcome, Err(Rejected::RequestTooOld { .. })), "{outcome:?}");
    assert_eq!(seen, []);
}
