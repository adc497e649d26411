//! Speech synthesis and transcription, in the formats of OpenAI's `/v1/audio`.

use super::server::{BODY_MAX, Server, read};
use crate::Failure;
use hyper::body::Bytes;
use outside::http::Multipart;
use serde::{Deserialize, Serialize};

/// Five minutes at 24 kHz, which is OpenAI's rate.
const AUDIO_BYTES_MAX: usize = 16 << 20;
/// Some servers list every word and token.
const TRANSCRIPT_BYTES_MAX: usize = 16 * BODY_MAX;

#[derive(Serialize)]
struct SpeechRequest<'a> {
    model: &'a str,
    voice: &'a str,
    input: &'a str,
    response_format: &'a str,
}

/// The words in a piece of audio.
#[derive(Debug, Clone, Default, PartialEq, Deserialize)]
pub struct Transcript {
    /// All of them.
    pub text: String,
    /// The same with their times. Some models give none.
    #[serde(default)]
    pub segments: Vec<Segment>,
}

/// A sentence or so of a transcript.
#[derive(Debug, Clone, Default, PartialEq, Deserialize)]
#[serde(default)]
pub struct Segment {
    /// Its start, in seconds from that of the audio.
    pub start: f64,
    /// Its end, in the same way.
    pub end: f64,
    /// Its words.
    pub text: String,
}

/// Asks for a text as a WAV file.
pub async fn synthesise(server: Server<'_>, voice: &str, text: &str) -> Result<Bytes, Failure> {
    let body = SpeechRequest { model: &server.settings.model, voice, input: text, response_format: "wav" };
    let request = server.post("/audio/speech", &body)?;
    Ok(server.send_twice(request, AUDIO_BYTES_MAX).await?.body)
}

/// Asks for the words in a WAV file. Without a `language`, the server detects it.
pub async fn transcribe(server: Server<'_>, wav: &[u8], language: &str) -> Result<Transcript, Failure> {
    let mut form = Multipart::default();
    form.text("model", &server.settings.model);
    form.text("response_format", "verbose_json");
    // The format has no regions.
    if let Some(language) = language.split('-').next().filter(|code| !code.is_empty()) {
        form.text("language", language);
    }
    form.file("file", "audio.wav", "audio/wav", wav);
    let content_type = form.content_type();
    let request = server.post_as("/audio/transcriptions", &content_type, form.finish())?;
    read(&server.send(request, TRANSCRIPT_BYTES_MAX).await?.body)
}
