//! Any message of the API as JSON and back, from its descriptor. Field names are those of the
//! .proto files; numbers stay numbers.

use node::failure::{Failure, Kind};
use node::terminal;
use prost::Message;
use prost_reflect::{
    DescriptorPool, DynamicMessage, FieldDescriptor, Kind as Field, MessageDescriptor, SerializeOptions,
    Value as Part,
};
use serde_json::Value;
use std::borrow::Cow;
use std::sync::OnceLock;

pub(super) fn descriptor(name: &str) -> Result<MessageDescriptor, Failure> {
    static POOL: OnceLock<Option<DescriptorPool>> = OnceLock::new();
    let bug = || Failure::new(Kind::Other, format!("bug: no descriptor of {name}"));
    let pool = POOL.get_or_init(|| DescriptorPool::decode(proto::DESCRIPTORS).ok());
    let pool = pool.as_ref().ok_or_else(bug)?;
    pool.get_message_by_name(&format!("centralita.v1.{name}")).ok_or_else(bug)
}

/// A message as JSON; `name` is its name in the API.
pub(super) fn to_json(name: &str, message: &impl Message) -> Result<Value, Failure> {
    let bug = |error: &dyn std::fmt::Display| Failure::new(Kind::Other, format!("bug: {name}: {error}"));
    let dynamic = DynamicMessage::decode(descriptor(name)?, message.encode_to_vec().as_slice())
        .map_err(|error| bug(&error))?;
    let options = SerializeOptions::new()
        .use_proto_field_name(true)
        .skip_default_fields(false)
        .stringify_64_bit_integers(false);
    dynamic.serialize_with_options(serde_json::value::Serializer, &options).map_err(|error| bug(&error))
}

/// A message with every text in it as a terminal can show it on one line.
pub(super) fn printable<M: Message + Default>(name: &str, message: &M) -> Result<M, Failure> {
    let bug = |error: &dyn std::fmt::Display| Failure::new(Kind::Other, format!("bug: {name}: {error}"));
    let mut dynamic = DynamicMessage::decode(descriptor(name)?, message.encode_to_vec().as_slice())
        .map_err(|error| bug(&error))?;
    dynamic.fields_mut().for_each(|(_, part)| escape(part));
    M::decode(dynamic.encode_to_vec().as_slice()).map_err(|error| bug(&error))
}

fn escape(part: &mut Part) {
    match part {
        Part::String(text) => {
            if let Cow::Owned(shown) = terminal::line(text) {
                *text = shown;
            }
        }
        Part::Message(message) => message.fields_mut().for_each(|(_, part)| escape(part)),
        Part::List(parts) => parts.iter_mut().for_each(escape),
        // The API has no maps.
        _ => {}
    }
}

/// The fields of a message, with the values of those that are one of a list.
fn fields(message: &MessageDescriptor) -> String {
    let field = |field: FieldDescriptor| match field.kind() {
        Field::Enum(of) => {
            let values: Vec<String> = of.values().skip(1).map(|value| value.name().to_owned()).collect();
            format!("{} ({})", field.name(), values.join(", "))
        }
        _ => field.name().to_owned(),
    };
    format!("{} has: {}", message.name(), message.fields().map(field).collect::<Vec<_>>().join(", "))
}

/// A message from JSON as a person wrote it.
pub(super) fn from_json<M: Message + Default>(name: &str, text: &str) -> Result<M, Failure> {
    let mut reader = serde_json::Deserializer::from_str(text);
    let bad = |error: &dyn std::fmt::Display| {
        Failure::new(Kind::Config, format!("not a {name}: {error}"))
            .remedy(descriptor(name).map(|known| fields(&known)).unwrap_or_default())
    };
    let dynamic = DynamicMessage::deserialize(descriptor(name)?, &mut reader).map_err(|error| bad(&error))?;
    reader.end().map_err(|error| bad(&error))?;
    M::decode(dynamic.encode_to_vec().as_slice()).map_err(|error| bad(&error))
}

/// A message with some of its fields changed, as a person wrote them in JSON; all others stay, also of messages within it. Lists are
/// replaced as a whole, and of fields that exclude each other the one that is written takes the place of the others.
pub(super) fn overlay<M: Message + Default>(name: &str, present: &M, changes: &str) -> Result<M, Failure> {
    // As it stands alone, so that what is wrong is said of what was written.
    from_json::<M>(name, changes)?;
    let mut all = to_json(name, present)?;
    lay_over(&descriptor(name)?, &mut all, serde_json::from_str(changes).unwrap_or_default());
    from_json(name, &all.to_string())
}

