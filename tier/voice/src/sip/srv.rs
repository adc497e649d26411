//! Finds a trunk's servers by its DNS SRV records (RFC 2782, RFC 3263). The system's resolver only looks up addresses.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use simple_dns::rdata::RData;
use simple_dns::{CLASS, Name, Packet, PacketFlag, Question, RCODE, TYPE};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpStream, UdpSocket};
use tokio::time::timeout;

use super::{Transport, random};

const DNS_PORT: u16 = 53;
/// A name server that ignores the question delays a line by this time for each attempt.
const ANSWER_TIME: Duration = Duration::from_secs(1);
const ATTEMPTS: usize = 3;
const TARGETS_MAX: usize = 16;
const DATAGRAM_BYTES_MAX: usize = 4_096;
/// Names that no name server is asked about (RFC 6761, RFC 6762).
const LOCAL_ENDINGS: [&str; 3] = [".localhost", ".invalid", ".local"];

/// A server of a trunk. The caller resolves its name, and checks the addresses.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Target {
    pub host: String,
    pub port: u16,
    priority: u16,
    weight: u16,
}

/// The name of a host's SRV records. `None` for an IP address and for a local name.
pub fn record_name(host: &str, transport: &Transport) -> Option<String> {
    let is_local = !host.contains('.') || LOCAL_ENDINGS.iter().any(|ending| host.ends_with(ending));
    let service = match transport {
        Transport::Udp => "_sip._udp",
        Transport::Tcp => "_sip._tcp",
        Transport::Tls { .. } => "_sips._tcp",
    };
    (!is_local && host.parse::<IpAddr>().is_err()).then(|| format!("{service}.{host}"))
}

/// The name servers in `/etc/resolv.conf`. A system without that file has none.
pub fn system_name_servers() -> Vec<SocketAddr> {
    let text = std::fs::read("/etc/resolv.conf").unwrap_or_default();
    let (config, _unknown_options) = resolv_conf::Config::parse_with_errors(&text);
    config.nameservers.into_iter().map(|ip| SocketAddr::new(ip.into(), DNS_PORT)).collect()
}

/// The targets in the order in which they are to be tried. There are none without records or without an answer.
pub async fn look_up(name: &str, name_servers: &[SocketAddr]) -> Vec<Target> {
    for name_server in name_servers.iter().cycle().take(ATTEMPTS) {
        if let Some(targets) = ask(name, *name_server).await {
            return ordered(targets);
        }
    }
    Vec::new()
}

async fn ask(name: &str, name_server: SocketAddr) -> Option<Vec<Target>> {
    let mut query = Packet::new_query(u16::from_le_bytes(random::bytes()));
    query.set_flags(PacketFlag::RECURSION_DESIRED);
    query.questions.push(Question::new(Name::new(name).ok()?, TYPE::SRV.into(), CLASS::IN.into(), false));
    let query = query.build_bytes_vec().ok()?;
    let mut reply = timeout(ANSWER_TIME, over_udp(&query, name_server)).await.ok()??;
    if simple_dns::header_buffer::has_flags(&reply, PacketFlag::TRUNCATION).ok()? {
        reply = timeout(ANSWER_TIME, over_tcp(&query, name_server)).await.ok()??;
    }
    targets_in(&Packet::parse(&reply).ok()?, name)
}

async fn over_udp(query: &[u8], name_server: SocketAddr) -> Option<Vec<u8>> {
    let any: IpAddr =
        if name_server.is_ipv4() { Ipv4Addr::UNSPECIFIED.into() } else { Ipv6Addr::UNSPECIFIED.into() };
    let socket = UdpSocket::bind((any, 0)).await.ok()?;
    socket.connect(name_server).await.ok()?;
    socket.send(query).await.ok()?;
    let mut buffer = vec![0; DATAGRAM_BYTES_MAX];
    loop {
        let len = socket.recv(&mut buffer).await.ok()?;
        // A reply starts with the query's id, and repeats its question.
        if len >= query.len() && buffer[..2] == query[..2] {
            return Some(buffer[..len].to_vec());
        }
    }
}

async fn over_tcp(query: &[u8], name_server: SocketAddr) -> Option<Vec<u8>> {
    let mut stream = TcpStream::connect(name_server).await.ok()?;
    let len = u16::try_from(query.len()).ok()?.to_be_bytes();
    stream.write_all(&[&len, query].concat()).await.ok()?;
    let mut reply = vec![0; stream.read_u16().await.ok()?.into()];
    stream.read_exact(&mut reply).await.ok()?;
    Some(reply)
}

/// `None` if the name server has failed, or answers another question.
fn targets_in(reply: &Packet<'_>, name: &str) -> Option<Vec<Target>> {
    let is_about_name = reply.questions.first()?.qname.to_string().eq_ignore_ascii_case(name);
    if !is_about_name || !matches!(reply.rcode(), RCODE::NoError | RCODE::NameError) {
        return None;
    }
    let targets = reply.answers.iter().filter_map(|answer| {
        let RData::SRV(record) = &answer.rdata else { return None };
        let host = record.target.to_string();
        // The target "." says that there is no such service.
        let is_offered = !host.trim_matches('.').is_empty() && record.port != 0;
        is_offered.then_some(Target {
            host,
            port: record.port,
            priority: record.priority,
            weight: record.weight,
        })
    });
    Some(targets.collect())
}

/// Sorts by priority, and draws lots by weight within each priority.
fn ordered(mut targets: Vec<Target>) -> Vec<Target> {
    // A weight of 0 keeps a small chance.
    let lots = |target: &Target| u64::from(target.weight) * 100 + 1;
    targets.sort_by_key(|target| target.priority);
    let mut ordered = Vec::new();
    while !targets.is_empty() && ordered.len() < TARGETS_MAX {
        let candidates = targets.iter().take_while(|target| target.priority == targets[0].priority);
        let drawn = random::below(candidates.map(lots).sum());
        let mut total = 0;
        let winner = targets.iter().position(|target| {
            total += lots(target);
            drawn < total
        });
        ordered.push(targets.remove(winner.unwrap_or_default()));
    }
    ordered
}
