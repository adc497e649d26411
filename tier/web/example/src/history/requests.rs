//! Requests for leave and for a swap, which wait for the visitor's decision.

use crate::company::{COLLEAGUE, DOMAIN, TEAM_LEAD, VISITOR};
use jiff::ToSpan;
use jiff::civil::Date;
use messages::Tx;
use web_base::Result;
use workforce::forecasts::calendar::{Week, Workspace};
use workforce::requests::leave::{self, LeaveKind, NewLeave};
use workforce::requests::leave_dates::LeaveDates;
use workforce::requests::swaps::{self, NewSwap};
use workforce::schedules::published;

/// This week's shifts must be published.
pub(super) async fn add(tx: &Tx, workspace: &Workspace) -> Result {
    let today = workspace.date_at(tx.now());
    let next_week = Week::of(today.saturating_add(1.week())).days();
    let (tuesday, friday) = (next_week[1], next_week[4]);
    for (agent, date, kind, note) in [
        (TEAM_LEAD, tuesday, LeaveKind::Training, "A course on e-bike batteries"),
        (COLLEAGUE, friday, LeaveKind::Holiday, "A long weekend in the mountains"),
    ] {
        let dates = LeaveDates { first_day: date.to_string(), last_day: date.to_string(), hours: None };
        leave::ask(tx, workspace, agent, &NewLeave { dates, kind, note: note.to_owned() }, "").await?;
    }
    add_swap(tx, workspace, today).await
}

/// Two colleagues agree to swap their shifts on Sunday. On a Sunday, it is too late for that.
async fn add_swap(tx: &Tx, workspace: &Workspace, today: Date) -> Result {
    let sunday = Week::of(today).days()[6];
    if today == sunday {
        return Ok(());
    }
    let mut shifts = published::of_domain(tx, DOMAIN, workspace.span(sunday)).await?;
    shifts.retain(|published| published.agent != VISITOR);
    for (index, given) in shifts.iter().enumerate() {
        for taken in &shifts[index + 1..] {
            if taken.shift.period == given.shift.period {
                continue;
            }
            let swap = NewSwap {
                colleague: taken.agent.clone(),
                given: given.shift.period,
                taken: Some(taken.shift.period),
                note: "I have a race that day".to_owned(),
            };
            // The rules refuse some pairs, such as those without a common team or queue.
            if let Ok(id) = swaps::ask(tx, workspace, &given.agent, swap).await {
                swaps::get(tx, DOMAIN, &id).await?.accept(tx, workspace).await?;
                return Ok(());
            }
        }
    }
    Ok(())
}
