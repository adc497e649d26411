//! Tests of maximum waits: clocks that pause while queues are closed, and conversations that may wait longer.

use crate::callback::CallbackSettings;
use crate::command::By;
use crate::event::Ending;
use crate::hours::{Closing, Hours, Offset, Opening, Schedule, Weekday};
use crate::policy::{Action, Policy, Rule};
use crate::settings::{DomainSetting, QueueSetting};
use crate::table_testing::Fixture;
use crate::testing::{supervisor, through_bytes};
use crate::view::Stage;
use crate::{Channel, Command, ConversationId, LogTime, QueueId, Span, feature_level};

/// Days of November 2023: what happens on each is in seconds after the beginning of a fixture, on the 14th at 22:13:20.
const THURSDAY: u64 = 16;
const FRIDAY: u64 = 17;
const MONDAY: u64 = 20;
const TUESDAY: u64 = 21;
const WEDNESDAY: u64 = 22;

fn time(day: u64, hour: u64, minute: u64) -> u64 {
    1_000_000 * ((day - 14) * 86_400 + hour * 3_600 + minute * 60 - 80_000)
}

/// What happens by itself at a time, and all that was due before it.
fn at(s: &mut Fixture, day: u64, hour: u64, minute: u64) -> Vec<String> {
    let mut all = Vec::new();
    let now = time(day, hour, minute);
    // As the leader does: whenever a deadline or a change of hours has come.
    for _ in 0..1_000 {
        let change = s.world.shard.next_change_ms().map(|ms| 1_000 * (ms - 1_700_000_000_000));
        let next = s.world.shard.next_deadline().map(|at| at.0).into_iter().chain(change).min();
        let Some(next) = next.filter(|next| *next <= now) else { break };
        s.world.time = s.world.time.max(next);
        s.world.tick();
        all.extend(s.world.events());
    }
    s.world.time = now;
    all
}

/// Open from nine to six on these days.
fn office(days: &[Weekday]) -> Schedule {
    let opening = Opening { from: 9 * 3_600, to: 18 * 3_600 };
    let week = days.iter().map(|day| (*day, opening)).collect();
    Schedule { zone: "UTC".to_owned(), offsets: vec![Offset { from: 0, east: 0 }], week, dates: Vec::new() }
}

fn keeps(s: &mut Fixture, queue: QueueId, name: &str, days: &[Weekday]) {
    let (name, schedule) = (name.to_owned(), Some(office(days)));
    s.world.ok(DomainSetting::Schedule(name.clone(), schedule).set(supervisor()));
    let hours = Some(Hours { schedule: name, closing: Closing::Hold });
    s.world.ok(QueueSetting::Hours(hours).set(queue, supervisor()));
}

const TO_THURSDAY: &[Weekday] = &[Weekday::Monday, Weekday::Tuesday, Weekday::Wednesday, Weekday::Thursday];

/// A queue that is open from Monday to Thursday; it is Thursday evening.
fn closed_on_thursday(at_level: u32) -> Fixture {
    let mut s = Fixture::new();
    s.world.ok(Command::SetLevel { level: at_level });
    let queue = s.queue;
    keeps(&mut s, queue, "office", TO_THURSDAY);
    at(&mut s, THURSDAY, 18, 30);
    s
}

fn expired(s: &Fixture, id: ConversationId) -> bool {
    let stage = s.world.shard.conversation(id).map(|seen| seen.stage);
    // It is known for five minutes.
    stage.is_none_or(|stage| stage == Stage::Ended(Ending::Expired))
}

/// A call, a letter in the same line, and one in the inbox.
fn three(s: &mut Fixture) -> [ConversationId; 3] {
    let letters = s.world.touchpoint(Channel::Email, &[s.queue]);
    [s.voice, letters, s.mail].map(|touchpoint| s.world.start(touchpoint))
}

