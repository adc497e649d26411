//! The customer's current day. A run knows the time and the country, but no time zone.

use super::vocabulary::Words;
use crate::facts::Facts;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::Offset;

/// The least and the greatest offset from UTC within some countries, in hours, over the whole year.
const OFFSETS: [(Words, i8, i8); 14] = [
    (Words("GB IE MA"), 0, 1),
    (Words("PT"), -1, 1),
    (Words("ES"), 0, 2),
    (Words("DE AT CH LI FR BE LU MC IT SM NL DK NO SE PL CZ SK HU SI HR MT AD AO NG"), 1, 2),
    (Words("FI EE LV LT RO BG GR CY ZA MZ KE"), 2, 3),
    (Words("US"), -10, -4),
    (Words("CA"), -8, -2),
    (Words("MX"), -8, -5),
    (Words("CO PE EC PA CR GT HN NI SV"), -6, -5),
    (Words("BR AR CL UY PY BO VE DO PR CU"), -5, -3),
    (Words("IN"), 5, 6),
    (Words("SG PH HK"), 8, 8),
    (Words("AU"), 8, 11),
    (Words("NZ"), 12, 13),
];
const WORLD: (i8, i8) = (-10, 13);

/// The days that it may be for the customer, the most likely first. Around midnight there are two.
pub(super) fn possible_days(facts: &Facts) -> Vec<Date> {
    let Ok(now) = facts.now.parse::<Timestamp>() else { return Vec::new() };
    let known = OFFSETS.iter().find(|(countries, ..)| countries.has(&facts.country));
    let (west, east) = known.map_or(WORLD, |(_, west, east)| (*west, *east));
    let [likely, first, last] =
        [(west + east) / 2, west, east].map(|hours| Offset::constant(hours).to_datetime(now).date());
    [likely].into_iter().chain([first, last].into_iter().filter(|day| *day != likely)).collect()
}
