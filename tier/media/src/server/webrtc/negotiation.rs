//! Answers a browser's offer.

use audio::Format;
use std::net::SocketAddr;
use std::time::{Duration, Instant};
use str0m::change::SdpOffer;
use str0m::format::{Codec, FormatParams};
use str0m::media::{Frequency, Mid};
use str0m::net::TcpType;
use str0m::{Candidate, Rtc};

const OFFER_BYTES_MAX: usize = 16 << 10;
/// The desk's quality indicator is made from these reports.
const REPORT_EVERY: Duration = Duration::from_secs(2);
/// So often we take the loss and the round trip from the browser's reports.
const STATISTICS_EVERY: Duration = Duration::from_secs(2);

pub(super) struct Session {
    pub rtc: Rtc,
    pub answer: String,
    pub mid: Mid,
    pub format: Format,
}

/// Returns `None` unless the offer is for one audio stream, with a codec that we have.
pub(super) fn answer(offer: &str, addresses: impl Iterator<Item = SocketAddr>) -> Option<Session> {
    let streams = offer.lines().filter(|line| line.starts_with("m=")).count();
    if offer.len() > OFFER_BYTES_MAX || streams != 1 {
        return None;
    }
    let mid = Mid::from(offer.lines().find_map(|line| line.strip_prefix("a=mid:"))?);
    let format = choose_format(offer)?;
    let mut rtc = connection_for(format);
    for address in addresses {
        let udp = Candidate::builder().udp().host(address).build();
        let tcp = Candidate::builder().tcp().host(address).tcptype(TcpType::Passive).build();
        for candidate in [udp, tcp].into_iter().flatten() {
            rtc.add_local_candidate(candidate);
        }
    }
    // Without its candidates, the only addresses that we ever send to are those that the browser has sent from.
    let lines = offer.lines().filter(|line| !line.starts_with("a=candidate:"));
    let offer: String = lines.flat_map(|line| [line, "\r\n"]).collect();
    let answer = rtc.sdp_api().accept_offer(SdpOffer::from_sdp_string(&offer).ok()?).ok()?;
    Some(Session { rtc, answer: answer.to_sdp_string(), mid, format })
}

/// The first codec in the offer's order that we have.
fn choose_format(offer: &str) -> Option<Format> {
    let number_of = |encoding: &str| {
        let mut mappings = offer.lines().filter_map(|line| line.strip_prefix("a=rtpmap:")?.split_once(' '));
        let (number, _) = mappings.find(|(_, name)| name.eq_ignore_ascii_case(encoding))?;
        number.parse::<u8>().ok().filter(|number| (35..128).contains(number))
    };
    let opus = number_of("opus/48000/2");
    let stream = offer.lines().find_map(|line| line.strip_prefix("m=audio "))?;
    stream.split(' ').skip(2).flat_map(str::parse).find_map(|payload_type| {
        let codec = match payload_type {
            0 => audio::Codec::Pcmu,
            8 => audio::Codec::Pcma,
            _ if opus == Some(payload_type) => audio::Codec::Opus,
            _ => return None,
        };
        let key_payload_type = number_of(&format!("telephone-event/{}", codec.clock_rate()));
        Some(Format { codec, payload_type, key_payload_type })
    })
}

/// The answer has one codec only, so the browser cannot send another.
fn connection_for(format: Format) -> Rtc {
    let config = Rtc::builder()
        .set_ice_lite(true)
        .set_rtp_mode(true)
        .set_rtcp_report_interval_audio(REPORT_EVERY)
        .set_stats_interval(Some(STATISTICS_EVERY))
        .clear_codecs();
    let (mut config, clock_rate) = match format.codec {
        audio::Codec::Pcmu => (config.enable_pcmu(true, false), Frequency::EIGHT_KHZ),
        audio::Codec::Pcma => (config.enable_pcma(true, false), Frequency::EIGHT_KHZ),
        audio::Codec::Opus => (config.enable_opus(true, false), Frequency::FORTY_EIGHT_KHZ),
    };
    if let Some(number) = format.key_payload_type {
        config.codec_config().add_config(
            number.into(),
            None,
            Codec::Tele,
            clock_rate,
            None,
            FormatParams::default(),
        );
    }
    config.build(Instant::now())
}
