//! Runs the checks that make up a verdict.

use super::runner::{Halt, RunLog};
use crate::checks::alerts::State;
use crate::checks::durability::{self, Work};
use crate::checks::phone_calls;
use crate::reports::text::{self, seconds};
use crate::reports::verdict::{Check, Impact};
use crate::scenario::{Bounds, Layout, Span};
use anyhow::Result;
use simulator::centre::{Delivery, Outcome, Timed};
use simulator::checker;
use std::collections::BTreeMap;

const NO_CENTRE: &str = "the load is calls alone";
const IDS_SHOWN: usize = 3;

/// The outcome of the centre: `None` without one, and an error if it could not be read.
pub type Centre = Option<Result<Outcome>>;

fn unread(name: &'static str, error: &anyhow::Error) -> Check {
    Check::of(name, "not judged", vec![format!("the installation has not answered in the end: {error:#}")])
}

pub fn run_log(run_log: &RunLog) -> Check {
    let finding = run_log.halt.as_ref().map(|halt| match halt {
        Halt::Interrupted => "it was interrupted".to_owned(),
        Halt::Aborted(reason) => format!("it was aborted: {reason}"),
        Halt::Failed(reason) => reason.clone(),
    });
    Check::of(
        "the run ends as planned",
        format!("faults played: {}", run_log.injected.len()),
        Vec::from_iter(finding),
    )
}

pub fn steady_state(run_log: &RunLog) -> Check {
    const NAME: &str = "the steady state returns";
    match run_log.halt {
        Some(_) => Check::skipped(NAME, "the run has ended early"),
        None => Check::of(NAME, "members, offers and messages", Vec::from_iter(run_log.unsteady.clone())),
    }
}

pub fn invariants(history: &Result<checker::Verdict>) -> Check {
    const NAME: &str = "the routing invariants hold";
    match history {
        Err(error) => unread(NAME, error),
        Ok(checker::Verdict { violations, events, calls, .. }) => Check::of(
            NAME,
            format!("{events} events, {calls} answers"),
            violations.iter().map(ToString::to_string).collect(),
        ),
    }
}

pub fn messages(centre: &Centre) -> Check {
    const NAME: &str = "messages arrive once and in order";
    let outcome = match centre {
        None => return Check::skipped(NAME, NO_CENTRE),
        Some(Err(error)) => return unread(NAME, error),
        Some(Ok(outcome)) => outcome,
    };
    let Delivery { acknowledged, missing, repeated, out_of_order } = outcome.delivery;
    let examples = &outcome.examples;
    let findings = [
        counted("acknowledged messages that never arrived", missing, &examples.missing),
        counted("acknowledged messages that the store has lost", outcome.unstored as u64, &examples.unstored),
        counted("messages that were stored or sent twice", repeated, &examples.repeated),
        counted("messages that arrived out of order", out_of_order, &examples.out_of_order),
    ];
    Check::of(NAME, format!("{acknowledged} acknowledged"), findings.into_iter().flatten().collect())
}

/// The finding about a count of faults, unless that is 0.
fn counted(words: &str, count: u64, examples: &[String]) -> Option<String> {
    match examples {
        _ if count == 0 => None,
        [] => Some(format!("{words}: {count}")),
        _ => Some(format!("{words}: {count}, such as {}", examples.join(", "))),
    }
}

pub fn stuck(centre: &Centre) -> Check {
    const NAME: &str = "no conversation is stuck";
    let Outcome { unfinished, live, .. } = match centre {
        None => return Check::skipped(NAME, NO_CENTRE),
        Some(Err(error)) => return unread(NAME, error),
        Some(Ok(outcome)) => outcome,
    };
    let mut findings = Vec::new();
    findings.extend(
        (*unfinished > 0).then(|| format!("conversations in which a side still waits: {unfinished}")),
    );
    for (stage, ids) in live {
        let place = match stage.as_str() {
            "flow" => "in a flow whose run was never resumed".to_owned(),
            "starting" => "stored, but never started at the cluster".to_owned(),
            _ => format!("in the stage {stage}"),
        };
        findings.extend(counted(&place, ids.len() as u64, &ids[..ids.len().min(IDS_SHOWN)]));
    }
    Check::of(NAME, "each must end, once no further customer comes", findings)
}

