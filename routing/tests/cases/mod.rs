//! The tests themselves, one question each.

mod agreement;
mod deleted_waiting_place;
mod injected_bugs;
mod model_invariants;
mod moves;
mod policies;
mod released;
mod view_tracker;
