//! Measures the loss, the delay and the processor time of calls, beside rtpengine. See benches/voice.md.

mod centralita;
mod phones;
mod process;
mod recorded;
mod rtpengine;
mod speech;

use phones::{Measurement, Phone};
use std::process::ExitCode;

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;

const COST_RATIO_MAX: f64 = 1.5;

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    let Err(error) = run().await else { return ExitCode::SUCCESS };
    eprintln!("{error}");
    ExitCode::FAILURE
}

async fn run() -> Result {
    if std::fs::read_to_string("/proc/net/route")?.lines().count() > 1 {
        return Err("run this in a network namespace of its own, as benches/voice.md shows".into());
    }
    match &std::env::args().skip(1).collect::<Vec<_>>()[..] {
        [role] if role == "serve" => centralita::serve().await,
        [calls, seconds] => compare(calls.parse()?, seconds.parse()?).await,
        [calls, seconds, release, speech] => {
            recorded::compare(calls.parse()?, seconds.parse()?, release.as_ref(), speech.as_ref()).await
        }
        _ => Err("usage: load CALLS SECONDS [RELEASE_PROGRAM SPEECH.wav]".into()),
    }
}

async fn compare(calls: usize, seconds: u32) -> Result {
    let own = std::env::current_exe()?;
    println!(
        "| {calls} calls for {seconds} s | packets | lost | mean delay | part of a core for each call |"
    );
    println!("| --- | ---: | ---: | ---: | ---: |");
    let yardstick = rtpengine::measure(Phone::pairs(calls, None)?, seconds)?;
    print_row("rtpengine", &yardstick);
    let (relayed, _) = centralita::measure(&own, Phone::pairs(calls, None)?, seconds, false).await?;
    print_row("Centralita", &relayed);
    let (recorded, recordings) = centralita::measure(&own, Phone::pairs(calls, None)?, seconds, true).await?;
    print_row("Centralita, recorded", &recorded);

    let ratio = relayed.cores_per_call / yardstick.cores_per_call;
    let unrecorded = recorded.sent.abs_diff(recordings.numbered_frames);
    println!("\nA relayed call takes {ratio:.2} times the processor time of rtpengine.");
    println!("The recordings lack {unrecorded} packets.");
    if ratio > COST_RATIO_MAX || relayed.lost + recorded.lost + unrecorded > 0 {
        return Err(
            format!("the aim is no loss, and at most {COST_RATIO_MAX} times the processor time").into()
        );
    }
    Ok(())
}

fn print_row(name: &str, Measurement { sent, lost, delay, cores_per_call }: &Measurement) {
    println!("| {name} | {sent} | {lost} | {} ms | {:.3} % |", delay.as_millis(), 100.0 * cores_per_call);
}
