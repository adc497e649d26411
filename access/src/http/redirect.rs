//! Resolves the target of a redirect.

use super::route;
use hyper::header::LOCATION;
use hyper::{HeaderMap, StatusCode, Uri};

/// `None` unless the answer redirects to a whole address, or to a path from the root.
pub(super) fn target(from: &Uri, status: StatusCode, headers: &HeaderMap) -> Option<Uri> {
    let location = headers.get(LOCATION).filter(|_| status.is_redirection())?.to_str().ok()?;
    let (scheme, authority) = (from.scheme_str()?, from.authority()?);
    let whole = match location.as_bytes() {
        [b'/', b'/', ..] => format!("{scheme}:{location}"),
        [b'/', ..] => format!("{scheme}://{authority}{location}"),
        _ => location.to_owned(),
    };
    super::target(&whole).ok()
}

pub(super) fn is_same_origin(one: &Uri, other: &Uri) -> bool {
    one.scheme() == other.scheme() && one.host() == other.host() && route::port(one) == route::port(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_location_is_completed_and_compared() {
        let from = Uri::from_static("https://a.test/media/1");
        for (status, location, expected) in [
            (302, "/2?x=1", Some(("https://a.test/2?x=1", true))),
            (307, "https://a.test:443/2", Some(("https://a.test:443/2", true))),
            (301, "//b.test/2", Some(("https://b.test/2", false))),
            (302, "http://a.test/2", Some(("http://a.test/2", false))),
            (302, "https://a.test@b.test/", None),
            (302, "file:///2", None),
            (201, "/2", None),
        ] {
            let headers = HeaderMap::from_iter([(LOCATION, location.parse().unwrap())]);
            let next = target(&from, StatusCode::from_u16(status).unwrap(), &headers);
            let seen = next.map(|next| (next.to_string(), is_same_origin(&from, &next)));
            assert_eq!(seen, expected.map(|(uri, same)| (uri.to_owned(), same)), "{location}");
        }
    }
}
