//! The measurements. Each checks its results, and prints one line.

use crate::CONVERSATIONS;
use crate::desks::{PATIENCE, Shown};
use crate::fill::{BODY_BYTES, person};
use crate::site::Site;
use anyhow::{Context, Result, ensure};
use futures::future::try_join_all;
use messages::{Clock, args, new_id};
use serde_json::{Value, json};
use std::time::Duration;
use tokio::sync::mpsc::Receiver;
use tokio::time::{Instant, sleep, sleep_until, timeout};

const WRITERS: usize = 32;
const ROUNDS: usize = 3;
const SEARCHES: u64 = 200;
/// Between two messages: 500 a second.
const PACE: Duration = Duration::from_millis(2);

fn spread(mut times: Vec<Duration>) -> String {
    times.sort();
    let at = |percent: usize| times[(times.len() - 1) * percent / 100].as_secs_f64() * 1e3;
    format!("median {:.1} ms, p99 {:.1} ms", at(50), at(99))
}

fn message(thread: &str, number: u32) -> Value {
    json!({ "thread": thread, "id": new_id(), "text": format!("{number:080}") })
}

pub async fn searches(site: &Site, contacts: u64) -> Result<()> {
    let mut staff = site.staff(0).await?;
    let mut times = [const { Vec::new() }; 5];
    for step in 0..SEARCHES {
        let wanted = person(step * 7_919_993 % contacts);
        let mut found = Value::Null;
        for (times, query) in
            times.iter_mut().zip([&wanted.name, &wanted.name[..3], &wanted.phone[3..], &wanted.email])
        {
            let start = Instant::now();
            found = staff.post("/api/contacts/search", json!({ "query": query })).await?;
            times.push(start.elapsed());
            ensure!(found.to_string().contains(query), "'{query}' was not found");
        }
        let start = Instant::now();
        let history = staff
            .post("/api/conversations/history", json!({ "filter": { "contact": found[0]["contact"]["id"] } }))
            .await?;
        times[4].push(start.elapsed());
        ensure!(history["rows"][0]["name"] == wanted.name, "a history is missing");
    }
    for (times, name) in times.into_iter().zip([
        "search by name",
        "search by three letters",
        "search by number",
        "search by address",
        "a contact's history",
    ]) {
        println!("{name}: {}", spread(times));
    }
    Ok(())
}

/// Messages a second through the API, in turn with the floor: their rows alone, one durable transaction each.
pub async fn throughput(site: &Site, threads: &[String], round: Duration) -> Result<()> {
    for _ in 0..ROUNDS {
        let mut rates = [0.0; 2];
        for (rate, is_floor) in rates.iter_mut().zip([true, false]) {
            let (start, others) = (Instant::now(), threads.iter().map(|_| new_id()).collect::<Vec<_>>());
            let writer = async |first: usize| -> Result<u32> {
                let (mut app, mut count) = (site.app().await?, 0);
                for at in
                    (first..threads.len()).step_by(WRITERS).cycle().take_while(|_| start.elapsed() < round)
                {
                    count += 1;
                    if is_floor {
                        let row = args![
                            others[at],
                            i64::from(count),
                            Clock::system().now(),
                            new_id(),
                            vec![0_u8; BODY_BYTES]
                        ];
                        site.insert(
                            "INSERT INTO message VALUES ($1, $2, $1, $3, 'customer', 'text', $4, $5)",
                            row,
                        )
                        .await?;
                    } else {
                        app.post("/apps/v1/Send", message(&threads[at], count)).await?;
                    }
                }
                Ok(count)
            };
            *rate = f64::from(try_join_all((0..WRITERS).map(writer)).await?.iter().sum::<u32>())
                / start.elapsed().as_secs_f64();
        }
        let [floor, api] = rates;
        println!("messages a second: {:.2} of the floor ({api:.0} of {floor:.0})", api / floor);
    }
    Ok(())
}

/// From the moment at which a message was due, so a server that falls behind is not excused.
pub async fn latency(
    site: &Site,
    threads: &[String],
    time: Duration,
    shown: &mut Receiver<Shown>,
    desks: usize,
) -> Result<()> {
    let (start, count) = (Instant::now() + Duration::from_secs(2), time.div_duration_f64(PACE) as u32);
    try_join_all((0..).zip(threads).map(async |(first, thread)| -> Result<()> {
        let mut app = site.app().await?;
        for number in (first..count).step_by(threads.len()) {
            sleep_until(start + PACE * number).await;
            app.post("/apps/v1/Send", message(thread, number)).await?;
        }
        Ok(())
    }))
    .await?;
    let mut times = Vec::new();
    for _ in 0..count {
        let (message, at) = timeout(PATIENCE, shown.recv())
            .await
            .ok()
            .flatten()
            .context("a message never reached its desk")?;
        times.push(at - (start + PACE * message["text"].as_str().unwrap_or_default().parse()?));
    }
    println!("send to desk, 500 a second, {desks} desks: {}", spread(times));
    Ok(())
}

pub async fn at_rest(site: &Site, desks: usize, before_kb: f64, time: Duration) -> Result<()> {
    let used = site.processor_s()?;
    sleep(time).await;
    let (share, kb) = ((site.processor_s()? - used) / time.as_secs_f64(), site.memory_kb()?);
    let agents = site.staff(0).await?.post("/api/agents", json!({})).await?;
    let online = agents.as_array().into_iter().flatten().filter(|agent| agent["online"] == true).count();
    ensure!(online == desks, "{online} of {desks} desks are signed on");
    println!(
        "{desks} desks at rest: {:.0} MiB, {:.0} KiB a desk, {:.0} % of a core",
        kb / 1024.0,
        (kb - before_kb) / (desks - CONVERSATIONS) as f64,
        share * 100.0
    );
    Ok(())
}
