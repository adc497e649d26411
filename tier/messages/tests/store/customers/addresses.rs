//! The normal forms of phone numbers and e-mail addresses.

use messages::base::limits::NAME_MAX;
use messages::customers::address::{self, Address, Kind, email};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use serde::Deserialize;

/// `PROPTEST_RNG_SEED` and `PROPTEST_CASES` try others.
pub fn seeded() -> Config {
    let config = Config { failure_persistence: None, ..Config::default() };
    match config.rng_seed {
        RngSeed::Random => Config { rng_seed: RngSeed::Fixed(1), ..config },
        RngSeed::Fixed(_) => config,
    }
}

fn normal(kind: Kind, typed: &str, country: &str) -> Option<String> {
    Address::read(kind, typed, country).ok().map(|address| address.normal)
}

#[test]
fn a_number_keeps_all_its_digits() {
    for (country, typed, right) in [
        // Digits that look like a trunk prefix or a calling code.
        ("", "+7 812 123-45-67", "+78121234567"),
        ("ES", "+370 800 12345", "+37080012345"),
        ("KZ", "8 800 123 4567", "+78001234567"),
        ("KZ", "771 000 9998", "+77710009998"),
        ("IT", "393 123 4567", "+393931234567"),
        ("DK", "45 12 34 56", "+4545123456"),
        ("NO", "47 12 34 56", "+4747123456"),
        ("IN", "91234 56789", "+919123456789"),
        ("BR", "(55) 99123-4567", "+5555991234567"),
        ("PL", "48 123 45 67", "+48481234567"),
        ("SG", "6512 3456", "+6565123456"),
        ("GB", "+39 (0)6 1234 5678", "+390612345678"),
        // Each country has its own way out.
        ("AU", "0011 44 20 7946 0018", "+442079460018"),
        ("SG", "001 44 20 7946 0018", "+442079460018"),
        ("KE", "000 44 20 7946 0018", "+442079460018"),
        ("US", "011 7 812 123 45 67", "+78121234567"),
        ("ES", "0034 600-111-222", "+34600111222"),
        // Notations.
        ("ES", "600 11 12 22", "+34600111222"),
        ("ES", "\u{202a}+34\u{a0}600111222\u{202c}", "+34600111222"),
        ("ES", "＋３４600111222", "+34600111222"),
        ("ES", "۶۰۰۱۱۱۲۲۲", "+34600111222"),
        ("ES", "Móvil: 600 111 222", "+34600111222"),
        ("", "tel:+34600111222;ext=4", "+34600111222"),
        ("GB", "020 7946 0000 ext. 12", "+442079460000"),
        ("GB", "+44 (0)20 7946 0000", "+442079460000"),
        ("US", "1 202.555.0123", "+12025550123"),
        ("US", "1-888-EXAMPLE", "+18883926753"),
    ] {
        assert_eq!(normal(Kind::Phone, typed, country).as_deref(), Some(right), "{typed} in {country}");
    }
}

#[test]
fn an_impossible_number_is_refused_with_an_example() {
    for (country, typed) in [
        ("ES", "07700 900123"),
        ("ES", "+34 600 111 22"),
        ("ES", "600 111 222 / 600 111 223"),
        ("ES", "25/12/2026"),
        ("DK", "25.12.2026"),
        ("NO", "2026-12-25"),
        ("US", "555-0123"),
        ("DE", "030 123456 home"),
        ("DE", "+49 0030 123456"),
        ("ES", "3.46E+10"),
        ("ES", "1;phone-context=+34;tel:"),
        ("", "600111222"),
    ] {
        let refusal = Address::read(Kind::Phone, typed, country).expect_err(typed);
        assert!(refusal.to_string().contains("looks like"), "{typed}");
    }
}

#[test]
fn spellings_agree_with_libphonenumber() {
    #[derive(Deserialize)]
    struct Spellings {
        cases: Vec<Case>,
    }
    #[derive(Deserialize)]
    struct Case {
        typed: String,
        region: Option<String>,
        e164: Option<String>,
        possible: Option<bool>,
    }
    let Some(folder) = std::env::var_os("CENTRALITA_DATA") else {
        eprintln!("skipped: CENTRALITA_DATA does not name the folder with phones.json");
        return;
    };
    let file = std::fs::read(std::path::Path::new(&folder).join("phones.json")).unwrap();
    let Spellings { cases } = serde_json::from_slice(&file).unwrap();
    let disagreement = |Case { typed, region, e164, possible }: &Case| {
        let ours = normal(Kind::Phone, typed, region.as_deref().unwrap_or_default());
        let theirs = e164.clone().filter(|_| *possible == Some(true));
        (ours != theirs).then(|| format!("{typed} in {region:?}: {ours:?}, not {theirs:?}"))
    };
    let wrong: Vec<String> = cases.iter().filter_map(disagreement).collect();
    assert!(cases.len() >= 100 && wrong.is_empty(), "{} of {}: {wrong:#?}", wrong.len(), cases.len());
}