pub fn phone_calls(outcome: &phone_calls::Outcome, bounds: &Bounds) -> Check {
    let summary = format!(
        "{} calls, {} packets heard and {} lost, at most {} without audio and {} missing from a recording",
        outcome.calls,
        outcome.heard_packets(),
        outcome.lost_packets(),
        seconds(outcome.without_audio().as_secs_f64()),
        seconds(outcome.recording_loss().as_secs_f64()),
    );
    Check::of("phone calls continue", summary, outcome.findings(bounds))
}

/// `failed_calls` are the probes'.
pub fn requests(centre: &Centre, failed_calls: &[String], bounds: &Bounds) -> Check {
    let outcome = centre.as_ref().and_then(|outcome| outcome.as_ref().ok());
    let mut failures: BTreeMap<String, u64> =
        outcome.map(|outcome| outcome.failures.clone()).unwrap_or_default();
    for cause in failed_calls {
        *failures.entry(format!("a probe's call: {cause}")).or_default() += 1;
    }
    let count: u64 = failures.values().sum();
    let findings = failures.iter().filter(|_| count > bounds.failed_requests);
    Check::of(
        "requests succeed in the end",
        format!("{count} given up after their retries"),
        findings.map(|(cause, count)| format!("{count} times {cause}")).collect(),
    )
}

/// The times of acknowledgements.
pub struct Answers<'a> {
    pub calls: &'a [Timed],
    pub messages: &'a [Timed],
}

pub fn durability(run_log: &RunLog, layout: &Layout, answers: &Answers) -> Check {
    const NAME: &str = "no answer comes before its sync";
    let (mut judged, mut findings) = (0, Vec::new());
    for injected in &run_log.injected {
        for (work, delay) in durability::delayed(injected.fault, layout) {
            let (times, noun) = match work {
                Work::Calls => (answers.calls, "calls"),
                Work::Messages => (answers.messages, "messages"),
            };
            let times = durability::within(times, &injected.in_force);
            judged += times.len();
            if let Some(quickest) = times.iter().min().filter(|quickest| **quickest < delay) {
                findings.push(format!(
                    "{} of {} {noun} were acknowledged before their sync, one in {}, during the {}: a power cut would lose them",
                    times.iter().filter(|time| **time < delay).count(),
                    times.len(),
                    seconds(quickest.as_secs_f64()),
                    injected.fault,
                ));
            }
        }
    }
    match judged {
        0 => Check::skipped(NAME, "it needs a slow disk at the database, or at all nodes but one"),
        _ => Check::of(NAME, format!("{judged} answers while the disks were slow"), findings),
    }
}

/// A run that has a `halt` did not wait for recovery.
pub fn bounds(impacts: &[Impact], bounds: &Bounds, halt: Option<&Halt>) -> Check {
    const NAME: &str = "faults stay within their bounds";
    let mut findings = Vec::new();
    let all = [bounds.without_offers, bounds.without_messages, bounds.message_delay, bounds.recovery];
    for impact in impacts {
        let figures = [
            ("without_offers", Some(impact.without_offers_s)),
            ("without_messages", impact.without_messages_s),
            ("message_delay", impact.message_delay_s),
            ("recovery", impact.recovery_s),
        ];
        for ((key, figure), bound) in figures.into_iter().zip(all) {
            if let Some((figure, bound)) =
                figure.zip(bound).filter(|(figure, Span(most))| *figure > most.as_secs_f64())
            {
                findings.push(format!("{}: {key} is {}, over {bound}", impact.fault, seconds(figure)));
            }
        }
        if bounds.recovery.is_some() && impact.recovery_s.is_none() && halt.is_none() {
            findings.push(format!("{}: no recovery before the next fault, or the end", impact.fault));
        }
    }
    // The phone calls have a check of their own.
    match text::bounds(&bounds.except_audio()) {
        None => Check::skipped(NAME, "the scenario has no [bounds]"),
        Some(words) => Check::of(NAME, words, findings),
    }
}