pub(super) fn lay_over(descriptor: &MessageDescriptor, all: &mut Value, written: Value) {
    let (Some(all), Value::Object(written)) = (all.as_object_mut(), written) else { return };
    for (field, value) in written {
        let known =
            descriptor.get_field_by_name(&field).or_else(|| descriptor.get_field_by_json_name(&field));
        let Some(known) = known else { continue };
        let name = known.name();
        for other in known.containing_oneof().into_iter().flat_map(|one| one.fields().collect::<Vec<_>>()) {
            if other.name() != name {
                all.remove(other.name());
            }
        }
        match (known.kind(), all.get_mut(name)) {
            (Field::Message(within), Some(present)) if present.is_object() && value.is_object() => {
                lay_over(&within, present, value);
            }
            _ => drop(all.insert(name.to_owned(), value)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proto::v1;

    #[test]
    fn there_and_back() {
        let settings = v1::QueueSettings {
            name: "sales".into(),
            pick: v1::PickPolicy::LeastLoaded.into(),
            waiting_max: Some(7),
            ..Default::default()
        };
        let json = to_json("QueueSettings", &settings).expect("known");
        assert_eq!(json["waiting_max"], 7);
        assert_eq!(json["pick"], "PICK_POLICY_LEAST_LOADED");
        let back: v1::QueueSettings = from_json("QueueSettings", &json.to_string()).expect("the same");
        assert_eq!(back, settings);
        let failure = from_json::<v1::QueueSettings>("QueueSettings", r#"{"pik": 1}"#).unwrap_err();
        assert!(failure.message.contains("pik"), "{failure}");
    }

    #[test]
    fn every_text_of_a_message_can_be_printed() {
        let agent = v1::Agent {
            id: "agent_1_1".into(),
            settings: Some(v1::AgentSettings { name: "\u{1b}[2J".into(), ..Default::default() }),
            skills: vec![v1::Skill { name: "a\nb".into(), level: 7 }],
            ..Default::default()
        };
        let shown = printable("Agent", &agent).expect("known");
        let settings = Some(v1::AgentSettings { name: "\\u001b[2J".into(), ..Default::default() });
        let skills = vec![v1::Skill { name: "a\\nb".into(), level: 7 }];
        assert_eq!(shown, v1::Agent { settings, skills, ..agent });
    }

    #[test]
    fn what_is_written_changes_and_the_rest_stays() {
        use v1::touchpoint_settings::{Mode, Simplified, ToQueue};
        let settings = v1::TouchpointSettings {
            address: "+34900".into(),
            channel: v1::Channel::Email.into(),
            mode: Some(Mode::ToQueue(ToQueue {
                queues: vec!["queue_1_1".into()],
                priority: 2,
                accept: None,
            })),
        };
        let changed = |json: &str| overlay::<v1::TouchpointSettings>("TouchpointSettings", &settings, json);
        let other = v1::TouchpointSettings { address: "+34901".into(), ..settings.clone() };
        assert_eq!(changed(r#"{"address": "+34901"}"#).expect("sound"), other);
        let mode = Some(Mode::Simplified(Simplified { queues: vec!["queue_1_2".into()] }));
        let other = v1::TouchpointSettings { mode, ..settings.clone() };
        assert_eq!(changed(r#"{"simplified": {"queues": ["queue_1_2"]}}"#).expect("sound"), other);
        assert_eq!(changed("{}").expect("sound"), settings);
        let mode =
            Some(Mode::ToQueue(ToQueue { queues: vec!["queue_1_2".into()], priority: 2, accept: None }));
        let other = v1::TouchpointSettings { mode, ..settings.clone() };
        assert_eq!(changed(r#"{"to_queue": {"queues": ["queue_1_2"]}}"#).expect("sound"), other);
        let agent =
            v1::AgentSettings { capacity: Some(60), queues: vec!["queue_1_1".into()], ..Default::default() };
        let changed =
            overlay::<v1::AgentSettings>("AgentSettings", &agent, r#"{"queues": [], "capacity": 0}"#);
        assert_eq!(changed.expect("sound"), v1::AgentSettings { capacity: Some(0), ..Default::default() });
        assert!(
            overlay("AgentSettings", &agent, r#"{"capacty": 1}"#).unwrap_err().message.contains("capacty")
        );
    }
}
