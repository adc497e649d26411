//! The test cases, one file per subject.

mod agreement;
mod deleted_waiting_place;
mod injected_bugs;
mod model_invariants;
mod moves;
mod policies;
mod released;
mod view_tracker;