#[test]
fn a_country_has_a_numbering_plan() {
    assert_eq!(address::country(" xk "), Ok("XK".into()));
    for code in ["UK", "ZZ", "001", "ESP", "É"] {
        assert!(address::country(code).is_err(), "{code}");
    }
}

#[test]
fn a_guess_takes_only_bare_numbers_for_phones() {
    for (country, typed, kind, normal) in [
        ("ES", "600 111 222", Kind::Phone, "+34600111222"),
        ("", "0034600111222", Kind::Phone, "+34600111222"),
        ("ES", "C-600111222", Kind::Id, "C-600111222"),
        ("ES", "1234567", Kind::Id, "1234567"),
        ("ES", "sip:ana@example.com", Kind::Id, "sip:ana@example.com"),
        ("ES", "600111222@example.com", Kind::Email, "600111222@example.com"),
    ] {
        assert_eq!(
            Address::guess(typed, country),
            Some(Address { kind, normal: normal.into(), typed: typed.into() })
        );
    }
}

#[test]
fn a_mailbox_has_one_form() {
    let wrapped = [
        " Ana@Example.COM\r\n",
        "'ana@example.com'",
        "‘ana@example.com’",
        "\"ana@example.com\"",
        "«ana@example.com»",
        "(ana@example.com)",
        "[ana@example.com];",
        "ana@example.com.",
        "\"ana\"@example.com",
        "SMTP:ana@example.com",
        "mailto:ana@example.com?subject=Hi",
        "<MAILTO:ana%40example.com>",
        "Ana @ Shop <ana@example.com>",
        "\"Ruiz, Ana\" <'ana@example.com'>",
        "Ana [mailto:ana@example.com]",
        "ana@example.com (Ana)",
        "ana@example.com<mailto:ana@example.com>",
        "ａｎａ＠ｅｘａｍｐｌｅ。ｃｏｍ",
    ];
    for (right, spellings) in [
        ("ana@example.com", &wrapped[..]),
        (
            "a@müller.example",
            &["a@xn--mller-kva.example", "A@XN--MLLER-KVA.example", "a@MU\u{308}LLER.example"],
        ),
        ("a@straße.example", &["a@xn--strae-oqa.example"]),
        ("josé@example.com", &["JOSE\u{301}@example.com", "mailto:jos%C3%A9@example.com"]),
        ("o'brien@example.com", &["O’Brien@example.com", "o´brien@example.com", "'o'brien@example.com'"]),
        ("a.b+c%41@my_host.example", &[]),
    ] {
        for typed in spellings.iter().chain([&right]) {
            assert_eq!(normal(Kind::Email, typed, "").as_deref(), Some(right), "{typed}");
        }
    }
}

#[test]
fn a_text_that_is_not_one_mailbox_is_refused_with_an_example() {
    for typed in [
        "ana@example",
        "ana@example..com",
        "ana@example.com/page",
        "ana@example.com?subject=Hi",
        "ana@xn--a.example",
        "'ana@example.com",
        "(ana@example.com",
        "email:ana@example.com",
        "ana ruiz@example.com",
        "a@example.com, b@example.com",
        "A <a@example.com>, B <b@example.com>",
        "mailto:a@example.com,b@example.com",
    ] {
        let refusal = Address::read(Kind::Email, typed, "").expect_err(typed);
        assert!(refusal.to_string().contains("looks like"), "{typed}");
    }
}

#[test]
fn a_provider_may_name_either_form_of_a_host_but_no_look_alike() {
    for trusted in ["Kim@müller.example", "kim@XN--mller-kva.example"] {
        assert!(email::is_same("kim@müller.example", trusted), "{trusted}");
    }
    for trusted in ["\u{212a}im@müller.example", "kim@muller.example", "<kim@müller.example>"] {
        assert!(!email::is_same("kim@müller.example", trusted), "{trusted}");
    }
}

pub const COUNTRIES: &str = "|ES|DE|IT|US|AG|AR|BR|RU|BY|JP|AU|GA";
pub const NUMBERS: &str = r"(\+|00|0|8|011|tel:)?([0-9]{1,4}[ ./()-]?){2,5}( x[0-9]|[A-Z]{3}|#|٣)?";
pub const MAILBOXES: &str = r#"(<|'|\(|mailto:|smtp:|Ana <)?[a-zA-Zİßΐŉǰ’%4."]{1,5}\PC?@(xn--)?[a-zA-ZüΣßא-]{1,5}\PC?\.[a-z]{2}[>').]?"#;

proptest! {
    #![proptest_config(Config { cases: seeded().cases * 8, ..seeded() })]

    #[test]
    fn a_normal_form_is_its_own(typed in prop_oneof![NUMBERS, MAILBOXES, ".{0,40}"], country in COUNTRIES) {
        for kind in [Kind::Phone, Kind::Email] {
            if let Some(first) = normal(kind, &typed, &country) {
                prop_assert!(first.chars().count() <= NAME_MAX);
                prop_assert_eq!(normal(kind, &first, ""), Some(first));
            }
        }
    }
}
