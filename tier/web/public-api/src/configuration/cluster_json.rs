//! The cluster's settings in files have the JSON form of its gRPC API. These modules are for `#[serde(with)]`.

use super::item::Object;
use prost_reflect::{DynamicMessage, Kind, MessageDescriptor};
use proto::v1;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use serde_path_to_error::{Path, Segment, Track};
use web_base::Caller;
use web_base::cluster::{self, json};

/// A message of the cluster's API.
pub(super) trait Described: prost::Message + Default {
    const NAME: &'static str;
    /// The fields that files do not have.
    const HIDDEN: &'static [&'static str];
}

macro_rules! described {
    ($($message:ident $hidden:tt,)+) => {$(
        impl Described for v1::$message {
            const NAME: &'static str = stringify!($message);
            const HIDDEN: &'static [&'static str] = &$hidden;
        }
    )+};
}

described! {
    DomainSettings ["name"],
    QueueSettings [],
    Policy [],
    Hours [],
    Schedule [],
    TouchpointSettings [],
    Criteria [],
}

pub(super) fn write<T: Described>(message: &T) -> Value {
    json::of(T::NAME, message)
}

/// The fields of a message whose names pass a test. An absent one is `null`.
pub(super) fn fields<T: Described>(message: &T, is_wanted: impl Fn(&String) -> bool) -> Object {
    let mut written = write(message);
    let names: Vec<String> =
        cluster::message(T::NAME).fields().map(|field| field.name().to_owned()).collect();
    names.into_iter().filter(is_wanted).map(|name| (name.clone(), written[&name].take())).collect()
}

fn read<T: Described>(value: &Value) -> Result<T, String> {
    let (message, mut track) = (cluster::message(T::NAME), Track::new());
    match DynamicMessage::deserialize(
        message.clone(),
        serde_path_to_error::Deserializer::new(value, &mut track),
    ) {
        Ok(dynamic) => Ok(dynamic.transcode_to().expect("the descriptor is the message's own")),
        Err(error) => {
            let path = track.path();
            let place = if path.iter().next().is_some() {
                format!("{:.200}: ", path.to_string())
            } else {
                String::new()
            };
            Err(format!("{place}{:.200}. It takes {}", error.to_string(), expected_at(&message, &path)))
        }
    }
}

/// Describes the values that fit at a place in a message.
fn expected_at(message: &MessageDescriptor, path: &Path) -> String {
    let (mut kind, mut unit) = (Kind::Message(message.clone()), "");
    for segment in path {
        if let Segment::Map { key } = segment
            && let Some(field) = kind.as_message().and_then(|message| message.get_field_by_name(key))
        {
            let units = [("_ms", " of milliseconds"), ("_s", " of seconds")];
            unit = units.into_iter().find(|(ending, _)| key.ends_with(ending)).map_or("", |(_, unit)| unit);
            kind = field.kind();
        }
    }
    match kind {
        Kind::Message(message) => {
            let fields: Vec<String> = message.fields().map(|field| field.name().to_owned()).collect();
            format!("an object with these fields: {}", fields.join(", "))
        }
        Kind::Enum(choice) => {
            // The first value stands for none.
            let values: Vec<String> = choice.values().skip(1).map(|value| value.name().to_owned()).collect();
            format!("one of these: {}", values.join(", "))
        }
        Kind::String => "text".to_owned(),
        Kind::Bool => "true or false".to_owned(),
        _ => format!("a whole number{unit}"),
    }
}

/// Calls a method of the service `Admin` in the caller's workspace.
pub(super) async fn call(caller: &Caller, method: &str, request: Value) -> web_base::Result<Value> {
    let mut call = cluster::Rpc::new(&format!("Admin/{method}"), &request)?;
    call.set("domain", &caller.domain.id);
    call.set("supervisor", &caller.user.email);
    caller.admin_cluster().send(&caller.domain.id, &call).await
}

/// For a message whose fields are the item's own. An absent one is written as `null`, so that a file clears it.
pub(super) mod flattened {
    use super::*;

    pub(in super::super) fn serialize<T: Described, S: Serializer>(
        message: &T,
        to: S,
    ) -> Result<S::Ok, S::Error> {
        fields(message, |name| !T::HIDDEN.contains(&name.as_str())).serialize(to)
    }

    pub(in super::super) fn deserialize<'de, T: Described, D: Deserializer<'de>>(
        from: D,
    ) -> Result<T, D::Error> {
        read(&Value::Object(Object::deserialize(from)?)).map_err(D::Error::custom)
    }
}

/// For a message that an item may have.
pub(super) mod optional {
    use super::*;

    pub(in super::super) fn serialize<T: Described, S: Serializer>(
        message: &Option<T>,
        to: S,
    ) -> Result<S::Ok, S::Error> {
        message.as_ref().map(write).serialize(to)
    }

    pub(in super::super) fn deserialize<'de, T: Described, D: Deserializer<'de>>(
        from: D,
    ) -> Result<Option<T>, D::Error> {
        Option::<Value>::deserialize(from)?.as_ref().map(read).transpose().map_err(D::Error::custom)
    }
}
