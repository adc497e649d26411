//! The networks from which an account's staff, or a key, may be used.

use super::limits;
use crate::{Error, Result};
use ipnet::IpNet;
use std::net::IpAddr;

const NETWORKS_MAX: usize = 200;

/// IP addresses and ranges, such as `203.0.113.0/24`. An empty list allows every address.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
pub struct Networks(pub Vec<String>);

impl Networks {
    /// Reads a list as people paste it, and gives it the form in which it is stored.
    pub fn checked(self) -> Result<Self> {
        let mut networks = Vec::new();
        let all = Vec::from_iter(self.0.join(",").split('/').map(str::trim)).join("/");
        let is_separator = |sign: char| sign.is_whitespace() || [',', ';', '\u{feff}'].contains(&sign);
        for text in all.split(is_separator).filter(|text| !text.is_empty()) {
            let network = read(text)?.to_string();
            if !networks.contains(&network) {
                networks.push(network);
            }
            limits::count("networks", networks.len(), NETWORKS_MAX)?;
        }
        Ok(Self(networks))
    }

    /// Whether a client may come from an address.
    #[must_use]
    pub fn allow(&self, address: IpAddr) -> bool {
        let has_address =
            |text: &String| text.parse().is_ok_and(|one: IpNet| one.contains(&address.to_canonical()));
        self.0.is_empty() || self.0.iter().any(has_address)
    }
}

fn read(text: &str) -> Result<IpNet> {
    let given = format!("{text:.60}");
    let (address, length) =
        text.split_once('/').map_or((text, None), |(address, length)| (address, Some(length)));
    let address: IpAddr = address.parse().map_err(|_| {
        Error::invalid(wording!(
            "network_unreadable",
            "'{given}' is no IP address or network: write one like 203.0.113.7 or 203.0.113.0/24",
            given
        ))
    })?;
    let single = IpNet::from(address.to_canonical());
    let Some(length) = length else { return Ok(single) };
    let max = single.max_prefix_len();
    let network = length.parse().ok().and_then(|length| IpNet::new(single.addr(), length).ok());
    let network = network.ok_or_else(|| {
        Error::invalid(wording!(
            "network_length",
            "in '{given}', the number after the slash must be from 0 to {max}",
            given,
            max
        ))
    })?;
    // A slip such as /2 for /24 would otherwise let a quarter of the internet in.
    let whole = network.trunc();
    if whole != network {
        let address = network.addr();
        return Err(Error::invalid(wording!(
            "network_start",
            "'{given}' is not the start of its network: write {whole} for all of it, or {address} for one address",
            given,
            whole,
            address
        )));
    }
    Ok(network)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn checked(text: &str) -> Result<Networks> {
        Networks(vec![text.to_owned()]).checked()
    }

    #[test]
    fn a_list_is_read_as_people_paste_it() {
        let networks =
            checked("\u{feff}10.0.0.0 / 8\r\n\u{a0}192.0.2.7;2001:DB8::7 ::ffff:192.0.2.7\n").unwrap();
        assert_eq!(networks.0, ["10.0.0.0/8", "192.0.2.7/32", "2001:db8::7/128"]);
        for (address, is_allowed) in [
            ("10.9.9.9", true),
            ("::ffff:192.0.2.7", true),
            ("192.0.2.8", false),
            ("2001:db8::7", true),
            ("2001:db8::8", false),
        ] {
            assert_eq!(networks.allow(address.parse().unwrap()), is_allowed, "{address}");
        }
    }

    #[test]
    fn an_invalid_network_is_refused_with_its_cause() {
        for (text, cause) in [
            ("office", "no IP address"),
            ("10.0.0.*", "no IP address"),
            ("010.0.0.1", "no IP address"),
            ("10.0.0.1-10.0.0.9", "no IP address"),
            ("10.0.0.0/33", "from 0 to 32"),
            ("10.0.0.0/255.0.0.0", "from 0 to 32"),
            ("2001:db8::/129", "from 0 to 128"),
            ("203.0.113.0/2", "write 192.0.0.0/2"),
        ] {
            assert!(checked(text).unwrap_err().to_string().contains(cause), "{text}");
        }
    }
}
