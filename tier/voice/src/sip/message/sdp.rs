//! SDP session descriptions (RFC 4566, RFC 3264), which are read from one party and rewritten for another.
//!
//! Only one audio stream is carried. Any other is refused, but keeps its position.

use std::net::IpAddr;

use serde::{Deserialize, Serialize};

const STREAMS_MAX: usize = 8;
/// The port of the discard service.
pub const DISCARD_PORT: u16 = 9;
/// The attributes for coding and sending audio. ICE and DTLS are left out: their roles do not survive a change of
/// partner.
const CARRIED: [&str; 7] = ["rtpmap", "fmtp", "ptime", "maxptime", "rtcp", "rtcp-mux", "crypto"];

/// A phone's address for audio, and its codecs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Audio {
    /// As in `c=`.
    pub(super) address: String,
    pub(super) port: u16,
    pub(super) protocol: String,
    pub(super) formats: Vec<String>,
    pub(super) attributes: Vec<String>,
}

/// Which way audio goes, as its writer sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Direction {
    pub sends: bool,
    pub receives: bool,
}

/// The streams of a dialog, which all its descriptions must list in the same order.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Layout {
    /// The `m=` lines that refuse the streams before the audio.
    before: Vec<String>,
    after: Vec<String>,
}

/// An offer or an answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Description {
    pub audio: Audio,
    pub direction: Direction,
    pub layout: Layout,
}

impl Description {
    /// Reads a body, or the first description in a multipart one. `None` without audio.
    pub fn parse(body: &[u8]) -> Option<Self> {
        Self::parse_each(body).into_iter().next()
    }

    /// The same for each of its audio streams, with all the others refused.
    pub fn parse_each(body: &[u8]) -> Vec<Self> {
        let text = String::from_utf8_lossy(body);
        let lines = text.split(['\r', '\n']).map(str::trim_end).skip_while(|line| *line != "v=0");
        let lines: Vec<&str> = lines.take_while(|line| !line.starts_with("--")).collect();
        let mut sections = lines.chunk_by(|_, next| !next.starts_with("m="));
        let session = sections.next().unwrap_or_default();
        let streams: Vec<_> = sections.collect();
        let is_audio = |line: &str| line.starts_with("m=audio ") && !line.starts_with("m=audio 0 ");
        let positions =
            (0..streams.len()).filter(|at| streams.len() <= STREAMS_MAX && is_audio(streams[*at][0]));
        positions.filter_map(|position| Self::with_stream(session, &streams, position)).collect()
    }

    fn with_stream(session: &[&str], streams: &[&[&str]], audio_stream: usize) -> Option<Self> {
        let refused =
            |streams: &[&[&str]]| streams.iter().map(|stream| refusal(stream[0])).collect::<Option<_>>();
        let layout = Layout {
            before: refused(&streams[..audio_stream])?,
            after: refused(&streams[audio_stream + 1..])?,
        };

        let stream = streams[audio_stream];
        let all = || stream.iter().chain(session);
        let mut words = stream[0].split_whitespace().skip(1);
        let attributes = stream.iter().filter_map(|line| line.strip_prefix("a="));
        let audio = Audio {
            address: all().find_map(|line| line.strip_prefix("c="))?.to_owned(),
            port: words.next()?.parse().ok()?,
            protocol: words.next()?.to_owned(),
            formats: words.map(str::to_owned).collect(),
            attributes: attributes
                .filter(|line| CARRIED.contains(&name_of(line)))
                .map(str::to_owned)
                .collect(),
        };
        let mut direction = all().find_map(|line| Direction::parse(line)).unwrap_or(Direction::BOTH);
        // The hold of RFC 2543.
        direction.receives &= !audio.address.ends_with(" 0.0.0.0");
        (!audio.formats.is_empty()).then_some(Self { audio, direction, layout })
    }

    /// The text from which [`Self::parse`] restores it.
    pub fn save(&self) -> String {
        format!("v=0\n{}", self.lines().join("\n"))
    }

    /// The lines that follow `o=`.
    fn lines(&self) -> Vec<String> {
        let Audio { address, port, protocol, formats, attributes } = &self.audio;
        let mut lines = vec!["s=-".to_owned(), format!("c={address}"), "t=0 0".to_owned()];
        lines.extend(self.layout.before.iter().cloned());
        lines.push(format!("m=audio {port} {protocol} {}", formats.join(" ")));
        lines.extend(attributes.iter().map(|attribute| format!("a={attribute}")));
        lines.push(self.direction.line().to_owned());
        lines.extend(self.layout.after.iter().cloned());
        lines
    }
}

