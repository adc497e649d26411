use super::*;
use channels::Channel;
use jiff::ToSpan;
use jiff::civil::date;
use jiff::tz::TimeZone;
use reports::history::Leg;

/// A Tuesday. The four weeks around it have the end of Madrid's summer time.
const BAD_DAY: Date = date(2026, 10, 20);

fn centre(agents: usize) -> Centre {
    let ids: Vec<String> = ["support", "orders", "workshop"].map(str::to_owned).into();
    let queue = |id: &String| Queue { id: id.clone(), target_ms: Some(120_000), ..Queue::default() };
    let touchpoint = |channel: Channel, flow| Touchpoint {
        id: channel.word().to_owned(),
        channel,
        queues: ids.clone(),
        weight: 1,
        flow,
    };
    Centre {
        seed: 1,
        zone: TimeZone::get("Europe/Madrid").unwrap(),
        conversations_a_day: 17 * agents as u32,
        queues: ids.iter().map(queue).collect(),
        agents: (0..agents)
            .map(|number| Agent { id: format!("agent {number}"), queues: ids.clone() })
            .collect(),
        touchpoints: vec![
            touchpoint(Channel::Chat, Some(Flow::default())),
            touchpoint(Channel::WhatsApp, None),
        ],
        tags: vec!["Refund".to_owned()],
        mail_policy: String::new(),
        bad_day: Some(BAD_DAY),
    }
}

fn four_weeks(centre: &Centre) -> impl Iterator<Item = (Date, Facts)> {
    date(2026, 10, 5).series(1.day()).take(28).map(|day| (day, simulate(centre, day, i64::MAX).unwrap()))
}

fn share_in_time(legs: &[Leg]) -> f64 {
    let is_in_time =
        |leg: &&Leg| leg.answered_at.is_some_and(|at| Some(at - leg.waiting_at) <= leg.target_ms);
    legs.iter().filter(is_in_time).count() as f64 / legs.len() as f64
}

#[test]
fn a_seed_gives_one_day_and_another_seed_another() {
    let day = |seed| simulate(&Centre { seed, ..centre(9) }, BAD_DAY, i64::MAX).unwrap();
    assert!(day(1) == day(1));
    assert!(day(1) != day(2));
}

#[test]
fn the_bad_day_misses_the_target_that_the_others_meet() {
    let (mut usual, mut bad) = (Vec::new(), Vec::new());
    for (day, facts) in four_weeks(&centre(9)) {
        if day == BAD_DAY { &mut bad } else { &mut usual }.extend(facts.legs);
    }
    let (usual, bad) = (share_in_time(&usual), share_in_time(&bad));
    assert!((0.75..0.95).contains(&usual) && (0.2..0.7).contains(&bad), "{usual}, {bad}");
}

#[test]
fn agents_work_within_their_places_and_their_presence() {
    for (_, facts) in four_weeks(&centre(9)) {
        for leg in &facts.legs {
            let times = [Some(leg.waiting_at), leg.offered_at, leg.answered_at, leg.first_reply_at];
            assert!(
                times.into_iter().chain([leg.contact_ended_at, Some(leg.ended_at)]).flatten().is_sorted()
            );
            let Some(at) = leg.answered_at else { continue };
            let holds =
                |other: &&Leg| other.answered_at.is_some_and(|from| (from..other.ended_at).contains(&at));
            let held = facts.legs.iter().filter(|other| other.agent == leg.agent).filter(holds).count();
            assert!(held <= desk::PLACES, "{leg:?}");
            let handling_ms = leg.ended_at - at;
            assert!((handling_ms / 2 - 10..=handling_ms).contains(&leg.shared_ms.unwrap()), "{leg:?}");
            let mut spans = facts.presence.iter().filter(|span| span.agent == leg.agent);
            let span = spans.find(|span| (span.began_at..span.ended_at).contains(&at));
            assert!(span.is_some_and(|span| span.intent != "unavailable"), "{leg:?} in {span:?}");
        }
    }
}

#[test]
fn nothing_is_later_than_the_end() {
    let centre = centre(9);
    let day = Day::new(&centre, BAD_DAY).unwrap();
    let noon = day.opens_at + 4 * calendar::HOUR_MS;
    let morning = simulate(&centre, BAD_DAY, noon).unwrap();
    assert!(!morning.legs.is_empty());
    assert_eq!(*morning.time().unwrap().end(), noon);
    assert!(simulate(&centre, BAD_DAY, day.closed_at).unwrap() == Facts::default());
}

#[test]
fn a_centre_without_agents_or_queues_has_days_too() {
    let deserted = simulate(&Centre { agents: Vec::new(), ..centre(9) }, BAD_DAY, i64::MAX).unwrap();
    assert!(!deserted.legs.is_empty() && deserted.legs.iter().all(|leg| leg.answered_at.is_none()));
    assert!(
        simulate(&Centre { queues: Vec::new(), ..centre(9) }, BAD_DAY, i64::MAX).unwrap().legs.is_empty()
    );
}
