//! Reads how long a rate-limited server asks us to wait.

use hyper::HeaderMap;
use std::time::Duration;

/// A mistaken header must not switch a bot off for days.
const PAUSE_MAX: Duration = Duration::from_secs(3_600);

/// Returns the most precise pause in the response. `message` is the error's message in lower case.
pub(super) fn read(headers: &HeaderMap, message: &str, now: i64) -> Option<Duration> {
    let header = |name: &str| headers.get(name)?.to_str().ok();
    let in_milliseconds = header("retry-after-ms").and_then(|number| duration(&format!("{number}ms")));
    let standard = u64::try_from(outside::http::retry_after_ms(headers, now)).ok().map(Duration::from_millis);
    let in_message = message.split_once("try again in ").and_then(|(_, rest)| rest.split(' ').next());
    let in_message = in_message.and_then(|word| duration(word.trim_end_matches('.')));
    let until_reset = ["requests", "tokens"]
        .into_iter()
        .filter(|limit| header(&format!("x-ratelimit-remaining-{limit}")) == Some("0"))
        .filter_map(|limit| duration(header(&format!("x-ratelimit-reset-{limit}"))?))
        .max();
    let pause = [in_milliseconds, standard, in_message, until_reset]
        .into_iter()
        .flatten()
        .find(|pause| !pause.is_zero());
    pause.map(|pause| pause.min(PAUSE_MAX))
}

/// A duration as OpenAI writes it, such as `20ms` or `6m1.5s`.
fn duration(text: &str) -> Option<Duration> {
    let numbers = text.split(char::is_alphabetic).filter(|number| !number.is_empty());
    let units = text.split(|c: char| !c.is_alphabetic()).filter(|unit| !unit.is_empty());
    let mut milliseconds = 0.0;
    for (number, unit) in numbers.zip(units) {
        let unit_ms = match unit {
            "ms" => 1.0,
            "s" => 1e3,
            "m" => 60e3,
            "h" => 3_600e3,
            _ => return None,
        };
        milliseconds += number.parse::<f64>().ok()? * unit_ms;
    }
    Duration::try_from_secs_f64(milliseconds / 1e3).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_way_to_ask_for_a_pause_is_read() {
        for (lines, message, expected_ms) in [
            ("retry-after=2 retry-after-ms=1250", "", Some(1_250)),
            ("retry-after=2 retry-after-ms=-1", "", Some(2_000)),
            ("retry-after=999999999", "", Some(3_600_000)),
            ("", "please try again in 1.5s. visit", Some(1_500)),
            ("x-ratelimit-remaining-tokens=0 x-ratelimit-reset-tokens=6m1s", "", Some(361_000)),
            ("x-ratelimit-remaining-tokens=9 x-ratelimit-reset-tokens=6m1s", "try again in a while", None),
        ] {
            let mut headers = HeaderMap::new();
            for (name, value) in lines.split(' ').filter_map(|line| line.split_once('=')) {
                headers.insert(name, value.parse().unwrap());
            }
            assert_eq!(
                read(&headers, message, 0),
                expected_ms.map(Duration::from_millis),
                "{lines} {message}"
            );
        }
    }
}
