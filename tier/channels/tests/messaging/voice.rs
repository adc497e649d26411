//! A voice touchpoint's settings as administrators type them, and numbers as its PBX writes them.

use channels::voice::{ChosenBy, Forbidden, SIP, Settings};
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
        (json!({ "prefixes": ["+1 (876)-5", "ana"] }), json!({ "prefixes": ["+18765", "ana"] })),
        (json!({ "barred_prefixes": ["0034 70"] }), json!({ "barred_prefixes": ["+3470"] })),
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
        (json!({ "prefixes": ["-+34803"] }), "under the barred prefixes"),
        (json!({ "prefixes": ["+34 -803"] }), "under the barred prefixes"),
        (json!({ "prefixes": ["+34, - +34803"] }), "under the barred prefixes"),
        (json!({ "prefixes": ["not +34803"] }), "not a prefix of a number"),
        (json!({ "prefixes": ["+34 except 803"] }), "not a prefix of a number"),
        (json!({ "prefixes": ["! +34803"] }), "not a prefix of a number"),
        (json!({ "barred_prefixes": ["803"] }), "needs its country code"),
        (json!({ "calls_per_agent": 0 }), "from 1 to 100,000"),
        (json!({ "numbers": [{ "number": "900 123 456" }] }), "not a complete phone number"),
        (
            json!({ "numbers": [{ "number": "+34910000001", "queue": "q" }, { "number": "+34910000002", "queue": "q" }] }),
            "can show only one",
        ),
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

#[test]
fn a_number_without_its_plus_is_national_only_if_it_is_written_so() {
    for (own, sent, number) in [
        ("+49301234567", "4915112345678", "+4915112345678"),
        ("+49301234567", "34600111222", "+34600111222"),
        ("+49301234567", "015112345678", "+4915112345678"),
        ("+49301234567", "15112345678", "+4915112345678"),
        ("+4319876543", "436641234567", "+436641234567"),
        ("+390236618300", "3471234567", "+393471234567"),
        ("+12025550100", "4402345678", "+14402345678"),
        ("+34900123456", "600111222", "+34600111222"),
    ] {
        assert_eq!(settings(&json!({ "number": own })).received(sent), number, "{own}");
    }
}

#[test]
fn the_guard_refuses_what_no_prefix_names() {
    use ChosenBy::{Agent, Caller, Setting};
    use Forbidden::{Barred, Emergency, NotAllowed, OtherCountry, OwnNumber, PremiumRate};
    for (prefixes, number, chosen_by, refusal) in [
        ("+34", "+34600111222", Caller, None),
        ("+34", "+442079460142", Agent, Some(NotAllowed)),
        ("+34", "+34910000000", Agent, Some(OwnNumber)),
        ("+34", "+34910000001", Agent, Some(OwnNumber)),
        ("+34", "+34803123456", Agent, Some(PremiumRate)),
        ("+34", "+3480312345678", Setting, Some(PremiumRate)),
        ("+34", "+34905123456", Agent, Some(PremiumRate)),
        ("+348", "+34806123456", Setting, Some(PremiumRate)),
        ("+", "+19005550123", Agent, Some(PremiumRate)),
        ("+34, +34803", "+34803123456", Agent, None),
        ("+34, +34803", "+34803123456", Caller, Some(PremiumRate)),
        ("+34, +34700", "+34700123456", Agent, Some(Barred)),
        ("+44", "+447012345678", Agent, Some(Barred)),
        ("+44", "+4407012345678", Agent, Some(NotAllowed)),
        ("+1", "+12025550100", Agent, None),
        ("+1", "+14165550123", Agent, None),
        ("+1", "+18005550123", Agent, None),
        ("+1", "+18765550123", Caller, Some(OtherCountry)),
        ("+1, +1876", "+18765550123", Caller, None),
        ("+", "+18765550123", Agent, None),
        ("+447", "+447624123456", Agent, Some(OtherCountry)),
        ("+7", "+77710009998", Agent, Some(OtherCountry)),
        ("", "201", Setting, None),
        ("", "ana", Setting, None),
        ("", "", Setting, Some(NotAllowed)),
        ("", "0201", Agent, Some(NotAllowed)),
        ("2", "201", Caller, Some(NotAllowed)),
        ("2", "252611234567", Agent, Some(NotAllowed)),
        ("", "11888", Agent, Some(PremiumRate)),
        ("1", "11888", Agent, Some(PremiumRate)),
        ("118", "11888", Agent, None),
        ("", "112", Agent, Some(Emergency)),
        ("1, 9", "911", Agent, Some(Emergency)),
        ("0", "091", Agent, Some(Emergency)),
        ("112", "112", Agent, None),
        ("112", "112", Setting, Some(Emergency)),
    ] {
        let line = settings(&json!({
            "number": "+34910000000",
            "numbers": [{ "number": "+34910000001" }],
            "prefixes": [prefixes],
            "barred_prefixes": ["+3470", "+4470"],
        }));
        assert_eq!(
            line.permit(number, chosen_by).err(),
            refusal,
            "{number} under {prefixes} by {chosen_by:?}"
        );
    }
    let in_jamaica = settings(&json!({ "number": "+18765550100", "prefixes": ["+1"] }));
    assert!(in_jamaica.permit("+18765550123", Agent).is_ok());
}

#[test]
fn queues_show_their_number_unless_they_have_several() {
    let line = settings(&json!({ "numbers": [
        { "number": "+34910000001", "queue": "a" },
        { "number": "+34910000001", "queue": "b" },
        { "number": "+34910000002", "queue": "c" },
    ] }));
    for (queues, shown) in [("a b d", Some("+34910000001")), ("a c", None), ("d", None)] {
        assert_eq!(line.caller_id(&Vec::from_iter(queues.split(' ').map(str::to_owned))), shown, "{queues}");
    }
}
