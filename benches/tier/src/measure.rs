//! The measurements that work with any build. Each checks its results.

use crate::desks::Desks;
use crate::figures::{Figures, Times};
use crate::fill::BODY_BYTES;
use crate::http::Http;
use crate::people::person;
use crate::sends::{self, Schedule, Thread};
use crate::site::{Site, text};
use crate::usage::Usage;
use crate::{Args, CONVERSATIONS, PATIENCE, Part, inbox, message_search, uploads};
use anyhow::{Context, Result, bail, ensure};
use futures::future::try_join_all;
use serde_json::{Value, json};
use std::time::Duration;
use store::sql::Dialect;
use store::{Clock, args, new_id};
use tokio::time::{Instant, sleep, timeout};

const WRITERS: usize = 32;
const SEARCHES: u64 = 300;
const INBOX_READS: usize = 300;
/// For each desk.
const SIGN_ON_MAX: Duration = Duration::from_millis(20);

pub async fn run(site: &Site, parts: &[Part], args: &Args, figures: &mut Figures) -> Result<()> {
    let threads = sends::begin_threads(site).await?;
    for part in parts {
        let start = Instant::now();
        match part {
            Part::Requests => {
                searches(site, args.contacts, figures).await?;
                lone_inbox(site, args, figures).await?;
                throughput(site, &threads, args.span() / 2, figures).await?;
            }
            Part::Desks => {
                let limit = PATIENCE + args.span() * 4 + SIGN_ON_MAX * args.desks.into();
                let outcome = timeout(limit, with_desks(site, &threads, args, figures)).await;
                outcome.with_context(|| format!("the desks took over {} s", limit.as_secs()))??;
            }
            Part::Uploads => uploads::measure(site, &threads, args.span(), figures).await?,
            Part::Words => message_search::measure(site, args.contacts, figures).await?,
            Part::Reports => bail!("the part reports has a store of its own"),
        }
        eprintln!("{part:?}: {} s", start.elapsed().as_secs());
    }
    Ok(())
}

async fn searches(site: &Site, contacts: u64, figures: &mut Figures) -> Result<()> {
    let mut staff = site.staff(0).await?;
    let mut times = [const { Vec::new() }; 5];
    for step in 0..SEARCHES {
        let wanted = person(step * 7_919_993 % contacts);
        let queries = [&wanted.name, &wanted.name[..3], &wanted.phone[3..], &wanted.email];
        let mut found = Value::Null;
        for (times, query) in times.iter_mut().zip(queries) {
            let start = Instant::now();
            found = staff.post("/api/contacts/search", json!({ "query": query })).await?;
            times.push(start.elapsed());
            ensure!(found.to_string().contains(query), "'{query}' was not found");
        }
        let filter = json!({ "contact": found[0]["contact"]["id"] });
        let start = Instant::now();
        let history = staff.post("/api/conversations/history", json!({ "filter": filter })).await?;
        times[4].push(start.elapsed());
        ensure!(history["rows"][0]["name"] == wanted.name, "a history is missing");
    }
    let labels = [
        "search by name",
        "search by three letters",
        "search by number",
        "search by address",
        "a contact's history",
    ];
    for (times, label) in times.into_iter().zip(labels) {
        figures.add_times(label, &Times::new(times));
    }
    Ok(())
}

async fn lone_inbox(site: &Site, args: &Args, figures: &mut Figures) -> Result<()> {
    let (mut staff, mut times) = (site.staff(1).await?, Vec::new());
    let end = Instant::now() + args.span();
    while times.len() < INBOX_READS && Instant::now() < end {
        let start = Instant::now();
        let count = inbox::read(&mut staff).await?.count;
        times.push(start.elapsed());
        ensure!(count == args.waiting, "the inbox has {count} of {} conversations", args.waiting);
    }
    figures.add_times("inbox, one reader", &Times::new(times));
    Ok(())
}

/// Messages a second through the API, and the floor: their rows alone, one durable transaction each.
async fn throughput(site: &Site, threads: &[Thread], span: Duration, figures: &mut Figures) -> Result<()> {
    let others: Vec<_> = threads.iter().map(|_| new_id()).collect();
    let floor = rate(site, span, async |_, at, number| insert_row(site, &others[at], number).await).await?;
    let usage = Usage::read(site).await?;
    let api = rate(site, span, async |app, at, number| threads[at].send(app, number).await).await?;
    figures.add("messages a second", api);
    usage.report(site, "a message", api * span.as_secs_f64(), figures).await?;
    figures.add("the floor: bare inserts a second", floor);
    figures.add("messages as a share of the floor", api / floor);
    Ok(())
}

