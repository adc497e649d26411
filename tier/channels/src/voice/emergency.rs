//! The numbers that call the police, an ambulance or the fire brigade.

use rlibphonenumber::Region;

/// Many networks take these, whatever the country's own numbers are.
const EVERYWHERE: [&str; 2] = ["112", "911"];

/// Whether a number is one of them, in a country if that is known.
pub(super) fn is_number(number: &str, country: Option<Region>) -> bool {
    let national: &[&str] = match country {
        Some(Region::AR) => &["100", "101", "107"],
        Some(Region::AT) => &["122", "133", "144"],
        Some(Region::AU) => &["000", "106"],
        Some(Region::BR) => &["128", "190", "192", "193"],
        Some(Region::CH) => &["117", "118", "144"],
        Some(Region::CL) => &["131", "132", "133"],
        Some(Region::CO) => &["119", "123", "132", "156"],
        Some(Region::DE) => &["110"],
        Some(Region::ES) => &["061", "062", "080", "085", "088", "091", "092"],
        Some(Region::FR) => &["15", "17", "18"],
        Some(Region::GB | Region::IE) | None => &["999"],
        Some(Region::IN) => &["100", "101", "102", "108"],
        Some(Region::IT) => &["113", "115", "118"],
        Some(Region::JP) => &["110", "119"],
        Some(Region::MX) => &["060", "065", "066", "068", "080"],
        Some(Region::NZ) => &["111"],
        Some(Region::PE) => &["105", "116"],
        Some(Region::PL) => &["997", "998", "999"],
        Some(_) => &[],
    };
    EVERYWHERE.contains(&number) || national.contains(&number)
}
