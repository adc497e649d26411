//! Parses times of day on the command line.

/// Seconds of a day.
pub const DAY_S: u32 = 86_400;

/// Seconds from midnight of 9:00, 09:00 or 09:00:30, up to 48:00.
pub fn parse(text: &str) -> Result<u32, String> {
    let bad = || format!("'{text}' is not a time of day: it looks like 09:00, or 09:00:30");
    let parts: Vec<&str> = text.trim().split(':').collect();
    let number = |part: &str, below: u32| {
        let digits = part.len() == 2 && part.bytes().all(|byte| byte.is_ascii_digit());
        part.parse::<u32>().ok().filter(|number| digits && *number < below).ok_or_else(bad)
    };
    let [hour, minute, rest @ ..] = &parts[..] else { return Err(bad()) };
    let second = match rest {
        [] => 0,
        [second] => number(second, 60)?,
        _ => return Err(bad()),
    };
    let all = number(&format!("{hour:0>2}"), 49)? * 3_600 + number(minute, 60)? * 60 + second;
    if hour.is_empty() || all > 2 * DAY_S { Err(bad()) } else { Ok(all) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_as_typed() {
        for (text, seconds) in [("9:00", 32_400), ("09:00", 32_400), (" 0:00:30 ", 30), ("48:00", 172_800)] {
            assert_eq!(parse(text), Ok(seconds), "{text}");
        }
        for text in ["", "9", ":30", "9:5", "9:60", "+9:00", "009:00", "48:01", "9:00pm"] {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
