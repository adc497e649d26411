//! Reads the times, states, priorities and authors of imported cases, as other systems and spreadsheets write them.

use crate::imports::sheet::word_of;
use crate::imports::shown::shown;
use jiff::civil::Time;
use jiff::fmt::temporal::Pieces;
use jiff::tz::TimeZone;
use messages::cases::state::State;
use messages::content::message::Author;
use messages::customers::address::spreadsheet_cell::without_decimals;
use messages::customers::custom_fields::read_date;
use messages::wording;
use web_base::{Problem, Result};

const STATES: [(State, &str); 5] = [
    (State::Open, "open new abierto abierta nuevo nueva"),
    (State::Pending, "pending pendiente"),
    (State::OnHold, "onhold hold enespera"),
    (State::Solved, "solved resolved resuelto resuelta"),
    (State::Closed, "closed cerrado cerrada"),
];
const PRIORITIES: [(u8, &str); 3] =
    [(0, "low normal medium baja media"), (5, "high alta"), (9, "urgent urgente")];
/// The flag marks an internal note.
const AUTHORS: [((Author, bool), &str); 3] = [
    ((Author::Customer, false), "customer enduser requester cliente"),
    ((Author::Agent, false), "agent staff admin agente"),
    ((Author::Agent, true), "note internalnote privatenote nota notainterna"),
];

fn find<T: Copy>(table: &[(T, &str)], typed: &str) -> Option<T> {
    let word = word_of(typed);
    table.iter().find(|(_, words)| words.split(' ').any(|known| known == word)).map(|(value, _)| *value)
}

pub(super) fn id(typed: &str) -> String {
    without_decimals(typed).to_owned()
}

pub(super) fn state(typed: &str) -> Result<State> {
    find(&STATES, typed).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_no_state",
            "'{typed}' is no state: write open, pending, on hold, solved or closed",
            typed
        ))
    })
}

pub(super) fn priority(typed: &str) -> Result<u8> {
    let number = if typed.is_empty() { Some(0) } else { without_decimals(typed).parse().ok() };
    number.or_else(|| find(&PRIORITIES, typed)).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_no_priority",
            "'{typed}' is no priority: write a number, or normal, high or urgent",
            typed
        ))
    })
}

pub(super) fn author(typed: &str) -> Result<Option<(Author, bool)>> {
    if typed.is_empty() {
        return Ok(None);
    }
    find(&AUTHORS, typed).map(Some).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_no_author",
            "'{typed}' is no kind of author: write customer, agent or note",
            typed
        ))
    })
}

/// Unix milliseconds. A time without an offset is in the given zone.
pub(super) fn time(typed: &str, zone: &TimeZone) -> Result<Option<i64>> {
    if typed.is_empty() {
        return Ok(None);
    }
    read_time(typed, zone).map(Some).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_unclear_time",
            "'{typed}' is no clear date: write it with the year first, as in 2026-03-04 09:15",
            typed
        ))
    })
}

fn read_time(typed: &str, zone: &TimeZone) -> Option<i64> {
    let (date, rest) = typed.split_once([' ', 'T']).unwrap_or((typed, "00:00"));
    let date = read_date(date.trim_end_matches(','))?;
    let rest = rest.replace(char::is_whitespace, "").to_uppercase().replace("UTC", "Z");
    if let Some(time) = ["%I:%M:%S%p", "%I:%M%p"].iter().find_map(|form| Time::strptime(form, &rest).ok()) {
        return Some(zone.to_timestamp(date.to_datetime(time)).ok()?.as_millisecond());
    }
    let padding = if rest.find(':') == Some(1) { "0" } else { "" };
    let standard = format!("{date}T{padding}{rest}");
    let pieces = Pieces::parse(&standard).ok()?;
    let zone = pieces.to_numeric_offset().map_or_else(|| zone.clone(), TimeZone::fixed);
    Some(zone.to_timestamp(date.to_datetime(pieces.time()?)).ok()?.as_millisecond())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_as_systems_and_spreadsheets_write_them_and_doubtful_ones_are_refused() {
        let madrid = TimeZone::get("Europe/Madrid").unwrap();
        for (typed, expected) in [
            ("2026-03-25T08:15:00Z", Some("2026-03-25T08:15:00Z")),
            ("2026-03-25 08:15:00 UTC", Some("2026-03-25T08:15:00Z")),
            ("2026-03-25 10:15:00 +0200", Some("2026-03-25T08:15:00Z")),
            ("2026-03-25 09:15", Some("2026-03-25T08:15:00Z")),
            ("2026-07-25 09:15", Some("2026-07-25T07:15:00Z")),
            ("25/03/2026 9:15", Some("2026-03-25T08:15:00Z")),
            ("3/25/2026, 9:15 pm", Some("2026-03-25T20:15:00Z")),
            ("25.3.2026", Some("2026-03-24T23:00:00Z")),
            ("3/4/2026 09:15", None),
            ("2026-03-25 25:00", None),
            ("46106.385", None),
        ] {
            let read = read_time(typed, &madrid).map(|at| jiff::Timestamp::from_millisecond(at).unwrap());
            assert_eq!(read.map(|at| at.to_string()).as_deref(), expected, "{typed}");
        }
    }
}
