//! SRTP with keys that were exchanged in SDP (RFC 4568).

use audio::SrtpKey;
use audio::rtp::Packet;
use bytes::BytesMut;
use rtc_srtp::context::Context;
use rtc_srtp::option::srtp_replay_protection;
use rtc_srtp::protection_profile::ProtectionProfile;
use std::collections::BTreeMap;

const REPLAY_WINDOW: usize = 128;
/// A stream is never forgotten, because its packets could then be replayed.
const STREAMS_MAX: usize = 256;
/// Sequence numbers wrap every 22 minutes, so this is enough for a day.
const ROLLOVERS_MAX: u32 = 66;
/// Forged packets must stay cheap, so only one in so many gets a search for its rollover counter.
const SEARCH_EVERY: u64 = 25;

pub(super) struct Encryption {
    context: Context,
    buffer: BytesMut,
}

impl Encryption {
    pub(super) fn new(key: SrtpKey) -> Self {
        Self { context: context(key), buffer: BytesMut::new() }
    }

    pub(super) fn encrypt(&mut self, packet: &[u8]) -> Option<&[u8]> {
        self.context.encrypt_rtp_in_place(refill(&mut self.buffer, packet)).ok()?;
        Some(&self.buffer)
    }

    pub(super) fn encrypt_report(&mut self, report: &[u8]) -> Option<&[u8]> {
        self.context.encrypt_rtcp_in_place(refill(&mut self.buffer, report)).ok()?;
        Some(&self.buffer)
    }
}

pub(super) struct Decryption {
    pub key: SrtpKey,
    /// By SSRC.
    streams: BTreeMap<u32, Context>,
    unknown_packets: u64,
    buffer: BytesMut,
}

impl Decryption {
    pub(super) fn new(key: SrtpKey) -> Self {
        Self { key, streams: BTreeMap::new(), unknown_packets: 0, buffer: BytesMut::new() }
    }

    /// Returns `None` for a packet that is forged or replayed.
    pub(super) fn decrypt(&mut self, packet: &[u8]) -> Option<&[u8]> {
        let ssrc = u32::from_be_bytes(*packet.get(8..)?.first_chunk()?);
        match self.streams.get_mut(&ssrc) {
            Some(context) => context.decrypt_rtp_in_place(refill(&mut self.buffer, packet)).ok()?,
            None => self.join_stream(ssrc, packet)?,
        }
        Some(&self.buffer)
    }

    /// Reports are rare, and a replayed one does no harm, so nothing is remembered of them.
    pub(super) fn decrypt_report(&self, report: &[u8]) -> Option<BytesMut> {
        context(self.key).decrypt_rtcp(report).ok()
    }

    /// A phone continues its stream when the call moves to another server. No packet says how often its sequence has
    /// wrapped, so each count is tried until the packet proves authentic.
    fn join_stream(&mut self, ssrc: u32, packet: &[u8]) -> Option<()> {
        if self.streams.len() >= STREAMS_MAX {
            return None;
        }
        let sequence = u16::from_be_bytes(*packet.get(2..)?.first_chunk()?);
        let mut rollovers_left =
            if self.unknown_packets.is_multiple_of(SEARCH_EVERY) { ROLLOVERS_MAX } else { 0 };
        self.unknown_packets += 1;
        let mut context = context(self.key);
        while context.decrypt_rtp_in_place(refill(&mut self.buffer, packet)).is_err() {
            rollovers_left = rollovers_left.checked_sub(1)?;
            roll_over(&mut context, ssrc, sequence)?;
        }
        self.streams.insert(ssrc, context);
        Some(())
    }
}

/// The library cannot set the counter. It advances when empty packets, which are never sent, go once around the cycle.
fn roll_over(context: &mut Context, ssrc: u32, from: u16) -> Option<()> {
    let mut datagram = Vec::new();
    for step in [0, 0x5555, 0xAAAA, 0] {
        let sequence = from.wrapping_add(step);
        Packet { marker: false, payload_type: 0, sequence, timestamp: 0, ssrc, payload: &[] }
            .write(&mut datagram);
        context.encrypt_rtp(&datagram).ok()?;
    }
    Some(())
}

fn context(SrtpKey(key): SrtpKey) -> Context {
    let provider = rtc_srtp::crypto::default_provider().expect("a provider is compiled in");
    let (master, salt) = key.split_at(16);
    let replays = Some(srtp_replay_protection(REPLAY_WINDOW));
    Context::new(master, salt, ProtectionProfile::Aes128CmHmacSha1_80, replays, None, provider.crypto())
        .expect("the key has the profile's length")
}

fn refill<'a>(buffer: &'a mut BytesMut, packet: &[u8]) -> &'a mut BytesMut {
    buffer.clear();
    buffer.extend_from_slice(packet);
    buffer
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stream_can_be_joined_at_any_time_and_replays_are_dropped() {
        let key = SrtpKey([7; 30]);
        let mut phone = Encryption::new(key);
        let mut servers = Vec::new();
        let mut plain = Vec::new();
        for index in (0..300_000_u32).step_by(8_191) {
            let sequence = index as u16;
            Packet { marker: false, payload_type: 0, sequence, timestamp: index, ssrc: 5, payload: b"audio" }
                .write(&mut plain);
            let encrypted = phone.encrypt(&plain).unwrap();
            servers.push(Decryption::new(key));
            for server in &mut servers {
                assert_eq!(server.decrypt(encrypted), Some(&plain[..]), "packet {index}");
                assert_eq!(server.decrypt(encrypted), None, "the replay of packet {index}");
            }
        }
    }
}
