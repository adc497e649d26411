//! Describes a media server's audio in SDP, and chooses the codec and the encryption from a party's SDP.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};

use audio::{Codec, Format, LocalEndpoint, RemoteEndpoint};
use serde::{Deserialize, Serialize};

use super::crypto::Crypto;
use super::sdp::{Audio, Description, address_of};
use crate::Mismatch;
use crate::sip::account::{AudioRules, Srtp};

const PAYLOAD_TYPE_MAX: u8 = 127;
const OFFERED_TAG: u32 = 1;
const G711: [(u8, Payload); 2] = [(8, Payload::Voice(Codec::Pcma)), (0, Payload::Voice(Codec::Pcmu))];
const OFFERED: [(u8, Payload); 5] = [
    G711[0],
    G711[1],
    (111, Payload::Voice(Codec::Opus)),
    (101, Payload::Keys { rate: 8_000 }),
    (110, Payload::Keys { rate: 48_000 }),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Payload {
    Voice(Codec),
    Keys { rate: u32 },
}

/// The result of an offer and its answer. It is saved with its party.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Agreement {
    pub remote: RemoteEndpoint,
    protocol: String,
    crypto_tag: Option<u32>,
    key_rate: Option<u32>,
}

/// Our first offer.
pub fn offer(local: &LocalEndpoint, srtp: Srtp) -> Audio {
    let protocol = if srtp == Srtp::Required { "RTP/SAVP" } else { "RTP/AVP" };
    describe(local, protocol, &OFFERED, (srtp != Srtp::Off).then_some(OFFERED_TAG))
}

impl Agreement {
    /// G.711 is preferred, because the media server mixes at its rate and Opus costs more processor time.
    pub fn with_offer(offer: &Description, rules: &AudioRules) -> Result<Self, Mismatch> {
        let mut payloads = payloads_of(&offer.audio);
        payloads.sort_by_key(|(_, payload)| *payload == Payload::Voice(Codec::Opus));
        Self::choose(offer, &payloads, rules)
    }

    /// A party sends the first codec of its answer.
    pub fn with_answer(answer: &Description, rules: &AudioRules) -> Result<Self, Mismatch> {
        Self::choose(answer, &payloads_of(&answer.audio), rules)
    }

    fn choose(
        theirs: &Description,
        payloads: &[(u8, Payload)],
        rules: &AudioRules,
    ) -> Result<Self, Mismatch> {
        let voice = payloads.iter().find_map(|&(number, payload)| match payload {
            Payload::Voice(codec) => Some((number, codec)),
            Payload::Keys { .. } => None,
        });
        let (payload_type, codec) = voice.ok_or(Mismatch::Codec)?;
        let keys = payloads.iter().filter_map(|&(number, payload)| match payload {
            Payload::Keys { rate } => Some((number, rate)),
            Payload::Voice(_) => None,
        });
        // Keys should have the codec's rate, but many phones offer them at 8 kHz beside Opus.
        let (key_payload_type, key_rate) = keys.min_by_key(|(_, rate)| *rate != codec.clock_rate()).unzip();
        let crypto = crypto_of(&theirs.audio, rules.srtp)?;
        let named = address_in(&theirs.audio)?;
        let address = destination_of(named, rules)?;
        let remote = RemoteEndpoint {
            address,
            format: Format { codec, payload_type, key_payload_type },
            key: crypto.map(|crypto| crypto.key),
            // Naming an unspecified address is the hold of RFC 2543.
            receives: theirs.direction.receives && !named.ip().is_unspecified(),
        };
        let protocol = theirs.audio.protocol.clone();
        Ok(Self { remote, protocol, crypto_tag: crypto.map(|crypto| crypto.tag), key_rate })
    }

    /// Our side of it, as an answer or as an offer that changes at most our endpoint.
    pub fn audio(&self, local: &LocalEndpoint) -> Audio {
        describe(local, &self.protocol, &self.payloads(), self.crypto_tag)
    }

    /// An offer for a party that asks for one. It may be transferring the call to a phone with other codecs.
    pub fn audio_with_g711(&self, local: &LocalEndpoint) -> Audio {
        let agreed = self.payloads();
        let others = G711.into_iter().filter(|(number, _)| agreed.iter().all(|(taken, _)| taken != number));
        let payloads: Vec<_> = agreed.iter().copied().chain(others).collect();
        describe(local, &self.protocol, &payloads, self.crypto_tag)
    }

    /// Whether an answer numbers its payloads unlike our first offer, so that the two directions differ.
    pub fn is_renumbered(&self) -> bool {
        self.payloads().iter().any(|payload| !OFFERED.contains(payload))
    }

