//! The routing of a request by its URI and its `Route` headers (RFC 3261, sections 8.1.2 and 12.2.1.1).

use std::net::{IpAddr, SocketAddr};

use super::address::Address;

const PORT: u16 = 5060;
const TLS_PORT: u16 = 5061;

/// The way of a request to its target.
pub struct Routing {
    /// The request's own URI.
    pub uri: String,
    /// The values of its `Route` headers.
    pub routes: Vec<String>,
    /// The URI of the server that is to get it first.
    next_hop: String,
}

impl Routing {
    /// A first route without `lr` is a strict router, which expects itself in the request's URI and the target last.
    pub fn new(target: &str, routes: &[String]) -> Self {
        let first = routes.first().map(|route| Address::parse(route).uri);
        match first {
            Some(strict) if parameter(strict, "lr").is_none() && !strict.contains(char::is_whitespace) => {
                Self {
                    uri: for_request_line(strict),
                    routes: routes[1..].iter().cloned().chain([format!("<{target}>")]).collect(),
                    next_hop: strict.to_owned(),
                }
            }
            _ => Self {
                uri: target.to_owned(),
                routes: routes.to_vec(),
                next_hop: first.unwrap_or(target).to_owned(),
            },
        }
    }

    /// The address of the first server. `None` if it has a name instead, or wants another transport than this one.
    pub fn next_hop(&self, transport: &str) -> Option<SocketAddr> {
        let (scheme, _) = self.next_hop.split_once(':')?;
        let wanted = match scheme.to_ascii_lowercase().as_str() {
            "sip" => parameter(&self.next_hop, "transport").unwrap_or("udp"),
            "sips" => "tls",
            _ => return None,
        };
        if !wanted.eq_ignore_ascii_case(transport) {
            return None;
        }
        let host = split_at_host(&self.next_hop).1.split([';', '?']).next()?;
        let port = if transport.eq_ignore_ascii_case("tls") { TLS_PORT } else { PORT };
        let without_port = || host.trim_matches(['[', ']']).parse::<IpAddr>().map(|ip| (ip, port).into());
        host.parse().or_else(|_| without_port()).ok()
    }
}

/// The scheme with the user, which may have parameters of its own, and the rest.
fn split_at_host(uri: &str) -> (&str, &str) {
    uri.split_at(uri.find('@').or_else(|| uri.find(':')).map_or(0, |at| at + 1))
}

/// A parameter without a value has an empty one.
fn parameter<'a>(uri: &'a str, name: &str) -> Option<&'a str> {
    let parameters = split_at_host(uri).1.split('?').next()?.split(';').skip(1);
    let mut pairs = parameters.map(|parameter| parameter.split_once('=').unwrap_or((parameter, "")));
    pairs.find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value)
}

/// A request's URI may have neither headers nor a method (section 19.1.1).
fn for_request_line(uri: &str) -> String {
    let (user, rest) = split_at_host(uri);
    let parts = rest.split('?').next().unwrap_or_default().split(';');
    let allowed: Vec<_> = parts.filter(|part| !part.to_ascii_lowercase().starts_with("method=")).collect();
    format!("{user}{}", allowed.join(";"))
}
