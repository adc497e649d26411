//! Keeps the tickets' numbers free, so that no new case takes one.

use crate::Result;
use crate::run::Run;
use crate::workspace::Summary;
use hyper::Method;
use serde_json::json;
use std::cell::Cell;

/// The least room for the tickets that the source gets until the changeover.
const ROOM_MIN: u64 = 10_000;

pub(crate) struct CaseNumbers {
    /// New cases get higher numbers than this.
    last: Cell<u64>,
}

impl CaseNumbers {
    pub(crate) fn new(last: u64) -> Self {
        Self { last: Cell::new(last) }
    }

    /// Raises the numbers, unless half of the room above this ticket is still free.
    pub(crate) async fn keep_free(&self, run: &Run<'_>, highest_ticket: u64) -> Result {
        let room = (highest_ticket / 5).max(ROOM_MIN);
        if highest_ticket == 0 || self.last.get() >= highest_ticket + room / 2 {
            return Ok(());
        }
        let last = (highest_ticket + room).next_multiple_of(ROOM_MIN);
        println!("New cases get numbers above {last}, so that tickets can keep theirs.");
        if !run.options.is_dry_run {
            let request = json!({ "last_case_number": last });
            run.workspace.api.send::<Summary>(Method::PUT, "/imports/case-numbers", &request).await?;
        }
        self.last.set(last);
        Ok(())
    }
}
