//! RTCP (RFC 3550, section 6). Both ends report what they have received, and the reports also measure the round trip.

use crate::server::round_trips::RoundTrips;
use audio::rtp::{Packet, Reception};
use rtc_rtcp::packet::marshal;
use rtc_rtcp::receiver_report::ReceiverReport;
use rtc_rtcp::reception_report::ReceptionReport;
use rtc_rtcp::sender_report::SenderReport;
use rtc_rtcp::source_description::{
    SdesType, SourceDescription, SourceDescriptionChunk, SourceDescriptionItem,
};
use rtc_shared::marshal::Unmarshal;
use std::time::Duration;

/// NTP counts from 1900.
const SECONDS_BEFORE_1970: u64 = 2_208_988_800;
/// The count of lost packets has 24 bits. A larger value is negative, because of duplicates.
const LOST_MAX: u32 = 0x7F_FFFF;
/// A longer round trip comes from a peer's wrong arithmetic, or from a step of our clock.
const ROUND_TRIP_MAX: Duration = Duration::from_secs(10);

#[derive(Default)]
pub(super) struct Reports {
    /// Our stream, as far as it was sent.
    ssrc: u32,
    timestamp: u32,
    pub(super) sent: u64,
    sent_bytes: u32,
    /// The peer's stream at our last report.
    reported: Option<Reception>,
    /// The time that the peer's last sender report names, and its arrival.
    peers_report: Option<(u32, Duration)>,
    /// The packets of ours that the peer has missed.
    pub(super) sent_lost: Option<u64>,
    pub(super) round_trips: RoundTrips,
}

impl Reports {
    pub(super) fn note_sent(&mut self, packet: &Packet<'_>) {
        self.ssrc = packet.ssrc;
        self.timestamp = packet.timestamp;
        self.sent += 1;
        self.sent_bytes = self.sent_bytes.wrapping_add(packet.payload.len() as u32);
    }

    /// Reads the report that a datagram starts with. Returns false if it has none.
    pub(super) fn read(&mut self, datagram: &[u8], arrival: Duration) -> bool {
        let blocks = if let Ok(report) = SenderReport::unmarshal(&mut &*datagram) {
            self.peers_report = Some((middle_bits(report.ntp_time), arrival));
            report.reports
        } else if let Ok(report) = ReceiverReport::unmarshal(&mut &*datagram) {
            report.reports
        } else {
            return false;
        };
        let Some(block) = blocks.iter().find(|block| block.ssrc == self.ssrc) else { return true };
        let lost = if block.total_lost > LOST_MAX { 0 } else { block.total_lost };
        self.sent_lost = Some(u64::from(lost).min(self.sent));
        let elapsed = middle_bits(ntp_time(arrival)).wrapping_sub(block.last_sender_report);
        // Rounding can make a very short round trip negative.
        let round_trip = elapsed.wrapping_sub(block.delay).cast_signed().max(0).cast_unsigned();
        let round_trip = Duration::from_secs(round_trip.into()) / (1 << 16);
        if block.last_sender_report != 0 && round_trip <= ROUND_TRIP_MAX {
            self.round_trips.add(round_trip);
        }
        true
    }

    /// Our next report. `None` before we have sent audio.
    pub(super) fn write(
        &mut self,
        reception: Option<Reception>,
        clock_rate: u32,
        now: Duration,
    ) -> Option<Vec<u8>> {
        if self.sent == 0 {
            return None;
        }
        let report = SenderReport {
            ssrc: self.ssrc,
            ntp_time: ntp_time(now),
            rtp_time: self.timestamp,
            packet_count: self.sent as u32,
            octet_count: self.sent_bytes,
            reports: reception.map(|reception| self.block(reception, clock_rate, now)).into_iter().collect(),
            ..SenderReport::default()
        };
        let name = SourceDescriptionItem {
            sdes_type: SdesType::SdesCname,
            text: format!("{:08x}", self.ssrc).into(),
        };
        let chunks = vec![SourceDescriptionChunk { source: self.ssrc, items: vec![name] }];
        Some(marshal(&[Box::new(report), Box::new(SourceDescription { chunks })]).ok()?.into())
    }

    fn block(&mut self, reception: Reception, clock_rate: u32, now: Duration) -> ReceptionReport {
        let previous = self.reported.replace(reception).filter(|previous| previous.ssrc == reception.ssrc);
        let lost = reception.lost.saturating_sub(previous.map_or(0, |previous| previous.lost));
        let received = reception.received.saturating_sub(previous.map_or(0, |previous| previous.received));
        let (last_sender_report, waited) = self
            .peers_report
            .map_or((0, Duration::ZERO), |(time, arrival)| (time, now.saturating_sub(arrival)));
        ReceptionReport {
            ssrc: reception.ssrc,
            fraction_lost: (256 * lost / (lost + received).max(1)).min(255) as u8,
            total_lost: reception.lost.min(LOST_MAX.into()) as u32,
            last_sequence_number: reception.highest_sequence,
            jitter: (reception.jitter * clock_rate).as_secs() as u32,
            last_sender_report,
            delay: (waited * (1 << 16)).as_secs() as u32,
        }
    }
}

/// RTCP may share the port of RTP, and its second byte then tells it apart (RFC 5761, section 4).
pub(super) fn is_report(datagram: &[u8]) -> bool {
    matches!(datagram, [_, 192..=223, ..])
}

/// Seconds in the upper half, and their fraction in the lower.
fn ntp_time(since_1970: Duration) -> u64 {
    let fraction = (u64::from(since_1970.subsec_nanos()) << 32) / 1_000_000_000;
    ((since_1970.as_secs() + SECONDS_BEFORE_1970) << 32) | fraction
}

fn middle_bits(ntp_time: u64) -> u32 {
    (ntp_time >> 16) as u32
}
