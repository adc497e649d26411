//! Speech for the phones, encoded in advance. Codecs and the detector of tones have more work with it than with numbers.

use crate::Result;
use audio::codec::Encoder;
use audio::{Codec, FRAME_SAMPLES, Format, SrtpKey};
use rtc_srtp::context::Context;
use rtc_srtp::protection_profile::ProtectionProfile;
use std::sync::Arc;

const KEY: SrtpKey = SrtpKey([7; 30]);

#[derive(Clone)]
pub struct Speech {
    pub format: Format,
    /// With it, the call uses SRTP.
    pub key: Option<SrtpKey>,
    payloads: Arc<[Vec<u8>]>,
}

impl Speech {
    pub fn new(samples: &[i16], codec: Codec, is_encrypted: bool) -> Self {
        let mut encoder = Encoder::new(codec);
        let (frames, _) = samples.as_chunks::<FRAME_SAMPLES>();
        let payload_type = if codec == Codec::Opus { 111 } else { 0 };
        Self {
            format: Format { codec, payload_type, key_payload_type: Some(101) },
            key: is_encrypted.then_some(KEY),
            payloads: frames.iter().map(|frame| encoder.encode(frame)).collect(),
        }
    }

    /// The speech repeats.
    pub fn payload(&self, number: u32) -> &[u8] {
        &self.payloads[number as usize % self.payloads.len()]
    }
}

pub fn cipher(SrtpKey(key): SrtpKey) -> Result<Context> {
    let provider = rtc_srtp::crypto::default_provider()?;
    let (master, salt) = key.split_at(16);
    Ok(Context::new(master, salt, ProtectionProfile::Aes128CmHmacSha1_80, None, None, provider.crypto())?)
}
