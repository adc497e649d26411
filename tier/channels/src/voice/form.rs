//! The forms of the voice connectors.

use super::settings::{CALLS_PER_AGENT_DEFAULT, PORT_MIN, RING_S, RING_S_DEFAULT};
use super::{PASSWORD, PRIVATE_KEY, SECOND_PASSWORD, SECOND_PRIVATE_KEY};
use outside::form::{Choice, Control, Field};

const TRANSPORTS: &[Choice] =
    &[Choice::new("udp", "sip.udp"), Choice::new("tcp", "sip.tcp"), Choice::new("tls", "sip.tls")];
const SECOND_TRANSPORTS: &[Choice] = &[
    Choice::new("none", "sip.second_none"),
    Choice::new("udp", "sip.second_udp"),
    Choice::new("tcp", "sip.second_tcp"),
    Choice::new("tls", "sip.second_tls"),
];
const SRTP_USES: &[Choice] = &[
    Choice::new("off", "sip.srtp_off"),
    Choice::new("optional", "sip.srtp_optional"),
    Choice::new("required", "sip.srtp_required"),
];
const DIAL_FORMATS: &[Choice] = &[
    Choice::new("plus", "sip.format_plus"),
    Choice::new("zeros", "sip.format_zeros"),
    Choice::new("digits", "sip.format_digits"),
    Choice::new("national", "sip.format_national"),
];

const ENABLED: Field = Field::new("is_enabled", "sip.enabled", Control::Checkbox).hint("sip.enabled_hint");
const CARRIES_AUDIO: Field =
    Field::new("carries_audio", "sip.carries_audio", Control::Checkbox).hint("sip.carries_audio_hint");
const NUMBER: Field = Field::new("number", "sip.number", Control::Text).hint("sip.number_hint");
const PREFIXES: Field = Field::new("prefixes", "sip.prefixes", Control::Lines).hint("sip.prefixes_hint");
const BARRED_PREFIXES: Field =
    Field::new("barred_prefixes", "sip.barred_prefixes", Control::Lines).hint("sip.barred_prefixes_hint");
const LINE_NUMBER: &[Field] = &[
    Field::new("number", "sip.numbers_number", Control::Text).required(),
    Field::new("name", "sip.numbers_name", Control::Text),
    // The touchpoint's page offers the queues.
    Field::new("queue", "sip.numbers_queue", Control::Text),
];
const NUMBERS: Field =
    Field::new("numbers", "sip.numbers", Control::Rows { fields: LINE_NUMBER }).hint("sip.numbers_hint");
const AGENT_LIMIT: Control = Control::Number { min: 1, preset: Some(CALLS_PER_AGENT_DEFAULT as i64) };
const CALLS_PER_AGENT: Field = Field::new("calls_per_agent", "sip.calls_per_agent", AGENT_LIMIT)
    .hint("sip.calls_per_agent_hint")
    .advanced();
const RING_TIME: Control =
    Control::Number { min: *RING_S.start() as i64, preset: Some(RING_S_DEFAULT as i64) };
const RING: Field = Field::new("ring_s", "sip.ring", RING_TIME).hint("sip.ring_hint").advanced();
const LIMIT: Control = Control::Number { min: 1, preset: None };
const CALL_RATE: Field =
    Field::new("calls_per_second", "sip.call_rate", LIMIT).hint("sip.call_rate_hint").advanced();
const CONCURRENT_CALLS: Field = Field::new("concurrent_calls", "sip.concurrent_calls", LIMIT)
    .hint("sip.concurrent_calls_hint")
    .advanced();

const PORT: Control = Control::Number { min: PORT_MIN as i64, preset: None };

const fn of_second(name: &'static str, label: &'static str, control: Control) -> Field {
    Field::new(name, label, control).when("second_transport", &["udp", "tcp", "tls"]).advanced()
}

const fn of_second_tls(name: &'static str, label: &'static str, control: Control) -> Field {
    of_second(name, label, control).when("second_transport", &["tls"])
}

pub(super) const SIP: &[Field] = &[
    Field::new("server", "sip.server", Control::Server).hint("sip.server_hint").required(),
    Field::new("transport", "sip.transport", Control::Select { options: TRANSPORTS }),
    Field::new("user", "sip.user", Control::Text).hint("sip.user_hint").required(),
    Field::new(PASSWORD, "sip.password", Control::Secret).hint("sip.password_hint").tied_to("server"),
    NUMBER,
    NUMBERS,
    CARRIES_AUDIO,
    Field::new("music", "sip.music", Control::Text).hint("sip.music_hint"),
    PREFIXES,
    BARRED_PREFIXES,
    ENABLED,
    Field::new("dial_format", "sip.format", Control::Select { options: DIAL_FORMATS }).advanced(),
    RING,
    CALL_RATE,
    CONCURRENT_CALLS,
    CALLS_PER_AGENT,
    Field::new("domain", "sip.domain", Control::Text).hint("sip.domain_hint").advanced(),
    Field::new("auth_user", "sip.auth_user", Control::Text).hint("sip.auth_user_hint").advanced(),
    Field::new("registers", "sip.registers", Control::Checkbox).hint("sip.registers_hint").advanced(),
    Field::new("port", "sip.port", PORT).hint("sip.port_hint").advanced(),
    Field::new("other_peers", "sip.other_peers", Control::Lines).hint("sip.other_peers_hint").advanced(),
    Field::new("srtp", "sip.srtp", Control::Select { options: SRTP_USES }).hint("sip.srtp_hint").advanced(),
    Field::new("authority", "sip.authority", Control::Textarea)
        .hint("sip.authority_hint")
        .when("transport", &["tls"])
        .advanced(),
    Field::new("certificate", "sip.certificate", Control::Textarea)
        .hint("sip.certificate_hint")
        .when("transport", &["tls"])
        .advanced(),
    Field::new(PRIVATE_KEY, "sip.private_key", Control::Secret)
        .hint("sip.private_key_hint")
        .tied_to("certificate")
        .when("transport", &["tls"])
        .advanced(),
    Field::new("second_transport", "sip.second", Control::Select { options: SECOND_TRANSPORTS })
        .hint("sip.second_hint")
        .advanced(),
    of_second("second_server", "sip.second_server", Control::Server).required(),
    of_second("second_user", "sip.second_user", Control::Text).required(),
    of_second(SECOND_PASSWORD, "sip.second_password", Control::Secret).tied_to("second_server"),
    of_second("second_dial_format", "sip.second_format", Control::Select { options: DIAL_FORMATS }),
    of_second("second_domain", "sip.second_domain", Control::Text),
    of_second("second_auth_user", "sip.second_auth_user", Control::Text),
    of_second("second_registers", "sip.second_registers", Control::Checkbox),
    of_second("second_port", "sip.second_port", PORT).hint("sip.second_port_hint"),
    of_second("second_other_peers", "sip.second_other_peers", Control::Lines),
    of_second("second_srtp", "sip.second_srtp", Control::Select { options: SRTP_USES }),
    of_second_tls("second_authority", "sip.second_authority", Control::Textarea),
    of_second_tls("second_certificate", "sip.second_certificate", Control::Textarea),
    of_second_tls(SECOND_PRIVATE_KEY, "sip.second_private_key", Control::Secret)
        .tied_to("second_certificate"),
];

pub(super) const SIMULATED: &[Field] = &[
    NUMBER,
    NUMBERS,
    CARRIES_AUDIO,
    PREFIXES,
    BARRED_PREFIXES,
    ENABLED,
    RING,
    CALL_RATE,
    CONCURRENT_CALLS,
    CALLS_PER_AGENT,
];