fn refusal(stream: &str) -> Option<String> {
    let mut words = stream.split_whitespace();
    let kind = words.next()?;
    let protocol = words.nth(1)?;
    Some(format!("{kind} 0 {protocol} {}", words.next()?))
}

fn name_of(attribute: &str) -> &str {
    attribute.split_once(':').map_or(attribute, |(name, _)| name)
}

pub(super) fn address_of(ip: IpAddr) -> String {
    format!("IN {} {ip}", if ip.is_ipv4() { "IP4" } else { "IP6" })
}

impl Audio {
    /// G.711, which every phone and trunk supports, and DTMF tones, at the discard port.
    pub fn common(ip: IpAddr) -> Self {
        let attributes =
            ["rtpmap:8 PCMA/8000", "rtpmap:0 PCMU/8000", "rtpmap:101 telephone-event/8000", "fmtp:101 0-15"];
        Self {
            address: address_of(ip),
            port: DISCARD_PORT,
            protocol: "RTP/AVP".to_owned(),
            formats: ["8", "0", "101"].map(str::to_owned).into(),
            attributes: attributes.map(str::to_owned).into(),
        }
    }

    /// These codecs, at a port that discards.
    pub fn discarded(&self, ip: IpAddr) -> Self {
        let mut audio = Self { address: address_of(ip), port: DISCARD_PORT, ..self.clone() };
        audio.attributes.retain(|attribute| name_of(attribute) != "rtcp");
        audio
    }

    /// This audio with only the codecs that `offer` has too. `None` if no voice codec would be left.
    pub fn answering(&self, offer: &Self) -> Option<Self> {
        let mut answer = self.clone();
        answer.formats.retain(|format| offer.formats.contains(format));
        let mut keys = 0;
        answer.attributes.retain(|attribute| match attribute.split_once(':') {
            Some(("rtpmap" | "fmtp", rest)) => {
                answer.formats.iter().any(|kept| rest.split(' ').next() == Some(kept))
            }
            Some(("crypto", _)) => {
                keys += 1;
                keys == 1
            }
            _ => true,
        });
        let has_voice = answer.formats.iter().any(|format| self.is_voice(format));
        (has_voice && self.protocol == offer.protocol).then_some(answer)
    }

    fn is_voice(&self, format: &str) -> bool {
        let tones = format!("rtpmap:{format} telephone-event/");
        !self.attributes.iter().any(|attribute| attribute.to_ascii_lowercase().starts_with(&tones))
    }
}

impl Direction {
    pub const BOTH: Self = Self { sends: true, receives: true };

    fn parse(line: &str) -> Option<Self> {
        let all = [true, false]
            .into_iter()
            .flat_map(|sends| [true, false].map(|receives| Self { sends, receives }));
        all.into_iter().find(|direction| direction.line() == line)
    }

    fn line(self) -> &'static str {
        match (self.sends, self.receives) {
            (true, true) => "a=sendrecv",
            (true, false) => "a=sendonly",
            (false, true) => "a=recvonly",
            (false, false) => "a=inactive",
        }
    }
}

/// Our `o=` line in one dialog. It stays the same when the partner changes, and its version counts the changes.
#[derive(Clone, Serialize, Deserialize)]
pub struct Origin {
    session: u64,
    version: u64,
    ip: IpAddr,
    /// A successor starts with the next version.
    #[serde(skip)]
    last: Option<Description>,
}

impl Origin {
    pub fn new(session: u64, ip: IpAddr) -> Self {
        Self { session, version: 0, ip, last: None }
    }

    /// Our address in this dialog.
    pub fn ip(&self) -> IpAddr {
        self.ip
    }

    pub fn version(&self) -> u64 {
        self.version
    }

    /// The body for a description.
    pub fn write(&mut self, description: Description) -> Vec<u8> {
        self.version += u64::from(self.last.as_ref() != Some(&description));
        let origin = format!("o=- {} {} {}", self.session, self.version, address_of(self.ip));
        let body = format!("v=0\r\n{origin}\r\n{}\r\n", description.lines().join("\r\n"));
        self.last = Some(description);
        body.into_bytes()
    }
}
