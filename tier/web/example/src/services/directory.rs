//! The simulated help desk's agents, groups, brands and forms.

use serde::Serialize;

#[derive(Serialize)]
pub(super) struct Entry {
    pub(super) id: i64,
    pub(super) name: &'static str,
}

/// The user that the connection acts as.
pub(super) const OWN_USER: Entry = Entry { id: 101, name: "Example Cycles" };
pub(super) const AGENTS: [Entry; 2] = [OWN_USER, Entry { id: 102, name: "Marco Mechanic" }];
pub(super) const GROUPS: [Entry; 2] = [Entry { id: 201, name: "Shop" }, Entry { id: 202, name: "Workshop" }];
pub(super) const BRANDS: [Entry; 2] =
    [Entry { id: 301, name: "Example Cycles" }, Entry { id: 302, name: "Example Rentals" }];
pub(super) const FORMS: [Entry; 2] = [Entry { id: 401, name: "Question" }, Entry { id: 402, name: "Repair" }];

/// Empty if no entry has this id.
pub(super) fn name(entries: &[Entry], id: Option<i64>) -> String {
    entries.iter().find(|entry| Some(entry.id) == id).map(|entry| entry.name.to_owned()).unwrap_or_default()
}
