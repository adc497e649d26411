//! Compares recorded calls with speech: with an earlier release, and between codecs.

use crate::Result;
use crate::centralita::{self, Recorded};
use crate::phones::Phone;
use crate::speech::Speech;
use audio::{Codec, SAMPLE_RATE, compression, g711};
use std::path::Path;
use std::time::Instant;

const COST_RATIO_MAX: f64 = 1.3;
const SPACE_RATIO_MAX: f64 = 0.25;
/// A web instance compresses a recording in parts of 30 s, with two channels.
const PART_BYTES: usize = 2 * 30 * SAMPLE_RATE as usize;
/// A recording that is quieter than this part of the speech shows that the server has dropped the packets.
const LEVEL_RATIO_MIN: f64 = 0.7;

/// `release` is this program as an earlier release has built it, and `file` has the speech.
pub async fn compare(calls: usize, seconds: u32, release: &Path, file: &Path) -> Result {
    let samples = audio::wav::read(&std::fs::read(file)?)?;
    let own = std::env::current_exe()?;
    // Opus takes so much longer that the same number of calls would not fit.
    let runs = [
        ("The release, G.711", release, Codec::Pcmu, false, calls),
        ("G.711", &own, Codec::Pcmu, false, calls),
        ("The release, G.711 with SRTP", release, Codec::Pcmu, true, calls),
        ("G.711 with SRTP", &own, Codec::Pcmu, true, calls),
        ("The release, Opus with SRTP", release, Codec::Opus, true, calls.div_ceil(4)),
        ("Opus with SRTP", &own, Codec::Opus, true, calls.div_ceil(4)),
        ("The release, Opus", release, Codec::Opus, false, calls.div_ceil(4)),
        ("Opus", &own, Codec::Opus, false, calls.div_ceil(4)),
    ];
    println!("| Server | Calls | Part of a core for each call | Ratio | Space | Compression |");
    println!("| --- | ---: | ---: | ---: | ---: | ---: |");
    let (mut cost_of_release, mut meets_aims) = (0.0, true);
    for (name, program, codec, is_encrypted, calls) in runs {
        let phones = Phone::pairs(calls, Some(&Speech::new(&samples, codec, is_encrypted)))?;
        let (measurement, Recorded { first_call, .. }) =
            centralita::measure(program, phones, seconds, true).await?;
        if level(&g711::decode(&first_call)) < LEVEL_RATIO_MIN * level(&samples) {
            return Err(format!("{name}: the recording lacks the speech").into());
        }
        let cost = 100.0 * measurement.cores_per_call;
        if program == release {
            cost_of_release = cost;
            println!("| {name} | {calls} | {cost:.3} % | | | |");
            continue;
        }
        let started_at = Instant::now();
        let bytes: usize =
            first_call.chunks(PART_BYTES).map(|part| compression::compress(part, 2).len()).sum();
        let compressing = 100.0 * started_at.elapsed().as_secs_f64() / f64::from(seconds);
        let (ratio, space) = (cost / cost_of_release, bytes as f64 / first_call.len() as f64);
        println!("| {name} | {calls} | {cost:.3} % | {ratio:.2} | {space:.2} | {compressing:.2} % |");
        meets_aims &= ratio <= COST_RATIO_MAX && space <= SPACE_RATIO_MAX;
    }
    if !meets_aims {
        return Err(format!(
            "the aims are {COST_RATIO_MAX} of the release's time and {SPACE_RATIO_MAX} of its space"
        )
        .into());
    }
    Ok(())
}

fn level(samples: &[i16]) -> f64 {
    samples.iter().map(|sample| f64::from(sample.unsigned_abs())).sum::<f64>() / samples.len().max(1) as f64
}
