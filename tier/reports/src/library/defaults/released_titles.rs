//! The titles that programs know the default reports by.
//!
//! A program can request a report by its name, and a tile has no ID but its title. So the reporting API and the
//! command's JSON and CSV keep a released title when the screens get a new one.

use super::{Entry, all, released_measures};
use crate::library::Content;
use texts::{Language, Text, text};

/// Add a line when you change the English name of a default report, or the title of one of its tiles.
const RELEASED: &[(Text, &str)] = &[
    (text!("report.presence.name"), "Time in each presence"),
    (text!("report.contacts.name"), "Contacts"),
    (text!("tile.inbound"), "Arrivals"),
    (text!("tile.work_and_csat"), "Work and satisfaction"),
    (text!("tile.inbound_heat_map"), "Arrivals by weekday and hour"),
    (text!("tile.inbound_by_channel"), "Arrivals by channel"),
    (text!("tile.wait_heat_map"), "Mean wait by weekday and hour"),
    (text!("tile.handle_time"), "Handling time"),
    (text!("tile.time_in_status"), "Time in each presence"),
    (text!("tile.rejection_reasons"), "Reasons for declining"),
    (text!("tile.csat_by_channel"), "Satisfaction by channel"),
];

fn released(title: &str) -> &str {
    let changed = RELEASED.iter().find(|(text, _)| text.in_language(Language::ENGLISH) == title);
    changed.map_or(title, |(_, released)| released)
}

/// All default reports, with their released English names, tile titles and measures.
#[must_use]
pub fn all_for_programs() -> Vec<Entry> {
    let mut entries = all(Language::ENGLISH);
    for entry in &mut entries {
        entry.name = released(entry.name);
        if let Content::Dashboard { tiles } = &mut entry.content {
            for tile in tiles {
                tile.title = released(&tile.title).to_owned();
                released_measures::restore(&mut tile.report);
            }
        }
    }
    entries
}

/// The ID of the default report with this English name, either current or released. Case is ignored.
#[must_use]
pub fn id_by_name(name: &str) -> Option<&'static str> {
    let is_named =
        |entry: &Entry| [entry.name, released(entry.name)].iter().any(|own| own.eq_ignore_ascii_case(name));
    all(Language::ENGLISH).into_iter().find(is_named).map(|entry| entry.id)
}
