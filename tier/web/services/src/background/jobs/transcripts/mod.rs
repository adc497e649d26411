//! The job that transcribes a recording. It stores its progress after each section, so a retry repeats little.

mod turns;

use super::retry;
use audio::wav;
use bots::remote::speech::{Segment, Transcript};
use bots::{Cause, Failure};
use messages::accounts::daily_limits::{self, Spending};
use messages::base::jobs::{self, JobError};
use messages::content::message::Author;
use messages::delivery::outbox::{Job, Task};
use messages::voice::prompts::speech::SpeechUse;
use messages::voice::recordings::parts::AudioReader;
use messages::voice::recordings::transcripts::{self, Line};
use messages::voice::recordings::{
    self, Kind, Recording, SAMPLES_PER_SECOND, TranscriptState, settings, to_ms,
};
use messages::{ConversationId, DAY_MS, Store};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::LazyLock;
use turns::Turn;
use web_base::servers::speech::SpeechClient;
use web_base::{Result, Tier};

const SAMPLES_PER_MINUTE: i64 = 60 * SAMPLES_PER_SECOND;
const SECTION_SAMPLES: i64 = 2 * SAMPLES_PER_MINUTE;
/// The most lines of one turn. A model that repeats itself without end writes more.
const LINES_MAX: usize = 200;
const GIVE_UP_AFTER_MS: i64 = DAY_MS;
const PAUSE_MAX_MS: i64 = 900_000;

static REQUESTS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    let about = "Requests to servers for transcripts, by outcome.";
    meter.u64_counter("centralita.transcript.requests").with_description(about).build()
});

/// Transcribes the rest of a recording. Then it ends the job, puts it back, or gives it up.
pub(crate) async fn write(tier: &Tier, job: &Job) -> Result {
    let store = &tier.store;
    while let Some(recording) = pending(store, job).await? {
        let Some(client) = SpeechClient::stored(tier, &recording.domain, SpeechUse::Transcription).await?
        else {
            return give_up(store, job, &recording, None).await;
        };
        match write_section(store, &client, &recording).await {
            Ok(None) => {}
            Ok(Some(failure))
                if may_pass(failure.cause) && store.now() - job.created_at < GIVE_UP_AFTER_MS =>
            {
                return postpone(store, job, &recording, failure).await;
            }
            Ok(failure) => return give_up(store, job, &recording, failure).await,
            Err(problem) if problem.is_transient() => return Err(problem),
            Err(problem) => {
                tracing::warn!(conversation = job.place.subject, %problem, "a recording cannot be transcribed");
                return give_up(store, job, &recording, None).await;
            }
        }
    }
    retry::never(store, job).await
}

/// The job's recording, unless it is transcribed or gone.
async fn pending(store: &Store, job: &Job) -> Result<Option<Recording>> {
    let kind = if job.task == Task::TranscribeVoicemail { Kind::Voicemail } else { Kind::Call };
    let all = recordings::list(store, &ConversationId::from(job.place.subject.clone())).await?;
    Ok(all.into_iter().find(|one| one.kind == kind && one.transcript == TranscriptState::Pending))
}

fn may_pass(cause: Cause) -> bool {
    cause.is_temporary() || matches!(cause, Cause::Late | Cause::DailyLimit)
}

async fn postpone(store: &Store, job: &Job, recording: &Recording, failure: Failure) -> Result {
    let tx = store.begin().await?;
    transcripts::interrupt(&tx, recording, TranscriptState::Pending, Some(failure)).await?;
    jobs::retry(&tx, job, &JobError::default(), retry::pause_ms(job.attempts, PAUSE_MAX_MS)).await?;
    Ok(tx.commit().await?)
}

async fn give_up(store: &Store, job: &Job, recording: &Recording, failure: Option<Failure>) -> Result {
    let tx = store.begin().await?;
    transcripts::interrupt(&tx, recording, TranscriptState::Failed, failure).await?;
    jobs::finish(&tx, job).await?;
    Ok(tx.commit().await?)
}

/// Transcribes and stores the next section, or returns why the speech server could not.
async fn write_section(
    store: &Store,
    client: &SpeechClient<'_>,
    recording: &Recording,
) -> Result<Option<Failure>> {
    // Only answered requests count, so that an outage of the server does not use the limit up.
    if !spend(store, recording, 0).await? {
        return Ok(Some(Cause::DailyLimit.into()));
    }
    let language = settings::get(store, &recording.domain).await?.language;
    let channels = read_section(store, recording).await?;
    let mut lines = Vec::new();
    let mut answered_samples = 0;
    let mut failure = None;
    for turn in turns::find(&channels) {
        let file = wav::write(&channels[turn.channel][turn.samples.clone()]);
        let outcome = client.transcribe(&file, &language).await;
        REQUESTS.add(1, &[KeyValue::new("outcome", if outcome.is_ok() { "ok" } else { "failed" })]);
        match outcome {
            Ok(transcript) => lines.extend(lines_of(transcript, &turn, recording.transcribed_samples)),
            Err(error) => {
                failure = Some(error);
                break;
            }
        }
        answered_samples += turn.samples.len();
    }
    spend(store, recording, answered_samples).await?;
    if failure.is_none() {
        lines.sort_by_key(|line: &Line| line.start_ms);
        let until = recording.transcribed_samples + channels[0].len() as i64;
        transcripts::add_lines(store, recording, lines, until).await?;
    }
    Ok(failure)
}

/// Counts begun minutes. False if the daily limit was already reached.
async fn spend(store: &Store, Recording { domain, .. }: &Recording, samples: usize) -> Result<bool> {
    let amount = samples.div_ceil(SAMPLES_PER_MINUTE as usize) as i64;
    let kind = daily_limits::Kind::TranscriptionMinutes;
    Ok(daily_limits::spend_now(store, Spending { subject: domain, domain, kind, customers: &[], amount })
        .await?)
}

/// The samples of each channel in the next section.
async fn read_section(store: &Store, recording: &Recording) -> Result<Vec<Vec<i16>>> {
    let start = recording.transcribed_samples;
    let end = start + SECTION_SAMPLES;
    let count = recording.kind.channels();
    let mut channels: Vec<Vec<i16>> = vec![Vec::new(); count];
    let mut reader = AudioReader::open(store, recording, start..end).await?;
    while let Some(samples) = reader.next().await? {
        for (index, channel) in channels.iter_mut().enumerate() {
            channel.extend(samples.iter().skip(index).step_by(count));
        }
    }
    if end < recording.samples {
        let length = turns::section_end(&turns::find(&channels), SECTION_SAMPLES as usize);
        channels.iter_mut().for_each(|channel| channel.truncate(length));
    }
    Ok(channels)
}

fn lines_of(Transcript { text, mut segments }: Transcript, turn: &Turn, section_start: i64) -> Vec<Line> {
    if segments.is_empty() {
        segments.push(Segment { text, ..Segment::default() });
    }
    let author = if turn.channel == 0 { Author::Customer } else { Author::Agent };
    let turn_start_ms = to_ms(section_start + turn.samples.start as i64);
    let length_ms = to_ms(turn.samples.len() as i64);
    let line = |segment: Segment| {
        let offset_ms = ((segment.start * 1_000.0) as i64).max(0);
        // A model pads the audio with silence, and may write words for that.
        let text = turns::spoken_words(&segment.text).filter(|_| offset_ms < length_ms)?;
        Some(Line { start_ms: turn_start_ms + offset_ms, author, text })
    };
    segments.into_iter().filter_map(line).take(LINES_MAX).collect()
}