/// `write` gets a conversation's place, and a number that is new for it.
async fn rate(
    site: &Site,
    span: Duration,
    write: impl AsyncFn(&mut Http, usize, u32) -> Result<()>,
) -> Result<f64> {
    let start = Instant::now();
    let writer = async |first: usize| -> Result<u32> {
        let (mut app, mut count) = (site.app().await?, 0);
        for at in (first..CONVERSATIONS).step_by(WRITERS).cycle().take_while(|_| start.elapsed() < span) {
            count += 1;
            write(&mut app, at, count).await?;
        }
        Ok(count)
    };
    let count: u32 = try_join_all((0..WRITERS).map(writer)).await?.iter().sum();
    Ok(f64::from(count) / start.elapsed().as_secs_f64())
}

/// In the cheapest way: with shared flushes in SQLite, in one round trip to PostgreSQL.
async fn insert_row(site: &Site, thread: &str, number: u32) -> Result<()> {
    let sql = "INSERT INTO message (thread, number, conversation, sent_at, author, kind, sender_id, body)
        VALUES ($1, $2, $1, $3, 'customer', 'text', $4, $5)";
    let row = args![thread, i64::from(number), Clock::system().now(), new_id(), vec![0_u8; BODY_BYTES]];
    if site.database.dialect() == Dialect::Postgres {
        site.database.query(sql, row).await?;
        return Ok(());
    }
    let tx = site.database.begin().await?;
    tx.query(sql, row).await?;
    Ok(tx.commit().await?)
}

async fn with_desks(site: &Site, threads: &[Thread], args: &Args, figures: &mut Figures) -> Result<()> {
    let mut desks = Desks::new();
    desks.grow_to(site, CONVERSATIONS).await?;
    desks.await_work().await?;
    latency(site, threads, &mut desks, args, figures).await?;
    desks.grow_to(site, args.desks.into()).await?;
    at_rest(site, &mut desks, args.span(), figures).await?;
    latency(site, threads, &mut desks, args, figures).await
}

/// The times from the moment at which each message is due until its desk has it.
pub async fn send_to_desks(
    site: &Site,
    threads: &[Thread],
    desks: &mut Desks,
    schedule: Schedule,
    span: Duration,
) -> Result<Times> {
    let mut times = Vec::new();
    for _ in schedule.send(site, threads, || Some(schedule.start + span)).await? {
        let shown = desks.next_shown().await?;
        times.push(shown.at - schedule.due(text(&shown.message["text"])?.parse()?));
    }
    Ok(Times::new(times))
}

async fn latency(
    site: &Site,
    threads: &[Thread],
    desks: &mut Desks,
    args: &Args,
    figures: &mut Figures,
) -> Result<()> {
    desks.reads.await_calm().await?;
    desks.reads.take();
    let usage = Usage::read(site).await?;
    let schedule = Schedule::soon_at(args.rate);
    let arrivals = inbox::trickle(site, args.arrivals, schedule.start..schedule.start + args.span());
    let (times, ()) = tokio::try_join!(send_to_desks(site, threads, desks, schedule, args.span()), arrivals)?;
    let count = desks.count();
    figures.add_times(&format!("{count} desks: send to desk"), &times);
    let sent = f64::from(args.rate) * args.span().as_secs_f64();
    usage.report(site, &format!("{count} desks: a message"), sent, figures).await?;
    if args.arrivals == 0 {
        return Ok(());
    }
    desks.reads.await_calm().await?;
    let reads = desks.reads.take();
    ensure!(!reads.is_empty(), "no desk has read the inbox");
    let rate = reads.len() as f64 / schedule.start.elapsed().as_secs_f64();
    figures.add_times(&format!("{count} desks: inbox"), &Times::new(reads));
    figures.add(format!("{count} desks: inbox reads a second"), rate);
    Ok(())
}

async fn at_rest(site: &Site, desks: &mut Desks, span: Duration, figures: &mut Figures) -> Result<()> {
    // Signing on makes hints too. The last come a pause later, which grows with the desks.
    sleep(Duration::from_millis(2 * desks.count() as u64)).await;
    desks.reads.await_calm().await?;
    let usage = Usage::read(site).await?;
    sleep(span).await;
    let desk_seconds = desks.count() as f64 * span.as_secs_f64();
    usage.report(site, "a desk at rest, each second", desk_seconds, figures).await?;
    let memory = site.processes.memory_mib()?;
    desks.check()?;
    let agents = site.staff(0).await?.post("/api/agents", json!({})).await?;
    let online = agents.as_array().into_iter().flatten().filter(|agent| agent["online"] == true).count();
    ensure!(online == desks.count(), "{online} of {} desks are signed on", desks.count());
    figures.add(format!("{online} desks at rest: MiB"), memory);
    Ok(())
}
