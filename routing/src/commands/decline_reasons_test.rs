//! Tests of exclusion times by decline reason.

use crate::command::{By, Decline};
use crate::decline::DeclineReason;
use crate::settings::DomainSetting;
use crate::settings::limits::{DECLINE_REASON_BYTES_MAX, DECLINE_REASONS_MAX};
use crate::table_testing::{Fixture, Row, as_it_is, play};
use crate::testing::{DOMAIN, supervisor, through_bytes};
use crate::{Command, LogTime, Span, feature_level};

const MONTH_S: u64 = 30 * 24 * 3_600;

fn raised(s: &mut Fixture) {
    s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
}

/// Reasons, with the seconds for which each excludes.
fn set(reasons: &[(&str, u64)], by: By) -> Command {
    let one = |(reason, seconds): &(&str, u64)| DeclineReason {
        reason: (*reason).to_owned(),
        excluded: Span::seconds(*seconds),
    };
    DomainSetting::DeclineReasons(reasons.iter().map(one).collect()).set(by)
}

/// So many different ones.
fn many(count: usize) -> Command {
    let one = |number: usize| DeclineReason { reason: number.to_string(), excluded: Span::ZERO };
    DomainSetting::DeclineReasons((0..count).map(one).collect()).set(supervisor())
}

/// One of so many bytes, which excludes for as long as one may.
fn long(bytes: usize) -> Command {
    set(&[("x".repeat(bytes).as_str(), MONTH_S)], supervisor())
}

/// Who is busy is asked again soon, who lacks the skill is not, and a slip excludes nobody.
const LISTED: [(&str, u64); 3] = [("busy", 5), ("wrong skill", 3_600), ("by mistake", 0)];

fn listed(s: &mut Fixture) {
    raised(s);
    s.world.ok(set(&LISTED, supervisor()));
}

#[test]
fn reasons_are_listed() {
    let rows: &[Row] = &[
        ("some", raised, |_| set(&LISTED, supervisor()), "done", "DeclineReasonsChanged"),
        ("none where there were none", raised, |_| set(&[], supervisor()), "done", ""),
        ("the same again", listed, |_| set(&LISTED, By::System), "done", ""),
        ("one of them", listed, |_| set(&LISTED[..1], By::System), "done", "DeclineReasonsChanged"),
        ("none", listed, |_| set(&[], supervisor()), "done", "DeclineReasonsChanged"),
        ("as many as there may be", raised, |_| many(DECLINE_REASONS_MAX), "done", "DeclineReasonsChanged"),
        ("one more", raised, |_| many(DECLINE_REASONS_MAX + 1), "Invalid", ""),
        ("an empty one", raised, |_| set(&[("", 5)], supervisor()), "Invalid", ""),
        ("the longest", raised, |_| long(DECLINE_REASON_BYTES_MAX), "done", "DeclineReasonsChanged"),
        ("too long a text", raised, |_| long(DECLINE_REASON_BYTES_MAX + 1), "Invalid", ""),
        ("too long a time", raised, |_| set(&[("busy", MONTH_S + 1)], supervisor()), "Invalid", ""),
        ("one twice", raised, |_| set(&[("busy", 5), ("busy", 6)], supervisor()), "Invalid", ""),
        ("by an agent", raised, |s| set(&LISTED, By::Agent(s.a)), "NotAllowed", ""),
        ("by an old session", raised, |s| set(&[("", 5)], By::Agent(s.stale())), "StaleEpoch", ""),
        ("not sound, by the customer", raised, |_| set(&[("", 5)], By::Customer), "Invalid", ""),
        ("by the customer", raised, |_| set(&LISTED, By::Customer), "NotAllowed", ""),
        ("below its level", as_it_is, |_| set(&[], supervisor()), "Level", ""),
    ];
    play(rows);
}

/// To the letter; and a snapshot knows it.
#[test]
fn a_listed_reason_excludes_for_its_time_and_any_other_for_the_domains() {
    for (reason, seconds) in [
        ("busy", Some(5)),
        ("wrong skill", Some(3_600)),
        ("by mistake", None),
        ("Busy", Some(60)),
        ("busy ", Some(60)),
        ("", Some(60)),
    ] {
        let mut s = Fixture::new();
        listed(&mut s);
        let copy = through_bytes(&mut s.world.shard);
        assert_eq!(copy, s.world.shard);
        assert_eq!(copy.domain(DOMAIN).expect("made").settings.decline_reasons.len(), LISTED.len());
        s.world.shard = copy;
        s.offered();
        let decline = Decline { reason: reason.to_owned() };
        s.world.ok(Command::Reject { desk: s.a, offer: s.offer, decline });
        let until = seconds.map(|seconds| LogTime(s.world.time) + Span::seconds(seconds));
        let excluded = s.world.shard.conversation(s.id).expect("known").excluded;
        assert_eq!(excluded.get(&s.a.agent).copied(), until, "'{reason}'");
        assert_eq!(s.rings(s.id), until.is_none().then_some(s.a.agent), "'{reason}'");
    }
}
