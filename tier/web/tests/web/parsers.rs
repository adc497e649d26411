//! Properties of the parsers and bounds that meet input from outside. `PROPTEST_RNG_SEED` draws other cases.

use access::budget::{Budget, Room, SMALL_BYTES_MAX};
use access::{Network, header, json, protobuf};
use channels::chat::site;
use proptest::collection::{btree_map, vec};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use prost::Message;
use prost::encoding::{WireType, encode_key, encode_varint};
use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor};
use serde_json::Value;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::LazyLock;
use web::{Limits, Origin};

const SEED: u64 = 0x5eed;
const HOST: &str = "[a-v][a-z0-9-]{0,8}(\\.[a-z]{2,5}){1,2}";

fn seeded() -> ProptestConfig {
    let given = ProptestConfig::default();
    let rng_seed =
        if matches!(given.rng_seed, RngSeed::Random) { RngSeed::Fixed(SEED) } else { given.rng_seed };
    ProptestConfig { rng_seed, failure_persistence: None, ..given }
}

/// Pieces of an address in any order, which get further into a parser than random characters do.
fn address_like() -> impl Strategy<Value = String> {
    "(https?|://|//|www\\.|\\*\\.|a\\.example|\\[::1\\]|:80|:443|:\\+1|:99999|[/:@?#,; \r\n'*.Añ]){0,7}"
}

fn document() -> impl Strategy<Value = Value> {
    let text = "[\\[\\]{},:\"\\\\a\n😀]{0,6}";
    let leaf = prop_oneof![
        Just(Value::Null),
        any::<bool>().prop_map(Value::from),
        any::<i64>().prop_map(Value::from),
        any::<u64>().prop_map(Value::from),
        any::<i16>().prop_map(|halves| Value::from(f64::from(halves) / 2.0)),
        text.prop_map(Value::from),
    ];
    leaf.prop_recursive(4, 40, 5, move |inner| {
        prop_oneof![
            vec(inner.clone(), 0..5).prop_map(Value::Array),
            btree_map(text, inner, 0..5).prop_map(Value::from_iter),
        ]
    })
}

fn values(json: &Value) -> usize {
    1 + match json {
        Value::Array(items) => items.iter().map(values).sum(),
        Value::Object(fields) => fields.values().map(values).sum(),
        _ => 0,
    }
}

/// A message with nested lists of messages, of texts and of packed numbers.
static SETTINGS: LazyLock<MessageDescriptor> = LazyLock::new(|| {
    let api = DescriptorPool::decode(proto::DESCRIPTORS).unwrap();
    api.get_message_by_name("centralita.v1.AgentSettings").unwrap()
});

/// Fields with any numbers, nested in each other whatever their kinds.
fn wire() -> impl Strategy<Value = Vec<u8>> {
    vec(0_u8..3, 0..6).prop_recursive(3, 30, 6, |inner| {
        vec((1_u32..7, inner), 0..6).prop_map(|fields| {
            let mut bytes = Vec::new();
            for (number, payload) in fields {
                encode_key(number, WireType::LengthDelimited, &mut bytes);
                encode_varint(payload.len() as u64, &mut bytes);
                bytes.extend(payload);
            }
            bytes
        })
    })
}

fn decoded_fields(message: &DynamicMessage) -> usize {
    let one = |value: &prost_reflect::Value| 1 + value.as_message().map_or(0, decoded_fields);
    let all = |value: &prost_reflect::Value| {
        value.as_list().map_or_else(|| one(value), |items| items.iter().map(one).sum())
    };
    message.fields().map(|(_, value)| all(value)).sum::<usize>() + message.unknown_fields().count()
}

fn caller(peer: IpAddr, forwarded: &[u8]) -> IpAddr {
    let mut headers = hyper::HeaderMap::new();
    headers.insert("x-forwarded-for", forwarded.try_into().unwrap());
    Network::caller(&["10.0.0.0/8".parse().unwrap()], peer, &headers)
}

