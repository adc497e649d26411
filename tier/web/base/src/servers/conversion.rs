//! Turns WAV files into the µ-law samples that are stored.

use crate::{Problem, Result};
use audio::{g711, wav};
use messages::fair_pool::{Pool, Shares};
use messages::{Error, Wording, wording};

/// Resampling a long file occupies a core.
static CONVERSIONS: Pool = Pool::new(Shares { total: 2, per_account: 1, per_destination: 1 });
/// Audio that never gets louder than this, about -54 dB, is what a muted microphone gives.
const SILENT_PEAK_MAX: u16 = 64;
/// A tenth of a second.
const SAMPLES_MIN: usize = 800;

/// Converts a file, or says what is wrong with it.
pub async fn from_wav(account: &str, file: Vec<u8>) -> Result<Vec<u8>> {
    let permit = CONVERSIONS.take(account, account, 1).await;
    let work = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        convert(&file)
    });
    Ok(work.await.map_err(Problem::unavailable)??)
}

fn convert(file: &[u8]) -> messages::Result<Vec<u8>> {
    let samples = wav::read(file).map_err(|error| Error::invalid(explain(error)))?;
    if samples.len() < SAMPLES_MIN || samples.iter().all(|sample| sample.unsigned_abs() <= SILENT_PEAK_MAX) {
        return Err(Error::invalid(wording!(
            "prompt_silent",
            "the audio is silent or too short: check the file or the microphone"
        )));
    }
    Ok(g711::encode(&samples))
}

fn explain(error: wav::Error) -> Wording {
    match error {
        wav::Error::NotWav => wording!("prompt_not_wav", "this is not a WAV file: convert it to WAV"),
        wav::Error::Damaged => {
            wording!("prompt_damaged", "the WAV file is damaged or has no audio: save it again")
        }
        wav::Error::Unsupported => wording!(
            "prompt_encoding",
            "the WAV file's encoding is not supported: save it as PCM, with 8 to 192 kHz"
        ),
    }
}
