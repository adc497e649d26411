//! The endpoints of the Planning screen. Each of its features lists its own.

mod adherence;
pub(crate) mod forecasts;
pub mod jobs;
pub mod my_week;
mod requests;
mod schedules;
pub mod what_if;

use super::feature::Feature;
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use web_base::Caller;

pub(super) const FEATURES: &[Feature] = &[
    jobs::FEATURE,
    what_if::FEATURE,
    forecasts::FEATURE,
    schedules::FEATURE,
    my_week::FEATURE,
    requests::FEATURE,
    adherence::FEATURE,
];

/// The queues and teams whose planning a caller may see. The right to change it includes that.
pub fn visible_area(caller: &Caller) -> Area {
    caller.area(Right::ViewPlanning).union(caller.area(Right::ManagePlanning))
}
