//! Reads the cluster's schedules, in which SLA deadlines are counted.

use super::Cluster;
use crate::Result;
use messages::cases::calendar::{Opening, Schedule};
use proto::v1::{self, admin_client::AdminClient};
use std::collections::BTreeMap;

/// More than a domain can have.
const PAGE: u32 = 1_000;

/// A schedule of the cluster's API, in the form that deadlines are calculated with.
#[must_use]
pub fn read_schedule(schedule: v1::Schedule) -> Schedule {
    let mut week: [Vec<Opening>; 7] = Default::default();
    for (openings, day) in week.iter_mut().zip(v1::Weekday::Monday as i32..) {
        let own = schedule.week.iter().filter(|opening| opening.day == day);
        openings.extend(own.map(|opening| Opening { from_s: opening.from_s, to_s: opening.to_s }));
    }
    let of_date = |date: v1::ScheduleDate| {
        let openings =
            date.openings.iter().map(|opening| Opening { from_s: opening.from_s, to_s: opening.to_s });
        (date.date, openings.collect())
    };
    Schedule { zone: schedule.zone, week, dates: schedule.dates.into_iter().map(of_date).collect() }
}

/// A domain's schedules, as the cluster has them.
pub async fn known(cluster: &Cluster, domain: &str) -> Result<Vec<v1::KnownSchedule>> {
    let request = &v1::ListSchedulesRequest { domain: domain.to_owned(), after: String::new(), limit: PAGE };
    let list = |node| async move { AdminClient::new(node).list_schedules(request.clone()).await };
    Ok(cluster.client.call(domain, list).await?.schedules)
}

/// A domain's schedules, by name.
pub async fn all(cluster: &Cluster, domain: &str) -> Result<BTreeMap<String, Schedule>> {
    Ok(known(cluster, domain)
        .await?
        .into_iter()
        .map(|known| (known.name, read_schedule(known.schedule.unwrap_or_default())))
        .collect())
}
