//! Validates the sites that may embed the chat widget.

use store::{Error, Result, validation as limits};

/// The host and port of a site, without `www.`. The result is safe in a header.
pub fn site(typed: &str) -> Result<String> {
    let lower = limits::required("site", typed)?.to_lowercase();
    let bare = lower.strip_prefix("https://").or_else(|| lower.strip_prefix("http://")).unwrap_or(&lower);
    let before_query = bare.split(['?', '#']).next().unwrap_or_default();
    if bare.contains(' ') || before_query.contains([',', ';']) {
        return Err(Error::invalid(wording!(
            "several_sites",
            "'{lower}' is not one site: write each on a line of its own",
            lower
        )));
    }
    let site = before_query.split('/').next().unwrap_or_default().trim_start_matches("www.");
    let (host, port) = site.split_once(':').unwrap_or((site, "80"));
    let has_broken_scheme = matches!(host, "http" | "https") || before_query.contains("//");
    let is_port = !port.starts_with('+') && port.parse::<std::num::NonZeroU16>().is_ok();
    let is_label = |label: &str| {
        !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
    };
    if host.strip_prefix("*.").unwrap_or(host).split('.').all(is_label) && is_port && !has_broken_scheme {
        return Ok(site.to_owned());
    }
    Err(Error::invalid(wording!(
        "no_site",
        "'{lower}' is not a site: it looks like example.com or *.example.com, with other alphabets in their xn-- form",
        lower
    )))
}

#[cfg(test)]
mod tests {
    use super::site;

    #[test]
    fn sites_are_read_as_pasted() {
        for typed in ["example.com", " HTTPS://www.Example.com/shop?a=1 ", "http://example.com/"] {
            assert_eq!(site(typed).as_deref(), Ok("example.com"));
        }
        assert_eq!(site("*.example.com:8080").as_deref(), Ok("*.example.com:8080"));
        for typed in ["*", "a.com; script-src *", "a.com\r\nX: y", "a.com:x", "ñ.es"] {
            assert!(site(typed).is_err(), "{typed}");
        }
    }
}
