//! Ranges of addresses, and a caller's address behind proxies.

use ipnet::IpNet;
use std::net::{IpAddr, Ipv6Addr, SocketAddr};

/// An IP address, or a range of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Network(IpNet);

impl Network {
    /// Whether the address is in one of the networks.
    #[must_use]
    pub fn any_has(networks: &[Self], address: IpAddr) -> bool {
        networks.iter().any(|network| network.0.contains(&address.to_canonical()))
    }

    /// The address that limits count a request for. In IPv6 it has only the first half of the client's.
    #[must_use]
    pub fn caller(proxies: &[Self], peer: IpAddr, headers: &hyper::HeaderMap) -> IpAddr {
        site(Self::client(proxies, peer, headers))
    }

    /// The exact address of a request's client: the last in `X-Forwarded-For` that a listed proxy has added.
    #[must_use]
    pub fn client(proxies: &[Self], peer: IpAddr, headers: &hyper::HeaderMap) -> IpAddr {
        let lines = headers.get_all("x-forwarded-for").into_iter();
        let mut hops = lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b',')).rev().map(hop);
        let mut address = peer;
        while Self::any_has(proxies, address)
            && let Some(before) = hops.next().flatten()
        {
            address = before;
        }
        address.to_canonical()
    }
}

fn hop(bytes: &[u8]) -> Option<IpAddr> {
    let text = str::from_utf8(bytes).ok()?.trim();
    text.parse().or_else(|_| text.parse().map(|with_port: SocketAddr| with_port.ip())).ok()
}

/// A machine on IPv6 has a whole /64 to itself.
pub(crate) fn site(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
        address @ IpAddr::V4(_) => address,
    }
}

impl std::str::FromStr for Network {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let network = text.trim().parse().or_else(|_| text.trim().parse::<IpAddr>().map(IpNet::from));
        network.map(Self).map_err(|_| {
            format!("'{text}' is no IP address or network: it looks like 10.0.0.7 or 10.0.0.0/8")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_listed_proxies_name_the_caller() {
        for (peer, forwarded, caller) in [
            ("192.0.2.1", "192.0.2.9", "192.0.2.1"),
            ("10.0.0.1", "192.0.2.8, 192.0.2.9", "192.0.2.9"),
            ("::ffff:10.0.0.1", "192.0.2.9:5000, 10.0.0.2", "192.0.2.9"),
            ("10.0.0.1", "192.0.2.9, unknown", "10.0.0.1"),
            ("10.0.0.1", "ñ, 2001:db8::7", "2001:db8::"),
        ] {
            let mut headers = hyper::HeaderMap::new();
            headers.insert("x-forwarded-for", forwarded.parse().unwrap());
            let found = Network::caller(&["10.0.0.0/8".parse().unwrap()], peer.parse().unwrap(), &headers);
            assert_eq!(found.to_string(), caller, "{peer} {forwarded}");
        }
    }

    #[test]
    fn a_line_that_is_not_text_does_not_uncover_the_one_before_it() {
        let mut headers = hyper::HeaderMap::new();
        for line in [&b"2001:db8::7"[..], b"\xff, 2001:db8:1::9"] {
            headers.append("x-forwarded-for", line.try_into().unwrap());
        }
        let found = Network::client(&["10.0.0.0/8".parse().unwrap()], "10.0.0.1".parse().unwrap(), &headers);
        assert_eq!(found.to_string(), "2001:db8:1::9");
    }
}
