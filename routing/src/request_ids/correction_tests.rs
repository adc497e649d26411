//! Tests of request ids around the correction of a reference clock that is ahead, since bootstrap or later.

use super::{Floor, RequestStatus, Requests};
use crate::{LogTime, RequestId, Span, feature_level};

type Table = Requests<u8, u32, 1_000>;

const START_MS: u64 = 1_700_000_000_000;
const WINDOW: Span = Span::seconds(300);
const HOUR_MS: u64 = 3_600_000;

/// A table with the true time, under leaders and clients whose clocks may be ahead of it or behind.
struct Fixture {
    table: Table,
    /// True milliseconds since the start; log time is the same.
    now_ms: u64,
    leader_off_ms: i64,
    level: u32,
    ids: u128,
}

impl Fixture {
    fn new(level: u32) -> Self {
        Self { table: Table::default(), now_ms: 0, leader_off_ms: 0, level, ids: 0 }
    }

    fn id(&mut self, off_ms: i64) -> RequestId {
        self.ids += 1;
        let made_ms = (START_MS + self.now_ms).saturating_add_signed(off_ms);
        RequestId(u128::from(made_ms) << 80 | self.ids)
    }

    fn send(&mut self, id: RequestId) -> RequestStatus<u32> {
        let now = LogTime(self.now_ms * 1_000);
        let wall_ms = (START_MS + self.now_ms).saturating_add_signed(self.leader_off_ms);
        let seen = self.table.meet(id, &0, now, wall_ms, WINDOW, self.level);
        if seen == RequestStatus::New {
            self.table.remember(id, 0, now, 7);
        }
        seen
    }

    /// A request of a client whose clock is off by this much.
    fn ask(&mut self, off_ms: i64) -> RequestStatus<u32> {
        let id = self.id(off_ms);
        self.send(id)
    }

    /// A request each 10 s by a client on the leader's machine.
    fn run_ahead(&mut self, ahead_ms: i64, seconds: u64) {
        self.leader_off_ms = ahead_ms;
        for _ in 0..seconds / 10 {
            self.ask(ahead_ms);
            self.now_ms += 10_000;
        }
    }
}

const HOUR: i64 = 3_600_000;

#[test]
fn a_table_that_begins_on_a_clock_ahead_takes_honest_ids_once_leaders_are_right() {
    // How long the clock was wrong, and after how many seconds of right clocks an honest id is taken.
    for (wrong_s, waits_s) in [(10, 0), (290, 0), (600, 30), (7_200, 30), (90_000, 30)] {
        let mut fixture = Fixture::new(feature_level::CLOCKS);
        fixture.run_ahead(HOUR, wrong_s);
        assert_eq!(fixture.ask(0), RequestStatus::TooOld, "wrong for {wrong_s} s: the leader is still ahead");
        fixture.leader_off_ms = 0;
        let mut waited_s = 0;
        while fixture.ask(0) != RequestStatus::New {
            fixture.now_ms += 1_000;
            waited_s += 1;
            assert!(waited_s <= waits_s, "wrong for {wrong_s} s, refused for {waited_s} s");
        }
        assert_eq!(waited_s, waits_s, "wrong for {wrong_s} s");
        for _ in 0..1_000 {
            fixture.now_ms += 10_000;
            assert_eq!(fixture.ask(0), RequestStatus::New, "wrong for {wrong_s} s, at {} ms", fixture.now_ms);
        }
    }
}

#[test]
fn below_the_level_nothing_changes() {
    let mut fixture = Fixture::new(feature_level::CLOCKS - 1);
    fixture.run_ahead(HOUR, 10);
    fixture.leader_off_ms = 0;
    for _ in 0..100 {
        assert_eq!(fixture.ask(0), RequestStatus::TooOld);
        fixture.now_ms += 10_000;
    }
    assert!(!matches!(fixture.table.clock_and_floor().1, Floor::Corrected(..)));
}

