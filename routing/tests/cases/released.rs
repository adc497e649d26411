//! Replays runs recorded by release 2d9a98c. The current core must produce the same outcomes and states.
//!
//! Each file in `tests/released` is one shard's share of a seed of that release's own generator (`support::run`; `moves-*`
//! with `support::split`), in the release's encoding. Together they hold every kind of event that its seeds brought about.

use flate2::read::GzDecoder;
use routing::command::MovePart;
use routing::entry::Request;
use routing::outcome::DoneWhat;
use routing::{
    Command, DomainId, Effects, Entry, Event, LogTime, Outcome, Position, Rejected, Shard, ShardId,
    feature_level, released,
};
use std::io::Read;

#[derive(serde::Deserialize)]
struct Recorded {
    position: Position,
    time: LogTime,
    wall_ms: u64,
    request: Vec<u8>,
    /// The outcome and the events.
    result: Vec<u8>,
    hash: u64,
    /// After every sixtieth entry.
    snapshot: Option<Vec<u8>>,
}

impl Recorded {
    fn entry(&self) -> Entry {
        let request = Request::decode(&self.request).expect("a request");
        Entry { position: self.position, time: self.time, wall_ms: self.wall_ms, request }
    }
}

fn runs() -> impl Iterator<Item = (Shard, Vec<Recorded>)> {
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released")).expect("the runs");
    files.map(|file| {
        let (path, mut record) = (file.expect("a run").path(), Vec::new());
        println!("{}", path.display());
        GzDecoder::new(&std::fs::read(path).expect("a run")[..])
            .read_to_end(&mut record)
            .expect("a whole run");
        let (id, steps) = codec::decode(&record).expect("a run");
        (Shard::new(id), steps)
    })
}

fn apply(shard: &mut Shard, entry: &Entry) -> Outcome {
    shard.apply(entry, &mut Effects::default())
}

/// A command of the cluster itself, at the time of another entry.
fn order(shard: &mut Shard, at: &Entry, domain: DomainId, command: Command) -> DoneWhat {
    let request = Request { id: None, domain, expected_version: None, command };
    apply(shard, &Entry { request, ..at.clone() }).expect("done").what
}

/// The release refused its generator's highest level, and no log holds such an entry.
fn is_beyond_the_release(entry: &Entry) -> bool {
    matches!(entry.request.command, Command::SetLevel { level } if level > feature_level::RELEASED)
}

fn entries(steps: &[Recorded]) -> impl Iterator<Item = (Entry, &Recorded)> {
    steps.iter().map(|step| {
        let mut entry = step.entry();
        if is_beyond_the_release(&entry) {
            entry.request.command = Command::SetLevel { level: u32::MAX };
        }
        (entry, step)
    })
}

#[test]
fn logs_and_snapshots_give_the_same_answers_events_and_states() {
    let mut snapshots = 0;
    for (mut shard, steps) in runs() {
        for (entry, step) in entries(&steps) {
            let mut effects = Effects::default();
            let outcome = shard.apply(&entry, &mut effects);
            assert_eq!(
                Ok((outcome, effects.events)),
                codec::decode::<(Outcome, Vec<Event>)>(&step.result),
                "{entry:?}"
            );
            assert_eq!(released::state_hash(&shard), step.hash, "{entry:?}");
            if let Some(snapshot) = &step.snapshot {
                // One replica starts from the snapshot, another from the log.
                let read = Shard::decode(snapshot).expect("a snapshot");
                assert_eq!(read.state_hash(), shard.state_hash(), "{entry:?}");
                shard = Shard::decode(&read.encode()).expect("today's snapshot");
                snapshots += 1;
            }
        }
    }
    assert!(snapshots > 40, "{snapshots} snapshots");
}

#[test]
fn a_request_that_is_repeated_after_the_upgrade_gets_its_first_answer() {
    let mut repeated = 0;
    for (mut shard, steps) in runs() {
        for (mut entry, _) in entries(&steps) {
            let first = apply(&mut shard, &entry);
            if entry.request.id.is_none() || first.is_err() {
                continue;
            }
            let mut upgraded = shard.clone();
            order(&mut upgraded, &entry, DomainId::SHARD, Command::SetLevel { level: feature_level::LATEST });
            assert_eq!(apply(&mut upgraded, &entry), first, "{entry:?}");
            entry.request.command = Command::Panic { message: "another request".to_owned() };
            assert_eq!(apply(&mut upgraded, &entry), Err(Rejected::RequestIdReused));
            repeated += 1;
        }
    }
    assert!(repeated > 500, "{repeated} repeated");
}

#[test]
fn a_move_that_the_upgrade_interrupts_begins_again() {
    let mut moves = 0;
    for (mut shard, steps) in runs() {
        let mut half_way = None;
        for (entry, _) in entries(&steps) {
            let _ = apply(&mut shard, &entry);
            let (domain, Command::Move(part)) = (entry.request.domain, &entry.request.command) else {
                continue;
            };
            match **part {
                MovePart::Take { last: false, .. } => half_way = Some(shard.clone()),
                MovePart::End { number, placed } => {
                    let Some(mut target) = half_way.take().filter(|_| placed) else { continue };
                    let step =
                        |shard: &mut Shard, part| order(shard, &entry, domain, Command::Move(Box::new(part)));
                    let mut source = shard.clone();
                    step(&mut source, MovePart::Freeze { number: number + 1, to: ShardId(9) });
                    let pieces = source.leaving().expect("it rests").pieces().collect();
                    assert_eq!(
                        step(&mut target, MovePart::Take { number, part: 0, last: true, pieces }),
                        DoneWhat::Parts(1)
                    );
                    step(&mut target, MovePart::End { number, placed });
                    assert_eq!(target.state_hash(), shard.state_hash());
                    moves += 1;
                }
                _ => {}
            }
        }
    }
    assert!(moves > 5, "{moves} moves");
}