#[test]
fn who_comes_on_thursday_evening_is_served_on_monday() {
    let mut s = closed_on_thursday(feature_level::WAITS - 1);
    let all = three(&mut s);
    at(&mut s, FRIDAY, 18, 30);
    assert_eq!(all.map(|id| expired(&s, id)), [true; 3], "a day later it was over, unanswered");

    let mut s = closed_on_thursday(feature_level::WAITS);
    let [call, letter, _] = three(&mut s);
    assert_eq!(s.world.shard.conversation(call).expect("waits").deadline, None, "its clock stands still");
    assert_eq!(at(&mut s, MONDAY, 8, 59), [""; 0]);
    s.ready(s.a);
    assert_eq!(at(&mut s, MONDAY, 9, 0), ["QueueHours", "Offered", "Offered"]);
    assert_eq!([call, letter].map(|id| s.rings(id)), [Some(s.a.agent); 2]);
}

/// Nobody is there: nine hours of Monday, nine of Tuesday, and six of Wednesday are a day.
#[test]
fn calls_wait_for_a_day_of_open_hours_and_letters_for_a_week() {
    let mut s = closed_on_thursday(feature_level::WAITS);
    let [call, letter, in_inbox] = three(&mut s);
    at(&mut s, TUESDAY, 12, 0);
    // A snapshot in between, and one while it is closed.
    s.world.shard = through_bytes(&mut s.world.shard);
    at(&mut s, TUESDAY, 20, 0);
    s.world.shard = through_bytes(&mut s.world.shard);
    at(&mut s, WEDNESDAY, 14, 59);
    assert!(!expired(&s, call));
    at(&mut s, WEDNESDAY, 15, 0);
    assert_eq!([call, letter, in_inbox].map(|id| expired(&s, id)), [true, false, false]);
    // A week is 168 hours: four weeks of 36 more, and as much again as the call had.
    at(&mut s, WEDNESDAY + 28, 14, 59);
    assert_eq!([letter, in_inbox].map(|id| expired(&s, id)), [false, false]);
    at(&mut s, WEDNESDAY + 28, 15, 0);
    assert_eq!([letter, in_inbox].map(|id| expired(&s, id)), [true, true]);
}

#[test]
fn a_limit_that_a_domain_sets_counts_for_letters_too() {
    let mut s = closed_on_thursday(feature_level::WAITS);
    s.set(|domain| domain.wait_max = Span::seconds(2 * 3_600));
    let all = three(&mut s);
    at(&mut s, MONDAY, 10, 59);
    assert_eq!(all.map(|id| expired(&s, id)), [false; 3]);
    at(&mut s, MONDAY, 11, 0);
    assert_eq!(all.map(|id| expired(&s, id)), [true; 3]);
}

#[test]
fn in_several_queues_the_clock_runs_while_one_of_them_is_open() {
    let mut s = closed_on_thursday(feature_level::WAITS);
    let plain = s.plain;
    keeps(&mut s, plain, "fridays", &[Weekday::Friday]);
    s.set(|domain| domain.wait_max = Span::seconds(10 * 3_600));
    let both = s.world.touchpoint(Channel::Voice, &[s.queue, s.plain]);
    let call = s.world.start(both);
    // Nine hours on Friday, and one on Monday.
    at(&mut s, MONDAY, 9, 59);
    assert!(!expired(&s, call));
    at(&mut s, MONDAY, 10, 0);
    assert!(expired(&s, call));
}

#[test]
fn what_is_moved_while_it_is_closed_has_lost_nothing() {
    let mut s = closed_on_thursday(feature_level::WAITS);
    let plain = s.plain;
    keeps(&mut s, plain, "late", TO_THURSDAY);
    s.set(|domain| domain.wait_max = Span::seconds(2 * 3_600));
    s.waiting();
    at(&mut s, FRIDAY, 12, 0);
    let target = crate::command::TransferTarget::Queue(plain);
    let fallback = crate::command::TransferFallback::Source;
    s.world.ok(Command::Transfer { conversation: s.id, target, fallback, by: supervisor(), criteria: None });
    at(&mut s, MONDAY, 10, 0);
    s.world.ok(Command::Transfer {
        conversation: s.id,
        target: crate::command::TransferTarget::Queue(s.queue),
        fallback,
        by: supervisor(),
        criteria: None,
    });
    at(&mut s, MONDAY, 10, 59);
    assert!(!expired(&s, s.id));
    at(&mut s, MONDAY, 11, 0);
    assert!(expired(&s, s.id));
}

