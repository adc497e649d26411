//! One direction of SRTP, with a key that was exchanged in SDP (RFC 4568).

use audio::SrtpKey;
use bytes::BytesMut;
use rtc_srtp::context::Context;
use rtc_srtp::option::srtp_replay_protection;
use rtc_srtp::protection_profile::ProtectionProfile;
use std::collections::BTreeSet;

const REPLAY_WINDOW: usize = 128;
/// The library keeps a state for each SSRC, and never forgets one.
const SOURCES_MAX: usize = 256;

pub(super) struct Cipher {
    pub key: SrtpKey,
    context: Context,
    sources: BTreeSet<[u8; 4]>,
    buffer: BytesMut,
}

impl Cipher {
    pub(super) fn new(key: SrtpKey) -> Self {
        let provider = rtc_srtp::crypto::default_provider().expect("a provider is compiled in");
        let (master, salt) = key.0.split_at(16);
        let profile = ProtectionProfile::Aes128CmHmacSha1_80;
        let replays = Some(srtp_replay_protection(REPLAY_WINDOW));
        let context = Context::new(master, salt, profile, replays, None, provider.crypto())
            .expect("the key has the profile's length");
        Self { key, context, sources: BTreeSet::new(), buffer: BytesMut::new() }
    }

    pub(super) fn encrypt(&mut self, packet: &[u8]) -> Option<&[u8]> {
        self.buffer.clear();
        self.buffer.extend_from_slice(packet);
        self.context.encrypt_rtp_in_place(&mut self.buffer).ok()?;
        Some(&self.buffer)
    }

    /// Returns `None` for a packet that is forged or replayed.
    pub(super) fn decrypt(&mut self, packet: &[u8]) -> Option<&[u8]> {
        let source: [u8; 4] = packet.get(8..12)?.try_into().ok()?;
        if self.sources.len() >= SOURCES_MAX && !self.sources.contains(&source) {
            return None;
        }
        self.buffer.clear();
        self.buffer.extend_from_slice(packet);
        self.context.decrypt_rtp_in_place(&mut self.buffer).ok()?;
        self.sources.insert(source);
        Some(&self.buffer)
    }
}