fn outsider() -> impl Strategy<Value = IpAddr> {
    (11_u8.., any::<[u8; 3]>()).prop_map(|(a, [b, c, d])| IpAddr::from([a, b, c, d]))
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn json_is_read_whole_at_its_bound_and_refused_below(document in document()) {
        let (text, count) = (format!("{document:#}"), values(&document));
        let parsed = json::parse(text.as_bytes(), count).unwrap();
        prop_assert_eq!(parsed.value, document);
        prop_assert!(parsed.tree_bytes <= json::tree_bytes_max(count));
        prop_assert!(matches!(json::parse(text.as_bytes(), count - 1), Err(json::Refusal::TooMany(_))));
    }

    #[test]
    fn damaged_json_is_judged_as_serde_json_does(document in document(), at: prop::sample::Index, byte: u8) {
        let mut bytes = document.to_string().into_bytes();
        *at.get_mut(&mut bytes) = byte;
        let ours = json::parse(&bytes, usize::MAX).ok().map(|parsed| parsed.value);
        prop_assert_eq!(ours, serde_json::from_slice(&bytes).ok());
    }

    #[test]
    fn no_protobuf_decodes_to_more_fields_than_were_counted(bytes in wire()) {
        let counted = protobuf::count(&SETTINGS, &bytes, usize::MAX);
        if let Ok(message) = DynamicMessage::decode(SETTINGS.clone(), bytes.as_slice()) {
            let counted = counted.unwrap();
            prop_assert!(decoded_fields(&message) <= counted);
            prop_assert_eq!(protobuf::count(&SETTINGS, &bytes, counted), Ok(counted));
            prop_assert!(counted == 0 || protobuf::count(&SETTINGS, &bytes, counted - 1).is_err());
        }
    }

    #[test]
    fn each_item_of_a_protobuf_list_counts(caps in 0_usize..50, queues in 0_usize..50, channels in 0_usize..50) {
        let settings = proto::v1::AgentSettings {
            caps: vec![Default::default(); caps],
            queues: vec![String::new(); queues],
            channels: vec![1; channels],
            ..Default::default()
        };
        let list_of_channels = usize::from(channels > 0);
        let counted = protobuf::count(&SETTINGS, &settings.encode_to_vec(), usize::MAX);
        prop_assert_eq!(counted, Ok(caps + queues + channels + list_of_channels));
    }

    #[test]
    fn a_budget_keeps_its_cap_and_leaves_room_for_others(
        steps in vec((0_u8..6, SMALL_BYTES_MAX + 1..16 << 20, any::<bool>()), 0..60),
    ) {
        const CAP: usize = 64 << 20;
        let (budget, mut rooms) = (Budget::new(CAP), Vec::new());
        for (client, bytes, frees) in steps {
            rooms.extend(budget.take(client, bytes).map(|room| (client, room)));
            if let Some((_, room)) = rooms.first_mut().filter(|_| frees) {
                room.shrink(bytes / 2);
            }
            let own: usize = rooms.iter().filter(|(of, _)| *of == client).map(|(_, room)| room.bytes()).sum();
            prop_assert!(own <= CAP / 4 && budget.held_bytes() <= CAP / 4 * 3);
            prop_assert_eq!(budget.held_bytes(), rooms.iter().map(|(_, room)| room.bytes()).sum::<usize>());
            prop_assert!(budget.take(client, SMALL_BYTES_MAX).is_some());
        }
        let flood: Vec<Room> = (0..CAP / SMALL_BYTES_MAX).map_while(|_| budget.take(0_u8, SMALL_BYTES_MAX)).collect();
        prop_assert!(budget.take(1_u8, SMALL_BYTES_MAX).is_some());
        drop((rooms, flood));
        prop_assert_eq!(budget.held_bytes(), 0);
    }

    #[test]
    fn an_account_with_any_number_of_clients_leaves_room_for_another(
        sizes in vec(prop_oneof![1..=SMALL_BYTES_MAX, SMALL_BYTES_MAX..16 << 20], 0..60),
    ) {
        let budget = Budget::new(160 << 20);
        let sizes = sizes.into_iter().chain(std::iter::repeat_n(SMALL_BYTES_MAX, 1_000)).enumerate();
        let rooms: Vec<Room> = sizes.filter_map(|(client, bytes)| budget.take_within(Some("a"), client, bytes)).collect();
        prop_assert!(budget.take_within(Some("b"), "other", 16 << 20).is_some());
        drop(rooms);
        prop_assert!(budget.take_within(Some("a"), "own", 40 << 20).is_some());
    }

    #[test]
    fn a_cookie_is_found_by_its_whole_name(jar in btree_map("[ab_]{1,3}", "[ab_=]{0,5}", 0..8), name in "[ab_]{1,3}") {
        let pairs: Vec<String> = jar.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let lines: Vec<String> = pairs.chunks(3).map(|line| line.join("; ")).collect();
        let found = header::cookie(lines.iter().map(String::as_str), &name);
        prop_assert_eq!(found, jar.get(&name).map_or("", String::as_str));
    }

    #[test]
    fn only_the_bearer_scheme_gives_a_token(scheme in "(?i-u:bearer)|Basic|Bearerñ|\\PC{0,3}", gap in " {1,3}", token in "[!-~]{1,20}") {
        let line = format!("{scheme}{gap}{token}");
        let expected = if scheme.to_lowercase() == "bearer" { token.as_str() } else { "" };
        prop_assert_eq!(header::bearer(&line), expected);
    }

    #[test]
    fn a_caller_cannot_forge_its_address(forged in vec(prop_oneof![32_u8..127, 128_u8..], 0..30), real in outsider(), proxies in 0_usize..3) {
        let chain = [forged, format!(", {real}{}", ", 10.0.0.2".repeat(proxies)).into_bytes()].concat();
        prop_assert_eq!(caller([10, 0, 0, 1].into(), &chain), real);
        prop_assert_eq!(caller([11, 0, 0, 1].into(), &chain), IpAddr::from([11, 0, 0, 1]));
    }

    #[test]
    fn a_network_has_the_addresses_of_its_prefix(base: u32, bits in 0_u32..=32, flipped in 0_u32..32) {
        let network: Network = format!(" {}/{bits} ", Ipv4Addr::from(base)).parse().unwrap();
        let other = Ipv4Addr::from(base ^ (1 << (31 - flipped)));
        for address in [other.into(), other.to_ipv6_mapped().into()] {
            prop_assert_eq!(Network::any_has(&[network], address), flipped >= bits);
        }
    }

    #[test]
    fn a_pasted_site_is_its_host(host in HOST, before in "(https?://)?(www\\.)?", after in "(/[a-z]{0,4})?(\\?a=1,2)?") {
        prop_assert_eq!(site(&format!(" {}{host}{after}", before.to_uppercase())), Ok(host.clone()));
        for between in [", ", ",", " ", ";"] {
            let two = format!("{before}{host}/{between}{before}{host}");
            prop_assert!(site(&two).is_err(), "{}", two);
        }
    }

    #[test]
    fn a_site_is_safe_in_a_header_and_can_be_saved_again(typed in address_like()) {
        if let Ok(saved) = site(&typed) {
            let rest = saved.strip_prefix("*.").unwrap_or(&saved);
            prop_assert!(rest.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-:".contains(&byte)));
            prop_assert_eq!(site(&saved), Ok(saved));
        }
    }

    #[test]
    fn an_origin_keeps_a_port_that_is_not_the_default(host in HOST, secure: bool, port in prop_oneof![Just(80), Just(443), 1_u16..]) {
        let (scheme, default) = if secure { ("https", 443) } else { ("http", 80) };
        let typed = format!("{scheme}://{host}:{port}");
        let expected = if port == default { format!("{scheme}://{host}") } else { typed.clone() };
        let origin = format!("{}/", typed.to_uppercase()).parse::<Origin>().ok();
        prop_assert_eq!(origin.map(|origin| origin.to_string()), Some(expected));
    }

    #[test]
    fn an_origin_can_be_read_again_and_has_a_real_port(rest in address_like(), port in 65_536_u32..) {
        if let Ok(origin) = format!("https://{rest}").parse::<Origin>() {
            prop_assert_eq!(origin.to_string().parse(), Ok(origin));
        }
        let beyond = format!("https://a.example:{port}");
        prop_assert!(beyond.parse::<Origin>().is_err());
    }

    #[test]
    fn a_webhook_has_a_host_and_can_be_read_again(typed in address_like().prop_map(|rest| format!("https://{rest}"))) {
        if let Ok(target) = access::http::target(&typed) {
            let authority = target.authority().unwrap();
            prop_assert!(!authority.host().is_empty() && !authority.as_str().contains(['@', ' ']));
            prop_assert_eq!(access::http::target(&target.to_string()), Ok(target));
        }
    }

    #[test]
    fn limits_change_the_named_ones_alone(calls in 0_u64..1 << 33, mib in 0_u32..200, gap in " ?") {
        let read = format!("user_calls{gap}={gap}{calls},{gap}bodies_mib={mib},").parse::<Limits>().ok();
        let user_calls = u32::try_from(calls).ok().filter(|calls| *calls > 0 && mib >= 64);
        prop_assert_eq!(read, user_calls.map(|user_calls| Limits { user_calls, bodies_mib: mib, ..Limits::default() }));
    }
}