#[test]
fn a_callback_promised_before_closing_time_is_kept_on_the_next_day() {
    let mut s = closed_on_thursday(feature_level::WAITS);
    let callback = Some(CallbackSettings {
        attempts: 2,
        retry_after: Span::seconds(600),
        dial: Span::seconds(30),
        expires_after: Span::seconds(4 * 3_600),
        resume_within: Span::ZERO,
    });
    s.world.ok(DomainSetting::Callback(callback).set(supervisor()));
    at(&mut s, MONDAY, 17, 0);
    s.waiting();
    let request = |s: &Fixture| Command::RequestCallback {
        conversation: s.id,
        contact: String::new(),
        not_before: Some(Span::seconds(1_800)),
    };
    let command = request(&s);
    s.world.ok(command);
    let first = s.id;
    // And one that is promised while it is closed.
    at(&mut s, MONDAY, 20, 0);
    s.waiting();
    at(&mut s, MONDAY, 23, 0);
    let command = request(&s);
    s.world.ok(command);
    let second = s.id;
    at(&mut s, TUESDAY, 11, 59);
    assert_eq!([first, second].map(|id| s.world.stage(id)), ["queued", "queued"]);
    let ends =
        |s: &Fixture, id| s.world.shard.conversation(id).expect("known").callback.expect("one").expires_at;
    assert_eq!(ends(&s, first), LogTime(time(TUESDAY, 12, 0)), "an hour on Monday, and three today");
    assert_eq!(ends(&s, second), LogTime(time(TUESDAY, 13, 0)));
    at(&mut s, TUESDAY, 12, 0);
    assert_eq!([first, second].map(|id| s.world.stage(id)), ["closed", "queued"]);
    at(&mut s, TUESDAY, 13, 0);
    assert_eq!(s.world.stage(second), "closed");
}

#[test]
fn the_level_rises_while_a_customer_waits() {
    let mut s = closed_on_thursday(feature_level::WAITS - 1);
    s.waiting();
    at(&mut s, FRIDAY, 18, 0);
    s.world.ok(Command::SetLevel { level: feature_level::WAITS });
    at(&mut s, MONDAY, 9, 29);
    assert!(!expired(&s, s.id), "half an hour was left");
    at(&mut s, MONDAY, 9, 30);
    assert!(expired(&s, s.id));
}

#[test]
fn a_queue_that_never_opens_again_lets_nobody_wait_for_ever() {
    let mut s = closed_on_thursday(feature_level::WAITS);
    s.waiting();
    at(&mut s, FRIDAY, 12, 0);
    let schedule = Some(office(&[]));
    s.world.ok(DomainSetting::Schedule("office".to_owned(), schedule).set(supervisor()));
    at(&mut s, FRIDAY + 1, 11, 59);
    assert!(!expired(&s, s.id));
    at(&mut s, FRIDAY + 1, 12, 0);
    assert!(expired(&s, s.id));
}

/// They say what becomes of who waits in a queue that is closed.
#[test]
fn rules_are_decided_in_their_time_all_the_same() {
    let mut s = closed_on_thursday(feature_level::WAITS);
    let then = Action::Close { reason: "we are closed".to_owned() };
    let rules = vec![Rule { after: Span::seconds(600), when: Vec::new(), then }];
    let policy = Policy { rules, target: None };
    s.world.ok(QueueSetting::Policy(policy).set(s.queue, By::System));
    s.waiting();
    at(&mut s, THURSDAY, 18, 39);
    assert_eq!(s.stage(), "queued");
    at(&mut s, THURSDAY, 18, 40);
    assert_eq!(s.stage(), "closed");
}
