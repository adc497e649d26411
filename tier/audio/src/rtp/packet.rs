//! The format of an RTP packet (RFC 3550, section 5.1).

use std::ops::RangeInclusive;

const VERSION_MASK: u8 = 0xC0;
const VERSION: u8 = 0x80;
const HAS_PADDING: u8 = 0x20;
const HAS_EXTENSION: u8 = 0x10;
const CONTRIBUTORS_MASK: u8 = 0x0F;
const MARKER: u8 = 0x80;
/// The second byte of RTCP, which may share the port (RFC 5761, section 4).
const RTCP_TYPES: RangeInclusive<u8> = 192..=223;

/// A packet without its extensions and padding. It is not `Debug`, because its payload may be a secret key press.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Packet<'a> {
    /// Set at the start of a stream, and of a key press.
    pub marker: bool,
    /// Names the codec, or keypad events.
    pub payload_type: u8,
    /// Rises by one with each packet.
    pub sequence: u16,
    /// The time of the first sample, at the codec's clock rate.
    pub timestamp: u32,
    /// Identifies the stream.
    pub ssrc: u32,
    /// The audio or the event.
    pub payload: &'a [u8],
}

impl<'a> Packet<'a> {
    /// `None` for anything that is not valid RTP.
    #[must_use]
    pub fn parse(datagram: &'a [u8]) -> Option<Self> {
        let (&[flags, kind], rest) = datagram.split_first_chunk()?;
        if flags & VERSION_MASK != VERSION || RTCP_TYPES.contains(&kind) {
            return None;
        }
        let (sequence, rest) = rest.split_first_chunk()?;
        let (timestamp, rest) = rest.split_first_chunk()?;
        let (ssrc, rest) = rest.split_first_chunk()?;
        let mut payload = rest.get(4 * usize::from(flags & CONTRIBUTORS_MASK)..)?;
        if flags & HAS_EXTENSION != 0 {
            let (&[_, _, high, low], extension) = payload.split_first_chunk()?;
            payload = extension.get(4 * usize::from(u16::from_be_bytes([high, low]))..)?;
        }
        if flags & HAS_PADDING != 0 {
            let padding = usize::from(*payload.last()?);
            payload = &payload[..payload.len().checked_sub(padding)?];
        }
        Some(Self {
            marker: kind & MARKER != 0,
            payload_type: kind & !MARKER,
            sequence: u16::from_be_bytes(*sequence),
            timestamp: u32::from_be_bytes(*timestamp),
            ssrc: u32::from_be_bytes(*ssrc),
            payload,
        })
    }

    /// Replaces the contents of `datagram`.
    pub fn write(&self, datagram: &mut Vec<u8>) {
        let marker = if self.marker { MARKER } else { 0 };
        datagram.clear();
        datagram.extend([VERSION, marker | self.payload_type]);
        datagram.extend(self.sequence.to_be_bytes());
        datagram.extend(self.timestamp.to_be_bytes());
        datagram.extend(self.ssrc.to_be_bytes());
        datagram.extend_from_slice(self.payload);
    }
}
