//! Compares the engine with the naive model over thousands of random commands. Outcomes, events and views must agree,
//! and every invariant must hold after each command.
//!
//! How much is tried is read from the environment, here and nowhere else in this crate:
//!
//! | variable | meaning | without it |
//! | --- | --- | --- |
//! | `CENTRALITA_SEEDS` | how many seeds | 96 |
//! | `CENTRALITA_FIRST_SEED` | the first of them | 0 |
//! | `CENTRALITA_COMMANDS` | commands of each | 600 |
//!
//! What a seed does follows from the seed alone. A value that is no number fails the test, so that a
//! slip of the pen is not taken for a long run. A failing seed prints itself, the step, and a shrunk
//! log.

use crate::support::run::{Tally, run_seed};

/// Of so many seeds everything that is counted must have happened several times.
const ENOUGH: u64 = 96;

fn from_environment(name: &str, otherwise: u64) -> u64 {
    #[expect(clippy::disallowed_methods, reason = "how many seeds a test runs is no decision of the core")]
    let given = std::env::var(name);
    match given {
        Ok(text) => text.parse().unwrap_or_else(|_| panic!("{name} is '{text}': a whole number is needed")),
        Err(_) => otherwise,
    }
}

/// Releasing reserved capacity, and skipping an agent only for a preference, are so rare that a few seeds may miss
/// them.
fn seldom(way: &str) -> bool {
    matches!(way, "held" | "passed over for a preference")
}

#[test]
fn engine_and_model_agree_on_every_command() {
    let first = from_environment("CENTRALITA_FIRST_SEED", 0);
    let seeds = from_environment("CENTRALITA_SEEDS", ENOUGH);
    let commands =
        usize::try_from(from_environment("CENTRALITA_COMMANDS", 600)).expect("a number of commands");
    let mut total = Tally::default();
    for seed in first..first + seeds {
        let tally = run_seed(seed, commands);
        total.add(&tally);
    }
    let [arrived, refused, recalled] = total.crossed;
    println!("{seeds} seeds, {} commands, {} accepted", total.commands, total.accepted);
    println!("to other domains: {arrived} arrived, {refused} refused, {recalled} called back");
    let [asked, relaxed] = total.sought;
    println!("criteria: {asked} times given, {relaxed} times relaxed");
    let [prioritised, added, moved, pulled_back, sent, closed, called, anew] = total.ruled;
    println!(
        "rules: {prioritised} gave a priority, {added} a queue, {moved} moved, {pulled_back} to inboxes, {sent} to other domains, {closed} closed, {called} made callbacks, {anew} changed what is asked"
    );
    let [answered, abandoned, overflowed] = total.served;
    println!("service: {answered} answered, {abandoned} abandoned, {overflowed} taken elsewhere");
    println!("offers: {:?}", total.picked);
    assert!(
        seeds < ENOUGH
            || (total.picked.len() >= if seeds < 100 { 12 } else { 13 }
                && total.picked.iter().all(|(way, times)| seldom(way) || *times > 3)),
        "{total:?}: not every way of a pick"
    );
    assert!(
        seeds < ENOUGH
            || (total.ruled.iter().all(|times| *times > 10) && total.served.iter().all(|n| *n > 3)),
        "{total:?}: no rules to speak of"
    );
    let [changed, humans, waits] = total.blocked;
    println!(
        "rules between channels: {changed} changes, {humans} humans refused, {waits} left waiting by them alone"
    );
    assert!(
        seeds < ENOUGH || (changed > 40 && waits > 20),
        "{total:?}: no rules between channels to speak of"
    );
    let [connecting, failed, rests, extended] = total.handled;
    println!(
        "handling: {connecting} to be connected, {failed} of them not, {rests} let rest, {extended} wrap-ups extended"
    );
    assert!(
        seeds < ENOUGH || total.handled.iter().all(|times| *times > 15),
        "{total:?}: no handling to speak of"
    );
    let [paces, paced] = total.paced;
    println!("pace: {paces} changes, {paced} times an agent was held back");
    assert!(seeds < ENOUGH || (paces > 20 && paced > 20), "{total:?}: no pace to speak of");
    assert!(
        seeds < ENOUGH || (asked > 500 && relaxed > 500),
        "{total:?}: nobody to speak of asks for anything"
    );
    let [requested, tried, given_up, resumed] = total.called;
    println!(
        "callbacks: {requested} asked for, {tried} times nobody answered, {given_up} given up; {resumed} places resumed"
    );
    assert!(
        seeds < ENOUGH || total.called.iter().all(|times| *times > 9),
        "{total:?}: no callbacks to speak of"
    );
    let [opened, closing, closed] = total.hours;
    println!("hours: {opened} told open, {closing} to be served out, {closed} closed");
    assert!(
        seeds < ENOUGH || total.hours.iter().all(|times| *times > 10),
        "{total:?}: no opening hours to speak of"
    );
    let [changed, taken, beside] = total.rung;
    println!(
        "ringing at several: {changed} changes, {taken} offers taken by another, {beside} beside a first one"
    );
    assert!(
        seeds < ENOUGH || total.rung.iter().all(|times| *times > 10),
        "{total:?}: no ringing at several to speak of"
    );
    let [asked, accepted, ended, handed, inherited] = total.consulted;
    println!(
        "consultations: {asked} asked for, {accepted} accepted, {ended} ended by word or time, {handed} handed over, {inherited} since the owner was gone"
    );
    assert!(
        seeds < ENOUGH || total.consulted.iter().all(|times| *times > 4),
        "{total:?}: no consultations to speak of"
    );
    let [asked, taken, ended, handed] = total.enquired;
    println!("enquiries: {asked} made, {taken} taken, {ended} ended, {handed} answered by taking over");
    assert!(
        seeds < ENOUGH || total.enquired.iter().all(|times| *times > 9),
        "{total:?}: no enquiries to speak of"
    );
    let [came, waiting, owned] = total.weighed;
    println!("weights of their own: {came} came with one, {waiting} changed in line, {owned} with an owner");
    assert!(
        seeds < ENOUGH || total.weighed.iter().all(|times| *times > 15),
        "{total:?}: no weights of their own to speak of"
    );
    let [idle, forced, refused] = total.present;
    println!("presence: {idle} times idle, {forced} times forced, {refused} refused to leave it");
    assert!(
        seeds < ENOUGH || total.present.iter().all(|times| *times > 9),
        "{total:?}: no idle time-outs or forced presence to speak of"
    );
    let [joined, left] = total.devices;
    println!("devices: {joined} joined others, {left} left others");
    assert!(seeds < ENOUGH || (joined > 40 && left > 20), "{total:?}: no devices to speak of");
    let [changed, aside] = total.interrupted;
    println!("interruptible: {changed} changes, {aside} looks at agents who laid something aside");
    assert!(seeds < ENOUGH || (changed > 20 && aside > 25), "{total:?}: nothing to speak of is interrupted");
    let [changed, listed] = total.declined;
    println!("declines: {changed} changes of listed reasons, {listed} for one of them");
    assert!(seeds < ENOUGH || (changed > 20 && listed > 20), "{total:?}: no declines by reason to speak of");
    assert!(
        seeds < ENOUGH || total.crossed.iter().all(|times| *times > 0),
        "{total:?}: no transfers to speak of"
    );
    assert!(total.accepted * 2 >= total.commands, "{total:?}: too hostile to mean much");
}
