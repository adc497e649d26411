//! Reads a visitor's browser and country from a request. Neither is verified.

use web_base::http::Request;

/// The headers in which proxies name a visitor's country.
const COUNTRY_HEADERS: [&str; 3] = ["x-country-code", "cf-ipcountry", "cloudfront-viewer-country"];

/// The mark before each browser's version. Most also carry the marks of those further down.
const BROWSERS: [(&str, &str); 10] = [
    ("Edg/", "Edge"),
    ("EdgA/", "Edge"),
    ("EdgiOS/", "Edge"),
    ("OPR/", "Opera"),
    ("SamsungBrowser/", "Samsung Internet"),
    ("Firefox/", "Firefox"),
    ("FxiOS/", "Firefox"),
    ("CriOS/", "Chrome"),
    ("Chrome/", "Chrome"),
    ("Version/", "Safari"),
];

const SYSTEMS: [(&str, &str); 7] = [
    ("Android", "Android"),
    ("iPhone", "iOS"),
    ("iPad", "iPadOS"),
    ("Windows", "Windows"),
    ("CrOS", "ChromeOS"),
    ("Macintosh", "macOS"),
    ("Linux", "Linux"),
];

/// Browser and system, as `Chrome 120, Android`. Unknown parts are left out.
pub(super) fn name(user_agent: &str) -> String {
    let browser = BROWSERS.into_iter().find_map(|(mark, name)| {
        let (_, version) = user_agent.split_once(mark)?;
        let major: u16 = version.split(['.', ' ']).next()?.parse().ok()?;
        Some(format!("{name} {major}"))
    });
    let system = SYSTEMS.into_iter().find(|(mark, _)| user_agent.contains(mark));
    browser.into_iter().chain(system.map(|(_, name)| name.to_owned())).collect::<Vec<_>>().join(", ")
}

/// The ISO code that a trusted proxy gives, or else the region of the browser's first language.
pub(super) fn country(request: &Request) -> String {
    let mut of_proxy = COUNTRY_HEADERS.into_iter().filter(|_| request.is_through_proxy());
    let of_proxy = of_proxy.find_map(|header| code(request.header(header)));
    of_proxy.or_else(|| region(request.header("accept-language"))).unwrap_or_default()
}

fn region(languages: &str) -> Option<String> {
    languages.split([',', ';']).next()?.split('-').skip(1).find_map(code)
}

/// Proxies write `XX` for a country that they do not know.
fn code(text: &str) -> Option<String> {
    let code = text.trim().to_ascii_uppercase();
    (code.len() == 2 && code.bytes().all(|byte| byte.is_ascii_uppercase()) && code != "XX").then_some(code)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_is_named_by_its_own_mark() {
        for (user_agent, expected) in [
            ("(Windows NT 10.0) Chrome/120.0.0.0 Safari/537.36 Edg/121.0", "Edge 121, Windows"),
            ("(Linux; Android 10; K) Chrome/120.0.0.0 Mobile Safari/537.36", "Chrome 120, Android"),
            ("(iPhone; CPU iPhone OS 17_2 like Mac OS X) Version/17.2 Safari/604.1", "Safari 17, iOS"),
            ("(X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0", "Firefox 128, Linux"),
            ("<b>Chrome/x", ""),
        ] {
            assert_eq!(name(user_agent), expected);
        }
    }

    #[test]
    fn a_region_is_that_of_the_first_language() {
        for (languages, expected) in
            [("es-mx,en-US;q=0.5", "MX"), ("zh-Hant-TW", "TW"), ("de,en-US", ""), ("es-419", "")]
        {
            assert_eq!(region(languages).unwrap_or_default(), expected);
        }
    }
}