    fn payloads(&self) -> Vec<(u8, Payload)> {
        let Format { codec, payload_type, key_payload_type } = self.remote.format;
        let keys = key_payload_type.zip(self.key_rate.map(|rate| Payload::Keys { rate }));
        [(payload_type, Payload::Voice(codec))].into_iter().chain(keys).collect()
    }
}

/// The payloads that we know, in the party's order.
fn payloads_of(audio: &Audio) -> Vec<(u8, Payload)> {
    let numbers = audio.formats.iter().filter_map(|format| format.parse().ok());
    let valid = numbers.filter(|number| *number <= PAYLOAD_TYPE_MAX).take(PAYLOAD_TYPE_MAX.into());
    valid.filter_map(|number| Some((number, payload_of(audio, number)?))).collect()
}

fn payload_of(audio: &Audio, number: u8) -> Option<Payload> {
    let prefix = format!("rtpmap:{number} ");
    let Some(encoding) = audio.attributes.iter().find_map(|attribute| attribute.strip_prefix(&prefix)) else {
        return G711.into_iter().find_map(|(fixed, payload)| (fixed == number).then_some(payload));
    };
    match encoding.trim().to_ascii_lowercase().trim_end_matches("/1") {
        "pcma/8000" => Some(Payload::Voice(Codec::Pcma)),
        "pcmu/8000" => Some(Payload::Voice(Codec::Pcmu)),
        "opus/48000" | "opus/48000/2" => Some(Payload::Voice(Codec::Opus)),
        other => Some(Payload::Keys { rate: other.strip_prefix("telephone-event/")?.parse().ok()? }),
    }
}

fn crypto_of(audio: &Audio, srtp: Srtp) -> Result<Option<Crypto>, Mismatch> {
    let is_demanded = match audio.protocol.as_str() {
        "RTP/AVP" | "RTP/AVPF" => false,
        "RTP/SAVP" | "RTP/SAVPF" => true,
        _ => return Err(Mismatch::Codec),
    };
    let crypto = audio.attributes.iter().find_map(|attribute| Crypto::parse(attribute));
    match srtp {
        Srtp::Off if is_demanded => Err(Mismatch::Encrypted),
        Srtp::Off => Ok(None),
        Srtp::Optional if !is_demanded => Ok(crypto),
        Srtp::Optional | Srtp::Required => crypto.map(Some).ok_or(Mismatch::NoKey),
    }
}

fn address_in(audio: &Audio) -> Result<SocketAddr, Mismatch> {
    let written = audio.address.split_whitespace().nth(2).unwrap_or_default();
    let ip = written.parse::<IpAddr>().map_err(|_| Mismatch::NoAddress)?.to_canonical();
    if ip.is_multicast() || audio.port == 0 {
        return Err(Mismatch::NoAddress);
    }
    Ok(SocketAddr::new(ip, audio.port))
}

/// An unspecified address makes the media server wait for the party's first packet, and send nothing before.
fn destination_of(named: SocketAddr, rules: &AudioRules) -> Result<SocketAddr, Mismatch> {
    if named.ip().is_unspecified() || (rules.may_reach)(named.ip()) {
        Ok(named)
    } else if rules.latches {
        Ok((Ipv4Addr::UNSPECIFIED, named.port()).into())
    } else {
        Err(Mismatch::PrivateAddress(named.ip()))
    }
}

fn describe(local: &LocalEndpoint, protocol: &str, payloads: &[(u8, Payload)], tag: Option<u32>) -> Audio {
    let mut attributes = Vec::new();
    for (number, payload) in payloads {
        let (encoding, parameters) = match payload {
            Payload::Voice(Codec::Pcma) => ("PCMA/8000".to_owned(), None),
            Payload::Voice(Codec::Pcmu) => ("PCMU/8000".to_owned(), None),
            Payload::Voice(Codec::Opus) => ("opus/48000/2".to_owned(), Some("maxplaybackrate=8000")),
            Payload::Keys { rate } => (format!("telephone-event/{rate}"), Some("0-15")),
        };
        attributes.push(format!("rtpmap:{number} {encoding}"));
        attributes.extend(parameters.map(|parameters| format!("fmtp:{number} {parameters}")));
    }
    attributes.push("ptime:20".to_owned());
    attributes.extend(tag.map(|tag| Crypto { tag, key: local.key }.attribute()));
    Audio {
        address: address_of(local.address.ip()),
        port: local.address.port(),
        protocol: protocol.to_owned(),
        formats: payloads.iter().map(|(number, _)| number.to_string()).collect(),
        attributes,
    }
}