#[test]
fn what_was_answered_before_the_correction_is_not_carried_out_again() {
    for wrong_s in [100, 600, 1_800] {
        let mut fixture = Fixture::new(feature_level::CLOCKS);
        fixture.leader_off_ms = HOUR;
        let mut sent = Vec::new();
        for _ in 0..wrong_s / 10 {
            let id = fixture.id(HOUR);
            assert_eq!(fixture.send(id), RequestStatus::New);
            sent.push(id);
            fixture.now_ms += 10_000;
        }
        fixture.leader_off_ms = 0;
        // Until their own time comes, an hour after they were made.
        while fixture.now_ms < HOUR_MS - 60_000 {
            fixture.ask(0);
            for id in &sent {
                assert_ne!(fixture.send(*id), RequestStatus::New, "{id:?} at {} ms", fixture.now_ms);
            }
            fixture.now_ms += 10_000;
        }
    }
}

#[test]
fn honest_ids_from_before_the_correction_are_not_carried_out_again_either() {
    let mut fixture = Fixture::new(feature_level::CLOCKS);
    let honest: Vec<RequestId> = (0..40)
        .map(|_| {
            let id = fixture.id(0);
            assert_eq!(fixture.send(id), RequestStatus::New);
            fixture.now_ms += 10_000;
            id
        })
        .collect();
    // For three hours every leader is an hour ahead: the reference gains a quarter of that.
    fixture.run_ahead(HOUR, 3 * 3_600);
    fixture.leader_off_ms = 0;
    for _ in 0..400 {
        fixture.ask(0);
        for id in &honest {
            assert_ne!(fixture.send(*id), RequestStatus::New);
        }
        fixture.now_ms += 1_000;
    }
    assert_eq!(fixture.ask(0), RequestStatus::New, "and others are taken");
}

#[test]
fn a_leader_that_is_behind_for_seconds_sets_nothing_back() {
    for behind_ms in [400_000, HOUR] {
        let mut fixture = Fixture::new(feature_level::CLOCKS);
        let old = fixture.id(0);
        assert_eq!(fixture.send(old), RequestStatus::New);
        for _ in 0..100 {
            fixture.now_ms += 10_000;
            fixture.ask(0);
        }
        let reference_ms = fixture.table.reference_ms();
        fixture.leader_off_ms = -behind_ms;
        for _ in 0..25 {
            // A client on the same machine, and a request of long ago.
            assert_eq!(fixture.ask(-behind_ms), RequestStatus::TooOld);
            assert_eq!(fixture.send(old), RequestStatus::TooOld);
            assert_eq!(fixture.ask(0), RequestStatus::New);
            fixture.now_ms += 1_000;
        }
        assert_eq!(fixture.table.reference_ms(), reference_ms);
        fixture.leader_off_ms = 0;
        assert_eq!(fixture.ask(0), RequestStatus::New);
        assert!(matches!(fixture.table.clock_and_floor().1, Floor::At(_)), "and the doubt is over");
    }
}

#[test]
fn a_corrected_table_is_stored_and_one_that_never_was_is_stored_as_before() {
    let mut fixture = Fixture::new(feature_level::CLOCKS);
    fixture.run_ahead(HOUR, 600);
    let (clock, floor) = fixture.table.clock_and_floor();
    let Floor::At(floor_ms) = floor else { panic!("{floor:?}") };
    let encoded = |value: &Floor| codec::encode(&value);
    assert_eq!(encoded(&floor), codec::encode(&Some(floor_ms)));
    assert_eq!(encoded(&Floor::None), codec::encode(&None::<u64>));
    assert!(clock.is_some());

    fixture.leader_off_ms = 0;
    for _ in 0..40 {
        fixture.ask(0);
        fixture.now_ms += 1_000;
    }
    assert!(matches!(fixture.table.clock_and_floor().1, Floor::Corrected(Some(_), _)));
    let bytes = codec::encode(&fixture.table);
    let restored: Table = codec::decode(&bytes).expect("read");
    assert_eq!(restored, fixture.table);
}

#[test]
fn after_a_restore_ids_are_taken_though_the_former_cluster_was_ahead() {
    let mut fixture = Fixture::new(feature_level::CLOCKS);
    fixture.run_ahead(HOUR, 1_200);
    fixture.table.forget_clock();
    fixture.leader_off_ms = 0;
    assert_eq!(fixture.ask(0), RequestStatus::New);
}
