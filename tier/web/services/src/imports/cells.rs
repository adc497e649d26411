//! Reads lists and numbers as people type them into a cell.

use super::sheet::word_of;

const SEPARATORS: [char; 4] = [',', ';', '|', '\n'];
/// The separators that one item of a list may have within its own name.
const SEPARATORS_IN_NAME_MAX: usize = 8;

/// The items of a list. The longest known one goes first, since it may have a separator of its own.
pub(super) fn split(mut cell: &str, is_known: impl Fn(&str) -> bool) -> Vec<&str> {
    let mut items = Vec::new();
    while !cell.is_empty() {
        let ends = cell.match_indices(SEPARATORS).map(|(end, _)| end).chain([cell.len()]);
        let ends: Vec<usize> = ends.take(SEPARATORS_IN_NAME_MAX + 1).collect();
        let known = ends.iter().rfind(|end| is_known(cell[..**end].trim()));
        let end = *known.unwrap_or(&ends[0]);
        items.push(cell[..end].trim());
        cell = cell.get(end + 1..).unwrap_or_default();
    }
    items.retain(|item| !item.is_empty());
    items
}

/// A list as an export writes it.
pub(super) fn joined(items: &[String]) -> String {
    items.join(" | ")
}

/// Whether a cell asks to remove the value. An empty cell would keep it.
pub(super) fn says_none(cell: &str) -> bool {
    matches!(word_of(cell).as_str(), "none" | "ninguno" | "ninguna")
}

/// A spreadsheet may add one or two zeros as decimals. Three could be thousands, and are refused.
pub(super) fn whole_number(cell: &str) -> Option<u32> {
    let (whole, decimals) = cell.trim().split_once(['.', ',']).unwrap_or((cell.trim(), "0"));
    if matches!(decimals, "0" | "00") { whole.parse().ok() } else { None }
}

/// A number from 1 to 100, with or without a percent sign.
pub(super) fn up_to_hundred(cell: &str) -> Option<u32> {
    whole_number(cell.trim().trim_end_matches('%')).filter(|number| (1..=100).contains(number))
}

/// A number of seconds, unless a unit follows it.
pub(super) fn seconds(cell: &str) -> Option<u32> {
    let (number, unit) = cell.split_at(cell.find(char::is_alphabetic).unwrap_or(cell.len()));
    let seconds_per_unit = match word_of(unit).as_str() {
        "" | "s" | "sec" | "secs" | "second" | "seconds" | "seg" | "segundo" | "segundos" => 1,
        "min" | "mins" | "minute" | "minutes" | "minuto" | "minutos" => 60,
        "h" | "hour" | "hours" | "hora" | "horas" => 3_600,
        _ => return None,
    };
    whole_number(number)?.checked_mul(seconds_per_unit)
}

pub(super) fn yes_or_no(cell: &str) -> Option<bool> {
    match word_of(cell).as_str() {
        "yes" | "y" | "true" | "1" | "x" | "si" | "s" | "verdadero" => Some(true),
        "no" | "n" | "false" | "0" | "falso" => Some(false),
        _ => None,
    }
}
