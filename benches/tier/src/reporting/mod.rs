//! The part `reports`: a year of facts in a store of its own. Each result is printed as soon as it is known.

mod dashboards;
mod exports;
mod formulas;
mod freshness;
mod interference;
mod plain_sql;
mod statements;
mod year;

use crate::Args;
use crate::processes::Processes;
use crate::site::{QUEUE, Site};
use crate::stores::{self, Stores};
use anyhow::{Result, ensure};
use serde_json::json;
use std::path::Path;
use std::time::Instant;
use store::sql::Dialect;
use store::{Location, args};
use year::Year;

/// The numbers of their desks.
const ADMINISTRATOR: usize = 0;
const SUPERVISOR: usize = year::AGENTS as usize - 1;
/// The numbers of the supervisor's queues.
const SUPERVISED: [u64; 6] = [1, 2, 3, 4, 5, 6];

pub async fn run(stores: &Stores, program: &Path, args: &Args) -> Result<()> {
    let year = Year::until_yesterday(args.legs, args.days)?;
    let store = stores.create().await?;
    let processes = Processes::start(program, &store, &stores.key_file()).await?;
    let mut site = Site::set_up(processes, &store, year::AGENTS as usize).await?;
    add_centre(&site).await?;
    site.processes.stop_instance().await?;
    fill(&site, &store, year).await?;
    build_sums(&site).await?;
    site.processes.restart_instance().await?;

    // One that fails does not cost the others their figures.
    let outcomes = [
        ("age", freshness::measure(&site).await),
        ("exports", exports::measure(&mut site, year).await),
        ("dashboards", dashboards::measure(&site, year, args).await),
        ("desks", interference::measure(&site, year, args).await),
    ];
    site.processes.stop().await?;
    drop(site.database);
    stores.remove(&store).await?;
    for (name, outcome) in &outcomes {
        if let Err(error) = outcome {
            eprintln!("{name} did not finish: {error:#}");
        }
    }
    ensure!(outcomes.iter().all(|(_, outcome)| outcome.is_ok()), "the part reports did not finish");
    Ok(())
}

/// The year's zone, queues and touchpoints, the agents' membership in those, and a supervisor.
async fn add_centre(site: &Site) -> Result<()> {
    let mut admin = site.staff(ADMINISTRATOR).await?;
    admin.post("/api/settings/save", json!({ "settings": { "time_zone": year::ZONE } })).await?;
    for number in 1..year::QUEUES {
        admin
            .post("/api/Admin/CreateQueue", json!({ "settings": { "name": format!("Queue {number}") } }))
            .await?;
    }
    for (number, channel) in year::CHANNELS.iter().enumerate() {
        let (address, channel) =
            (format!("Touchpoint {number}"), format!("CHANNEL_{}", channel.to_uppercase()));
        let settings = json!({ "address": address, "channel": channel, "to_queue": { "queues": [QUEUE] } });
        admin.post("/api/Admin/CreateTouchpoint", json!({ "settings": settings })).await?;
    }
    for desk in 0..year::AGENTS {
        let others = year::queues_of(desk).map(year::queue_id).into_iter().filter(|queue| queue != QUEUE);
        let settings = Site::agent_settings(desk as usize, others);
        admin
            .post("/api/Admin/UpdateAgent", json!({ "agent": year::agent_id(desk), "settings": settings }))
            .await?;
    }
    let (tx, queues) = (site.database.begin().await?, json!(SUPERVISED.map(year::queue_id)).to_string());
    let sql = "UPDATE staff SET role = 'supervisor', queues = $2 WHERE agent = $1";
    tx.query(sql, args![year::agent_id(SUPERVISOR as u64), queues]).await?;
    Ok(tx.commit().await?)
}

async fn size_mib(site: &Site) -> Result<i64> {
    let sql = match site.database.dialect() {
        Dialect::Sqlite => {
            "SELECT (page_count - freelist_count) * page_size FROM pragma_page_count, pragma_freelist_count, pragma_page_size"
        }
        Dialect::Postgres => "SELECT pg_database_size(current_database())",
    };
    Ok(site.number(sql, args![]).await? >> 20)
}

async fn fill(site: &Site, store: &Location, year: Year) -> Result<()> {
    let start = Instant::now();
    year.fill(site.database.as_ref()).await?;
    eprintln!("settling the store");
    stores::settle(store).await?;
    let (seconds, mib) = (start.elapsed().as_secs(), size_mib(site).await?);
    println!("{} legs of {} days, {} queues, {} agents", year.legs, year.days, year::QUEUES, year::AGENTS);
    println!("facts: {mib} MiB, filled in {seconds} s");
    Ok(())
}

async fn build_sums(site: &Site) -> Result<()> {
    eprintln!("building the sums");
    let (start, before_mib) = (Instant::now(), size_mib(site).await?);
    site.processes.run_on_store("store rebuild-sums").await?;
    let seconds = start.elapsed().as_secs_f64();
    println!("sums: {} MiB, built in {seconds:.1} s", size_mib(site).await? - before_mib);
    Ok(())
}
