use crate::harness::{DOMAIN, Shop, draft};
use crate::support::{MINUTE, PastLeg, end, filter, lines, period, query, shown, time, wait};
use messages::conversations::conversation::Ending;
use messages::conversations::routing_events::Change;
use messages::reporting::facts::closed_hours;
use messages::reporting::facts::legs::Cause;
use reports::Dimension::{Day, Hour, HourOfDay, QuarterHour, Weekday};
use reports::Measure::{Arrived, ResolutionMeanMs, WaitMeanMs};
use reports::{Query, Span, Time};

/// A leg in each quarter-hour of three days of UTC.
async fn fill(shop: &Shop, from: &str) {
    let leg = |quarter: i64| PastLeg { at: time(from) + quarter * 15 * MINUTE, ..PastLeg::default() };
    shop.add_past(&(0..3 * 96).map(leg).collect::<Vec<_>>()).await;
}

#[tokio::test]
async fn the_days_on_which_madrid_changes_its_clocks_have_92_and_100_quarter_hours() {
    let shop = Shop::on_sqlite().await;
    fill(&shop, "2026-03-28T00:00Z").await;
    fill(&shop, "2026-10-24T00:00Z").await;
    let ask = async |day, grouping| {
        shop.ask(&Query { period: period(day, day, "Europe/Madrid"), ..query(&[Arrived], &[grouping]) }).await
    };
    for (day, quarters) in [("2026-03-29", 92), ("2026-10-25", 100)] {
        let result = ask(day, QuarterHour).await;
        assert_eq!(result.rows.iter().map(|row| shown(&row.values)).collect::<Vec<_>>(), vec!["1"; quarters]);
        assert_eq!(shown(&result.totals), quarters.to_string());
    }
    assert_eq!(lines(&ask("2026-10-25", Day).await), ["2026-10-25T00:00:00+02:00: 100"]);
    assert_eq!(
        lines(&ask("2026-10-25", Hour).await)[2..4],
        ["2026-10-25T02:00:00+02:00: 4", "2026-10-25T02:00:00+01:00: 4"]
    );
    assert_eq!(lines(&ask("2026-10-25", HourOfDay).await)[1..4], ["1: 4", "2: 8", "3: 4"]);
    assert_eq!(lines(&ask("2026-03-29", HourOfDay).await)[1..3], ["1: 4", "3: 4"]);
    assert_eq!(lines(&ask("2026-03-29", Weekday).await), ["7: 92"]);
}

#[tokio::test]
async fn a_zone_may_be_half_or_three_quarters_of_an_hour_off() {
    let shop = Shop::on_sqlite().await;
    let times = ["18:14:59.999", "18:15", "18:29:59.999", "18:30"];
    shop.add_past(&times.map(|at| PastLeg { at: time(&format!("2026-06-01T{at}Z")), ..PastLeg::default() }))
        .await;
    for (zone, offset, first, second) in
        [("Asia/Kolkata", "+05:30", 3, 1), ("Asia/Kathmandu", "+05:45", 1, 3)]
    {
        let by_day = Query { period: period("2026-06-01", "2026-06-02", zone), ..query(&[Arrived], &[Day]) };
        let midnight = format!("2026-06-02T00:00:00{offset}");
        assert_eq!(
            lines(&shop.ask(&by_day).await),
            [format!("2026-06-01T00:00:00{offset}: {first}"), format!("{midnight}: {second}")]
        );
        let one_hour = Query { filters: vec![filter(Hour, &[&midnight])], ..by_day };
        assert_eq!(shown(&shop.ask(&one_hour).await.totals), second.to_string());
    }
}

#[tokio::test]
async fn a_weekend_across_the_end_of_summer_time_is_65_hours_and_45_minutes_or_45_minutes() {
    let shop = Shop::on_sqlite().await;
    let (asked, answered) = (time("2026-10-23T16:30+02:00"), time("2026-10-26T09:15+01:00"));
    shop.clock.advance(asked - shop.clock.now());
    let thread = shop.write("one", draft("hello")).await;
    shop.decide(&thread, wait("a", Cause::default()), asked).await;
    change!(shop, closed_hours::set_open(DOMAIN, "a", false, time("2026-10-23T17:00+02:00"))).unwrap();
    change!(shop, closed_hours::set_open(DOMAIN, "a", true, time("2026-10-26T09:00+01:00"))).unwrap();
    shop.clock.advance(answered - asked);
    shop.decide(&thread, Change::Assigned("ana".into()), answered).await;
    shop.decide(&thread, end(Ending::Completed), answered).await;
    for (time, minutes) in [(Time::Calendar, 65 * 60 + 45), (Time::Business, 45)] {
        let period = period("2026-10-23", "2026-10-23", "Europe/Madrid");
        let result = shop.ask(&Query { period, time, ..query(&[WaitMeanMs, ResolutionMeanMs], &[]) }).await;
        assert_eq!(result.totals, [Some((minutes * MINUTE) as f64); 2]);
    }
}

#[test]
fn spans_are_days_of_their_zone_and_have_a_previous_period() {
    // A Sunday in UTC, and the first of a month and a Monday in Madrid.
    let (now, zone) = (time("2026-05-31T22:30Z"), "Europe/Madrid");
    for (span, days, previous) in [
        (Span::Today, ["06-01", "06-01"], ["05-31", "05-31"]),
        (Span::LastWeek, ["05-25", "05-31"], ["05-18", "05-24"]),
        (Span::Last30Days, ["05-03", "06-01"], ["04-03", "05-02"]),
        (Span::LastMonth, ["05-01", "05-31"], ["04-01", "04-30"]),
    ] {
        let expected = |[from, to]: [&str; 2]| period(&format!("2026-{from}"), &format!("2026-{to}"), zone);
        assert_eq!(span.period(now, zone), Ok(expected(days)));
        assert_eq!(expected(days).previous(), expected(previous));
    }
}

#[test]
fn an_invalid_query_is_rejected_with_the_cause() {
    let valid = query(&[Arrived], &[Day]);
    let during = |from, to, zone| Query { period: period(from, to, zone), ..valid.clone() };
    for (query, cause) in [
        (during("2026-01-01", "2026-01-01", "+02:00"), "is not a time zone"),
        (during("2026-01-02", "2026-01-01", "UTC"), "no later than the last"),
        (during("2020-01-01", "2026-01-01", "UTC"), "too many days"),
        (Query { measures: vec![reports::Measure::Ratings], ..valid.clone() }, "has no 'ratings'"),
        (Query { groupings: vec![Day, Day], ..valid.clone() }, "'day' only once"),
        (Query { filters: vec![filter(Weekday, &["8"])], ..valid.clone() }, "not a value of 'weekday'"),
    ] {
        let refusal = query.check().unwrap_err().to_string();
        assert!(refusal.contains(cause), "{refusal}");
    }
}
