//! Converts between samples at 8 kHz and the payloads of packets.

use crate::{Codec, FRAME_SAMPLES, Frame, SAMPLE_RATE, SILENCE, g711, samples_in};
use audio_codec::pcma::{PcmaDecoder, PcmaEncoder};
use audio_codec::{BoxedResampler, Decoder as _, Encoder as _};
use opus_rs::{Application, OpusDecoder, OpusEncoder};

/// Enough for narrowband speech with a rough copy of the previous frame.
const OPUS_BITS_PER_SECOND: i32 = 24_000;
const OPUS_EXPECTED_LOSS_PERCENT: i32 = 10;
/// The scale ends at 10.
const OPUS_COMPLEXITY: i32 = 1;
/// A stored packet has its length in one byte.
const OPUS_PAYLOAD_MAX: usize = 255;
const OPUS_PACKET_SAMPLES_MAX: usize = samples_in(120);
/// A longer gap is silent.
const CONCEALED_FRAMES_MAX: u8 = 4;

/// Encodes the frames of one stream.
pub struct Encoder(EncoderState);

enum EncoderState {
    Pcmu,
    Pcma,
    Opus(Box<OpusEncoder>),
}

impl Encoder {
    /// An encoder at the start of its stream.
    #[must_use]
    pub fn new(codec: Codec) -> Self {
        Self(match codec {
            Codec::Pcmu => EncoderState::Pcmu,
            Codec::Pcma => EncoderState::Pcma,
            Codec::Opus => EncoderState::Opus(opus_encoder(OPUS_BITS_PER_SECOND, OPUS_EXPECTED_LOSS_PERCENT)),
        })
    }

    /// An Opus encoder whose packets cannot get lost.
    pub(crate) fn for_storage(bits_per_second: i32) -> Self {
        Self(EncoderState::Opus(opus_encoder(bits_per_second, 0)))
    }

    /// The payload of the next frame.
    pub fn encode(&mut self, frame: &Frame) -> Vec<u8> {
        match &mut self.0 {
            EncoderState::Pcmu => g711::encode(frame),
            EncoderState::Pcma => PcmaEncoder::new().encode(frame),
            EncoderState::Opus(encoder) => {
                let mut payload = vec![0; OPUS_PAYLOAD_MAX];
                // A receiver treats an empty payload as a lost frame.
                let length = encoder.encode_i16(frame, FRAME_SAMPLES, &mut payload).unwrap_or(0);
                payload.truncate(length);
                payload
            }
        }
    }
}

fn opus_encoder(bits_per_second: i32, loss_percent: i32) -> Box<OpusEncoder> {
    let mut encoder = OpusEncoder::new(SAMPLE_RATE as i32, 1, Application::Voip).expect("Opus has 8 kHz");
    encoder.bitrate_bps = bits_per_second;
    encoder.complexity = OPUS_COMPLEXITY;
    encoder.use_inband_fec = loss_percent > 0;
    encoder.packet_loss_perc = loss_percent;
    Box::new(encoder)
}

/// Decodes the payloads of one stream, and conceals those that are lost.
pub struct Decoder {
    state: DecoderState,
    last_frame: Frame,
    concealed_frames: u8,
}

enum DecoderState {
    Pcmu,
    Pcma,
    Opus(Box<NarrowbandOpus>),
}

impl Decoder {
    /// A decoder at the start of its stream.
    #[must_use]
    pub fn new(codec: Codec) -> Self {
        let state = match codec {
            Codec::Pcmu => DecoderState::Pcmu,
            Codec::Pcma => DecoderState::Pcma,
            Codec::Opus => DecoderState::Opus(Box::new(NarrowbandOpus::new())),
        };
        Self { state, last_frame: SILENCE, concealed_frames: CONCEALED_FRAMES_MAX }
    }

    /// The samples of the next payload. An invalid one has none.
    pub fn decode(&mut self, payload: &[u8]) -> Vec<i16> {
        let samples = match &mut self.state {
            _ if payload.is_empty() => return Vec::new(),
            DecoderState::Pcmu => g711::decode(payload),
            DecoderState::Pcma => PcmaDecoder::new().decode(payload),
            DecoderState::Opus(decoder) => decoder.decode(payload),
        };
        self.last_frame = samples.last_chunk().copied().unwrap_or(SILENCE);
        self.concealed_frames = 0;
        samples
    }

    /// A frame in place of a missing one. Opus can rebuild it from the payload that directly follows it.
    pub fn conceal(&mut self, following: Option<&[u8]>) -> Frame {
        if self.concealed_frames == CONCEALED_FRAMES_MAX {
            return SILENCE;
        }
        self.concealed_frames += 1;
        let DecoderState::Opus(decoder) = &mut self.state else {
            return self.last_frame.map(|sample| sample >> self.concealed_frames);
        };
        decoder.conceal(following.unwrap_or_default())
    }
}

/// Decodes at twice our rate, where `opus-rs` gives the same speech samples as libopus. At 8 kHz it does not.
struct NarrowbandOpus {
    decoder: OpusDecoder,
    resampler: BoxedResampler,
}

impl NarrowbandOpus {
    fn new() -> Self {
        let rate = SAMPLE_RATE as usize;
        Self {
            decoder: OpusDecoder::new(2 * rate as i32, 1).expect("Opus has 16 kHz"),
            resampler: BoxedResampler::new(2 * rate, rate).expect("neither rate is zero"),
        }
    }

    fn decode(&mut self, payload: &[u8]) -> Vec<i16> {
        let mut output = [0.0; 2 * OPUS_PACKET_SAMPLES_MAX];
        let count = self.decoder.decode(payload, output.len(), &mut output).unwrap_or(0);
        self.downsample(&output[..count])
    }

    fn conceal(&mut self, following: &[u8]) -> Frame {
        let mut output = [0.0; 2 * FRAME_SAMPLES];
        let count = self.decoder.decode_fec(following, output.len(), &mut output).unwrap_or(0);
        self.downsample(&output[..count]).try_into().unwrap_or(SILENCE)
    }

    fn downsample(&mut self, output: &[f32]) -> Vec<i16> {
        let samples: Vec<_> = output.iter().copied().map(from_float).collect();
        self.resampler.resample(&samples)
    }
}

/// Converts a sample between -1 and 1. Anything beyond is clipped.
pub(crate) fn from_float(sample: f32) -> i16 {
    (sample * 32_768.0) as i16
}
