//! Follows the source's tickets. The next ones are read while the previous ones are stored.

use super::Mapping;
use super::batches::RECORDS_MAX;
use super::case_numbers::CaseNumbers;
use super::cases::CaseLoader;
use crate::Result;
use crate::progress::Progress;
use crate::records::{LeftOut, Thing};
use crate::run::Run;
use crate::source::{Page, ReadTicket, Source};
use node::failure::{Failure, Kind};
use std::collections::BTreeSet;
use tokio::sync::mpsc::{Receiver, Sender, channel};

/// With more failed tickets than this, something is wrong with all of them.
const FAILED_MAX: usize = 10_000;
/// Few, so that their uploads cannot expire while the others are slow.
const RETRIED_AT_ONCE: usize = 10;

enum Step {
    Tickets(Vec<ReadTicket>),
    EndOfPage { left_out: Vec<LeftOut>, cursor: Option<String>, tickets: usize, is_last: bool },
}

pub(crate) async fn load<S: Source>(
    run: &Run<'_>,
    source: &S,
    mapping: &Mapping,
    numbers: &CaseNumbers,
    total: u64,
) -> Result {
    let loader = CaseLoader { run, source, mapping, numbers };
    retry(&loader, failed(run)).await?;
    let failed_again = failed(run);
    let position = run.position(Thing::Case);
    let progress = Progress::new(Thing::Case, total, &position);
    let (sender, receiver) = channel(2);
    // What has been read is still stored if the reading fails.
    let reading = async { Ok(read(source, position.cursor, sender).await) };
    let (outcome, ()) = tokio::try_join!(reading, store(&loader, receiver, progress))?;
    outcome?;
    retry(&loader, &failed(run) - &failed_again).await
}

fn failed(run: &Run<'_>) -> BTreeSet<u64> {
    run.state.borrow().failed_tickets.keys().copied().collect()
}

async fn read<S: Source>(source: &S, mut position: Option<String>, sender: Sender<Step>) -> Result {
    let send = async |step| sender.send(step).await.map_err(|error| Failure::new(Kind::Other, error));
    loop {
        let Page { mut records, left_out, cursor, is_last } =
            source.ticket_summaries(position.as_deref()).await?;
        let tickets = records.len();
        while !records.is_empty() {
            let summaries = records.drain(..records.len().min(RECORDS_MAX)).collect();
            send(Step::Tickets(source.tickets(summaries).await?)).await?;
        }
        position = cursor.clone().or(position);
        send(Step::EndOfPage { left_out, cursor, tickets, is_last }).await?;
        if is_last {
            return Ok(());
        }
    }
}

async fn store<S: Source>(
    loader: &CaseLoader<'_, S>,
    mut receiver: Receiver<Step>,
    mut progress: Progress,
) -> Result {
    let run = loader.run;
    while let Some(step) = receiver.recv().await {
        match step {
            Step::Tickets(tickets) => {
                let count = tickets.len();
                loader.store(tickets).await?;
                progress.add(count);
            }
            Step::EndOfPage { left_out, cursor, tickets, is_last } => {
                left_out.iter().try_for_each(|one| run.leave_out(one))?;
                if run.state.borrow().failed_tickets.len() > FAILED_MAX {
                    let message = format!("more than {FAILED_MAX} tickets could not be imported");
                    let remedy = "read why in the file of skipped things, and run the command again";
                    return Err(Failure::new(Kind::Other, message).remedy(remedy));
                }
                run.advance(Thing::Case, cursor, tickets, is_last)?;
            }
        }
    }
    Ok(())
}

async fn retry<S: Source>(loader: &CaseLoader<'_, S>, failed: BTreeSet<u64>) -> Result {
    for numbers in Vec::from_iter(failed).chunks(RETRIED_AT_ONCE) {
        let (mut summaries, mut tickets) = (Vec::new(), Vec::new());
        for &number in numbers {
            match loader.source.ticket_summary(number).await {
                Ok(summary) => summaries.push(summary),
                Err(error) => tickets.push((number, Err(error))),
            }
        }
        tickets.extend(loader.source.tickets(summaries).await?);
        loader.store(tickets).await?;
        loader.run.save()?;
    }
    Ok(())
}
