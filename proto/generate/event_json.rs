//! Generates the type names of events, and `ToJson` for every message that an event contains.

use protox::prost_reflect::{DescriptorPool, FieldDescriptor, Kind, MessageDescriptor};
use std::collections::BTreeSet;
use std::error::Error;

/// The code that `src/event_json/mod.rs` includes.
pub fn generate(pool: &DescriptorPool) -> Result<String, Box<dyn Error>> {
    let event = pool.get_message_by_name("centralita.v1.Event").ok_or("no message Event")?;
    let kinds = event.oneofs().find(|oneof| oneof.name() == "kind").ok_or("no oneof Event.kind")?;
    let mut code =
        "pub(super) fn parts(kind: &Kind) -> (&'static str, &dyn ToJson) { match kind {\n".to_owned();
    for kind in kinds.fields() {
        code += &format!("Kind::{}(fields) => ({:?}, fields),\n", camel(kind.name()), kind.name());
    }
    code += "} }\n";
    let (mut pending, mut done) = (kinds.fields().collect::<Vec<_>>(), BTreeSet::new());
    while let Some(field) = pending.pop() {
        if let Kind::Message(message) = field.kind()
            && done.insert(message.full_name().to_owned())
        {
            code += &to_json(&message);
            pending.extend(message.fields());
        }
    }
    Ok(code)
}

fn to_json(message: &MessageDescriptor) -> String {
    let fields: String = message.fields().map(|field| put(&field)).collect();
    format!(
        "impl ToJson for {} {{ fn to_json(&self) -> Value {{ let mut object = Object::default();\n\
         {fields}object.finish({:?}) }} }}\n",
        path(message.full_name()),
        message.name(),
    )
}

/// The statement that adds one field to `object`.
fn put(field: &FieldDescriptor) -> String {
    let name = field.name();
    let put = |value: &str| match field.kind() {
        Kind::Enum(of) => format!(
            "object.put_enum({name:?}, {value}, |code| {}::try_from(code).unwrap_or_default().as_str_name());\n",
            path(of.full_name())
        ),
        _ => format!("object.put({name:?}, {value});\n"),
    };
    match field.containing_oneof().filter(|oneof| !oneof.is_synthetic()) {
        Some(oneof) => format!(
            "if let Some({}::{}(value)) = &self.r#{} {{ {} }}\n",
            path(oneof.full_name()),
            camel(name),
            oneof.name(),
            put("value")
        ),
        None => put(&format!("&self.r#{name}")),
    }
}

/// The Rust path of a type: `centralita.v1.QueueHours.State` is `crate::v1::queue_hours::State`.
fn path(full_name: &str) -> String {
    let (scope, name) = full_name.rsplit_once('.').unwrap_or_default();
    let modules: Vec<String> = scope.split('.').skip(1).map(snake).collect();
    format!("crate::{}::{}", modules.join("::"), camel(name))
}

fn camel(name: &str) -> String {
    name.split('_').map(|word| word[..1].to_uppercase() + &word[1..]).collect()
}

fn snake(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
    }
    snake
}