/// `read` is `None` without a Prometheus.
pub fn alerts(impacts: &[Impact], read: Option<Result<(), &anyhow::Error>>) -> Check {
    const NAME: &str = "alerts notice their faults";
    match read {
        None => {
            return Check::skipped(
                NAME,
                "no Prometheus: on one machine install it, elsewhere give --prometheus",
            );
        }
        Some(Err(error)) => return Check::of(NAME, "not judged", vec![format!("{error:#}")]),
        Some(Ok(())) => {}
    }
    let responses =
        || impacts.iter().flat_map(|impact| impact.alerts.iter().map(move |response| (impact, response)));
    let mut highest = BTreeMap::new();
    for (_, response) in responses().filter(|(_, response)| response.state > State::Silent) {
        let state = highest.entry(&response.alert).or_insert(response.state);
        *state = response.state.max(*state);
    }
    let seen: Vec<String> =
        highest.iter().map(|(alert, state)| format!("{alert} {}", state.words())).collect();
    let summary = if seen.is_empty() { "all stayed silent".to_owned() } else { seen.join(", ") };
    if responses().all(|(_, response)| response.owed == State::Silent) {
        return Check::skipped(
            NAME,
            &format!("no fault names an alert and lasts long enough for it; {summary}"),
        );
    }
    let missed = responses().filter(|(_, response)| response.state < response.owed);
    let findings = missed.map(|(impact, response)| format!("{}: {}", impact.fault, text::response(response)));
    Check::of(NAME, summary, findings.collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::reports::verdict::{Response, Status};
    use simulator::centre::Examples;

    #[test]
    fn a_bound_holds_for_each_fault() {
        let most = Bounds {
            without_offers: Some(Span::seconds(2)),
            recovery: Some(Span::seconds(5)),
            ..Bounds::default()
        };
        for (without_offers_s, recovery_s, finding) in [
            (2.0, Some(5.0), None),
            (2.1, Some(0.0), Some("kill: without_offers is 2.1 s, over 2s")),
            (0.0, None, Some("kill: no recovery before the next fault, or the end")),
        ] {
            let impact = Impact { fault: "kill".into(), without_offers_s, recovery_s, ..Impact::default() };
            assert_eq!(bounds(&[impact], &most, None).findings, Vec::from_iter(finding));
        }
        assert_eq!(bounds(&[Impact::default()], &most, Some(&Halt::Interrupted)).status, Status::Passed);
        assert_eq!(bounds(&[], &Bounds::default(), None).status, Status::Skipped);
    }

    #[test]
    fn an_alert_fails_only_by_doing_less_than_it_owes() {
        for (state, owed, status) in [
            (State::Rang, State::Silent, Status::Skipped),
            (State::Rang, State::Pending, Status::Passed),
            (State::Pending, State::Pending, Status::Passed),
            (State::Pending, State::Rang, Status::Failed),
            (State::Silent, State::Pending, Status::Failed),
        ] {
            let impact =
                Impact { alerts: vec![Response { alert: "A".into(), state, owed }], ..Impact::default() };
            assert_eq!(alerts(&[impact], Some(Ok(()))).status, status, "{state:?} of {owed:?}");
        }
    }

    #[test]
    fn a_fault_of_the_centre_is_named() {
        let delivery = Delivery { acknowledged: 9, repeated: 2, ..Delivery::default() };
        let live = [("flow".to_owned(), vec!["c1".to_owned()])].into();
        let failures = [("send".to_owned(), 1)].into();
        let examples = Examples { repeated: vec!["[agent 1 0 bye]".to_owned()], ..Examples::default() };
        let centre = Some(Ok(Outcome { delivery, unstored: 3, examples, unfinished: 1, live, failures }));
        assert_eq!(
            messages(&centre).findings,
            [
                "acknowledged messages that the store has lost: 3",
                "messages that were stored or sent twice: 2, such as [agent 1 0 bye]"
            ]
        );
        assert_eq!(stuck(&centre).findings[1], "in a flow whose run was never resumed: 1, such as c1");
        let allowing = |failed_requests| Bounds { failed_requests, ..Bounds::default() };
        assert_eq!(requests(&centre, &["late".into()], &allowing(1)).findings.len(), 2);
        assert_eq!(requests(&centre, &["late".into()], &allowing(2)).status, Status::Passed);
        assert_eq!(messages(&Some(Err(anyhow::anyhow!("gone")))).status, Status::Failed);
    }
}
