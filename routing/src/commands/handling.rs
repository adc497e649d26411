//! Validates the setting `handling`.

use super::checks::invalid;
use crate::handling::{Handling, limits};
use crate::{Channel, Points, Rejected};

pub(super) fn check(handling: &Handling) -> Result<(), Rejected> {
    for channel in Channel::ALL {
        let connect = handling.connect[channel.index()];
        if connect.is_some_and(|within| !(limits::CONNECT_MIN..=limits::CONNECT_MAX).contains(&within)) {
            return invalid(&format!("handling.connect[{channel}]"), "use 1 s to 300 s");
        }
        if handling.idle[channel.index()].is_some_and(|idle| idle > Points::AGENT_MAX) {
            return invalid(&format!("handling.idle[{channel}]"), "use 0 to 100 points");
        }
    }
    if handling.extend_max > limits::EXTEND_MAX {
        return invalid("handling.extend_max", "use 0 s to 14400 s");
    }
    Ok(())
}
