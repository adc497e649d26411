//! The duration parser that all command lines share.

use jiff::SpanRelativeTo;
use jiff::fmt::friendly::SpanParser;
use std::time::Duration;

/// Parses a duration with units: `500ms`, `90 s`, `1m30s`, `1.5h`, `2 days`. A day has 24 hours.
///
/// # Errors
/// A sentence with examples.
pub fn parse(text: &str) -> Result<Duration, String> {
    with_units(text.trim())
        .or_else(|| decimal(text.trim()))
        .ok_or_else(|| format!("'{text}' is not a time: it looks like 500ms, 30s, 1m30s, 2h or 1d"))
}

/// Like [`parse`]; a number without a unit is seconds.
///
/// # Errors
/// A sentence with examples.
pub fn parse_or_seconds(text: &str) -> Result<Duration, String> {
    scaled(text, 1.0).map_or_else(|| parse(text), Ok)
}

/// Like [`parse`], in whole milliseconds.
///
/// # Errors
/// A sentence with examples. A fraction is refused, not rounded.
pub fn millis(text: &str) -> Result<u64, String> {
    whole(text, parse(text)?, Duration::from_millis(1), "milliseconds")
}

/// Like [`parse_or_seconds`], in whole seconds.
///
/// # Errors
/// A sentence with examples. A fraction is refused, not rounded.
pub fn seconds(text: &str) -> Result<u64, String> {
    text.parse().or_else(|_| whole(text, parse_or_seconds(text)?, Duration::from_secs(1), "seconds"))
}

fn whole(text: &str, duration: Duration, unit: Duration, name: &str) -> Result<u64, String> {
    if !duration.as_nanos().is_multiple_of(unit.as_nanos()) {
        return Err(format!("'{text}' is too precise: use whole {name}"));
    }
    u64::try_from(duration.as_nanos() / unit.as_nanos())
        .map_err(|_| format!("'{text}' is too long: use a shorter time"))
}

fn with_units(text: &str) -> Option<Duration> {
    // jiff reads a comma as a decimal point: 1,000ms would be one millisecond.
    if text.contains(',') {
        return None;
    }
    let span = SpanParser::new().parse_span(text).ok()?;
    span.to_duration(SpanRelativeTo::days_are_24_hours()).ok()?.try_into().ok()
}

/// Numbers that jiff refuses: `.5s`, `1e3ms`, `1.5d`.
fn decimal(text: &str) -> Option<Duration> {
    let units = [("ms", 0.001), ("s", 1.0), ("m", 60.0), ("h", 3_600.0), ("d", 86_400.0)];
    units.into_iter().find_map(|(unit, unit_s)| scaled(text.strip_suffix(unit)?, unit_s))
}

fn scaled(number: &str, unit_s: f64) -> Option<Duration> {
    Duration::try_from_secs_f64(number.trim().parse::<f64>().ok()? * unit_s).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_as_typed() {
        for (text, ms) in [
            ("0s", 0),
            ("500ms", 500),
            ("030s", 30_000),
            ("90 s", 90_000),
            (" 5 min ", 300_000),
            ("1m30s", 90_000),
            ("1h 30m", 5_400_000),
            ("1.5h", 5_400_000),
            ("720h", 2_592_000_000),
            ("1d", 86_400_000),
            ("1.5d", 129_600_000),
            ("2 days", 172_800_000),
            ("1w", 604_800_000),
            (".5s", 500),
            ("5.s", 5_000),
            ("+5s", 5_000),
            ("1e3ms", 1_000),
        ] {
            assert_eq!(millis(text), Ok(ms), "{text}");
            assert_eq!(parse_or_seconds(text), Ok(Duration::from_millis(ms)), "{text}");
        }
    }

    #[test]
    fn a_bare_number_is_seconds_only_on_request() {
        assert!(millis("90").is_err());
        assert_eq!(parse_or_seconds("1.5"), Ok(Duration::from_millis(1_500)));
        assert_eq!((seconds("90"), seconds("2m")), (Ok(90), Ok(120)));
    }

    #[test]
    fn unclear_durations_are_refused() {
        for text in [
            "",
            "s",
            "-1",
            "-1s",
            "1s ago",
            "NaN",
            "infs",
            "1 month",
            "1y",
            "1,000ms",
            "1m30",
            "1:30",
            "18446744073709551615h",
        ] {
            assert!(parse_or_seconds(text).expect_err(text).contains("it looks like"), "{text}");
        }
        assert!(millis("0.5ms").expect_err("a fraction").contains("whole milliseconds"));
        assert!(seconds("500ms").expect_err("a fraction").contains("whole seconds"));
        assert!(millis("1e18s").expect_err("an overflow").contains("too long"));
    }
}
