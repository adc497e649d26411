//! A voice touchpoint's settings as administrators type them, and numbers as its PBX writes them.

use channels::voice::{SIP, Settings};
use outside::form::{self, Values};
use serde_json::{Value, json};

fn checked(given: &Value) -> Result<Values, String> {
    let mut settings = form::write(&json!({ "server": "pbx.example.com", "user": "100" }));
    settings.extend(form::write(given));
    (SIP.check)(&settings).map_err(|error| error.to_string())
}

fn settings(given: &Value) -> Settings {
    form::read(&checked(given).unwrap()).unwrap()
}

#[test]
fn typed_settings_get_their_normal_form() {
    for (typed, normal) in [
        (json!({}), json!({ "is_enabled": false, "registers": true, "transport": "udp", "port": null })),
        (
            json!({ "server": " SIP:PBX.example.com:5061;transport=TLS" }),
            json!({ "server": "pbx.example.com:5061", "transport": "tls" }),
        ),
        (
            json!({ "server": "<sips:desk@pbx.example.com;transport=tcp>", "user": "" }),
            json!({ "server": "pbx.example.com", "transport": "tls", "user": "desk" }),
        ),
        (json!({ "server": "tcp://192.0.2.7/" }), json!({ "server": "192.0.2.7", "transport": "tcp" })),
        (
            json!({ "second_server": "b.example.com" }),
            json!({ "second_transport": "none", "second_server": "" }),
        ),
        (
            json!({ "second_transport": "udp", "second_server": "sips:2@B.example.com" }),
            json!({ "transport": "udp", "second_transport": "tls", "second_server": "b.example.com", "second_user": "2" }),
        ),
        (json!({ "server": "sip:5080" }), json!({ "server": "sip:5080" })),
        (json!({ "server": "2001:DB8::7" }), json!({ "server": "[2001:db8::7]" })),
        (json!({ "server": "[2001:db8::7]:5080" }), json!({ "server": "[2001:db8::7]:5080" })),
        (json!({ "user": "sip:desk@example.org" }), json!({ "user": "desk", "domain": "example.org" })),
        (json!({ "number": "0034 900 12 34 56" }), json!({ "number": "+34900123456" })),
        (json!({ "music": "sip:7000@pbx.example.com" }), json!({ "music": "7000" })),
        (
            json!({ "prefixes": ["+34 6 +33", "0044 0049", "2xx; 3*, +33"] }),
            json!({ "prefixes": ["+33", "+346", "+44", "+49", "2", "3"] }),
        ),
        (
            json!({ "other_peers": ["192.0.2.0/24 192.0.2.7:5060"] }),
            json!({ "other_peers": ["192.0.2.0/24", "192.0.2.7:5060"] }),
        ),
    ] {
        let values = checked(&typed).unwrap();
        for (name, value) in form::write(&normal) {
            assert_eq!(values[&name], value, "{typed}");
        }
        assert_eq!(checked(&Value::Object(values.clone())), Ok(values), "saved again: {typed}");
    }
}

#[test]
fn a_wrong_setting_is_named() {
    for (typed, words) in [
        (json!({ "server": "https://pbx.example.com/admin" }), "not the address of a PBX"),
        (json!({ "server": "pbx.example.com:70000" }), "not the address of a PBX"),
        (json!({ "server": "pbx.example.com;transport=wss" }), "not the address of a PBX"),
        (json!({ "user": "" }), "the user is missing"),
        (json!({ "user": "100\r\nX-Other: 1" }), "not a user or extension"),
        (json!({ "auth_user": "a\", realm=\"b" }), "not a user or extension"),
        (json!({ "number": "900 123 456" }), "not a complete phone number"),
        (json!({ "prefixes": ["*"] }), "not a prefix of a number"),
        (json!({ "other_peers": ["0.0.0.0/0"] }), "not the address or network"),
        (json!({ "music": "100" }), "an extension of its own"),
        (json!({ "port": 506 }), "from 1024"),
        (json!({ "registers": false }), "must know our port"),
        (json!({ "calls_per_second": 0 }), "from 1 to 1000"),
        (json!({ "concurrent_calls": 1001 }), "from 1 to 1000"),
        (json!({ "srtp": "required" }), "only audio that passes through"),
        (json!({ "second_transport": "udp" }), "the server is missing"),
        (
            json!({ "second_transport": "udp", "second_server": "2@b.example.com", "port": 5060, "second_port": 5060 }),
            "a local port of its own",
        ),
        (json!({ "ring_s": 1 }), "from 5 to 180"),
        (json!({ "dial_format": "national" }), "own number"),
    ] {
        let refusal = checked(&typed).unwrap_err();
        assert!(refusal.contains(words), "{typed}: {refusal}");
    }
}

#[test]
fn the_port_and_the_domain_follow_from_the_server() {
    let settings = settings(&json!({ "transport": "tls" }));
    assert_eq!((settings.server().port, settings.domain().as_str()), (5061, "pbx.example.com"));
}

#[test]
fn the_account_its_number_and_its_music_are_its_own() {
    let settings = settings(&json!({ "number": "+34 900 123 456", "music": "7000" }));
    let numbers = ["100", "+34900123456", "7000", "70001", "+34600111222"];
    assert_eq!(numbers.map(|number| settings.is_own(number)), [true, true, true, false, false]);
}

#[test]
fn a_number_is_dialled_and_read_in_the_format_of_the_pbx() {
    for (format, own, number, written) in [
        ("plus", "+34900123456", "+34600111222", "+34600111222"),
        ("zeros", "", "+34600111222", "0034600111222"),
        ("digits", "+34900123456", "+442079460142", "442079460142"),
        ("national", "+34900123456", "+34600111222", "600111222"),
        ("national", "+34900123456", "+442079460142", "00442079460142"),
        ("national", "+442079460000", "+442079460142", "02079460142"),
        ("national", "+12025550100", "+34600111222", "01134600111222"),
        ("national", "+34900123456", "201", "201"),
        ("digits", "+34900123456", "ana", "ana"),
    ] {
        let settings = settings(&json!({ "dial_format": format, "number": own }));
        assert_eq!(settings.dialled(number), written);
        assert_eq!(settings.received(written), number);
    }
}
