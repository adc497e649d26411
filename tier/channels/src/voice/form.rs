//! The forms of the voice connectors.

use super::PASSWORD;
use super::settings::{PORT_MIN, RING_S, RING_S_DEFAULT};
use outside::form::{Choice, Control, Field};

const TRANSPORTS: &[Choice] =
    &[Choice::new("udp", "sip.udp"), Choice::new("tcp", "sip.tcp"), Choice::new("tls", "sip.tls")];
const DIAL_FORMATS: &[Choice] = &[
    Choice::new("plus", "sip.format_plus"),
    Choice::new("zeros", "sip.format_zeros"),
    Choice::new("digits", "sip.format_digits"),
    Choice::new("national", "sip.format_national"),
];

const ENABLED: Field = Field::new("is_enabled", "sip.enabled", Control::Checkbox).hint("sip.enabled_hint");
const NUMBER: Field = Field::new("number", "sip.number", Control::Text).hint("sip.number_hint");
const PREFIXES: Field = Field::new("prefixes", "sip.prefixes", Control::Lines).hint("sip.prefixes_hint");
const RING_TIME: Control =
    Control::Number { min: *RING_S.start() as i64, preset: Some(RING_S_DEFAULT as i64) };
const RING: Field = Field::new("ring_s", "sip.ring", RING_TIME).hint("sip.ring_hint").advanced();
const LIMIT: Control = Control::Number { min: 1, preset: None };
const CALL_RATE: Field =
    Field::new("calls_per_second", "sip.call_rate", LIMIT).hint("sip.call_rate_hint").advanced();
const CONCURRENT_CALLS: Field = Field::new("concurrent_calls", "sip.concurrent_calls", LIMIT)
    .hint("sip.concurrent_calls_hint")
    .advanced();

pub(super) const SIP: &[Field] = &[
    Field::new("server", "sip.server", Control::Server).hint("sip.server_hint").required(),
    Field::new("transport", "sip.transport", Control::Select { options: TRANSPORTS }),
    Field::new("user", "sip.user", Control::Text).hint("sip.user_hint").required(),
    Field::new(PASSWORD, "sip.password", Control::Secret).hint("sip.password_hint"),
    NUMBER,
    Field::new("music", "sip.music", Control::Text).hint("sip.music_hint"),
    PREFIXES,
    ENABLED,
    Field::new("dial_format", "sip.format", Control::Select { options: DIAL_FORMATS }).advanced(),
    RING,
    CALL_RATE,
    CONCURRENT_CALLS,
    Field::new("domain", "sip.domain", Control::Text).hint("sip.domain_hint").advanced(),
    Field::new("auth_user", "sip.auth_user", Control::Text).hint("sip.auth_user_hint").advanced(),
    Field::new("registers", "sip.registers", Control::Checkbox).hint("sip.registers_hint").advanced(),
    Field::new("port", "sip.port", Control::Number { min: PORT_MIN as i64, preset: None })
        .hint("sip.port_hint")
        .advanced(),
    Field::new("other_peers", "sip.other_peers", Control::Lines).hint("sip.other_peers_hint").advanced(),
    Field::new("authority", "sip.authority", Control::Textarea)
        .hint("sip.authority_hint")
        .when("transport", &["tls"])
        .advanced(),
];

pub(super) const SIMULATED: &[Field] = &[NUMBER, PREFIXES, ENABLED, RING, CALL_RATE, CONCURRENT_CALLS];
