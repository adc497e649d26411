//! The gRPC API: services, methods, messages, fields and enums by their numbers. The types of events are among the fields.

use super::Release;
use prost_reflect::prost::Message;
use prost_reflect::prost_types::field_descriptor_proto::{Label, Type};
use prost_reflect::prost_types::{DescriptorProto, FileDescriptorProto, FileDescriptorSet};
use prost_reflect::{
    DescriptorPool, EnumDescriptor, FieldDescriptor, Kind, MessageDescriptor, MethodDescriptor,
    ServiceDescriptor,
};

/// A compiled descriptor set without comments.
pub(super) const FILE: &str = "api.binpb";

fn files() -> Vec<FileDescriptorProto> {
    let pool = DescriptorPool::decode(proto::DESCRIPTORS).expect("today's API");
    let without_comments =
        |file: &FileDescriptorProto| FileDescriptorProto { source_code_info: None, ..file.clone() };
    pool.file_descriptor_protos().map(without_comments).collect()
}

pub(super) fn today() -> Vec<u8> {
    FileDescriptorSet { file: files() }.encode_to_vec()
}

fn pool(file: Vec<FileDescriptorProto>) -> DescriptorPool {
    DescriptorPool::from_file_descriptor_set(FileDescriptorSet { file }).expect("a sound API")
}

fn released(release: &Release) -> DescriptorPool {
    DescriptorPool::decode(release.read(FILE).as_slice()).expect("the released API")
}

fn kind(kind: Kind) -> String {
    match kind {
        Kind::Message(message) => message.full_name().to_owned(),
        Kind::Enum(one) => one.full_name().to_owned(),
        scalar => format!("{scalar:?}").to_lowercase(),
    }
}

/// All that programs and stored JSON depend on.
fn field(field: &FieldDescriptor) -> String {
    let oneof = field.containing_oneof().filter(|oneof| !oneof.is_synthetic());
    format!(
        "{:?} {} {} = {} (JSON: {}, presence: {}, packed: {}, oneof: {})",
        field.cardinality(),
        kind(field.kind()),
        field.name(),
        field.number(),
        field.json_name(),
        field.supports_presence(),
        field.is_packed(),
        oneof.map_or_else(|| "none".to_owned(), |oneof| oneof.name().to_owned()),
    )
}

/// Notes a difference; `is` is `None` where there is nothing any more.
fn compare(of: &str, was: &str, is: Option<String>, missing: &mut Vec<String>) {
    match is {
        Some(is) if is == was => {}
        Some(is) => missing.push(format!("{of}: was {was}, is {is}")),
        None => missing.push(format!("{of}: no {was}")),
    }
}

fn service(was: &ServiceDescriptor, is: &ServiceDescriptor, missing: &mut Vec<String>) {
    for was in was.methods() {
        let method = |one: &MethodDescriptor| {
            let stream = |streams| if streams { "stream " } else { "" };
            let (takes, gives) = (stream(one.is_client_streaming()), stream(one.is_server_streaming()));
            let (input, output) = (one.input(), one.output());
            format!("{}({takes}{}) returns ({gives}{})", one.name(), input.full_name(), output.full_name())
        };
        let today = is.methods().find(|one| one.name() == was.name());
        compare(is.full_name(), &method(&was), today.as_ref().map(method), missing);
    }
}

fn message(was: &MessageDescriptor, is: &MessageDescriptor, missing: &mut Vec<String>) {
    for was in was.fields() {
        let today = is.get_field(was.number());
        compare(is.full_name(), &field(&was), today.as_ref().map(field), missing);
    }
}

fn one_enum(was: &EnumDescriptor, is: &EnumDescriptor, missing: &mut Vec<String>) {
    for was in was.values() {
        let today =
            is.get_value_by_name(was.name()).map(|value| format!("{} = {}", value.name(), value.number()));
        compare(is.full_name(), &format!("{} = {}", was.name(), was.number()), today, missing);
    }
}

/// What `was` has and `is` lacks, or has otherwise.
fn lost(was: &DescriptorPool, is: &DescriptorPool) -> Vec<String> {
    let mut missing = Vec::new();
    for old in was.services() {
        match is.get_service_by_name(old.full_name()) {
            Some(new) => service(&old, &new, &mut missing),
            None => missing.push(format!("no service {}", old.full_name())),
        }
    }
    for old in was.all_messages() {
        match is.get_message_by_name(old.full_name()) {
            Some(new) => message(&old, &new, &mut missing),
            None => missing.push(format!("no message {}", old.full_name())),
        }
    }
    for old in was.all_enums() {
        match is.get_enum_by_name(old.full_name()) {
            Some(new) => one_enum(&old, &new, &mut missing),
            None => missing.push(format!("no enum {}", old.full_name())),
        }
    }
    missing
}

#[test]
fn every_call_and_field_is_there_and_means_the_same() {
    for release in Release::all() {
        let was = released(&release);
        assert!(was.services().len() >= 6 && was.all_messages().len() > 100, "the released API is whole");
        release.assert_kept("API", &lost(&was, &pool(files())));
    }
}

#[test]
fn a_changed_api_is_noticed() {
    type Change = fn(&mut FileDescriptorProto);
    // A receipt has version = 1, sequence = 2, at_us = 3.
    let changes: [(&str, Change, &str); 7] = [
        ("types", |file| drop(receipt(file).field.remove(1)), "Receipt: no Optional uint64 sequence = 2"),
        ("types", |file| receipt(file).field[1].number = Some(9), "Receipt: no Optional uint64 sequence = 2"),
        ("types", |file| receipt(file).field[1].set_type(Type::String), "is Optional string sequence = 2"),
        (
            "types",
            |file| receipt(file).field[1].set_label(Label::Repeated),
            "is Repeated uint64 sequence = 2",
        ),
        (
            "types",
            |file| {
                let channel =
                    file.enum_type.iter_mut().find(|one| one.name() == "Channel").expect("channels");
                drop(channel.value.pop());
            },
            "Channel: no CHANNEL_DIGITAL_CONNECT = 7",
        ),
        ("routing", |file| drop(file.service[0].method.remove(0)), "Routing: no Start("),
        ("routing", |file| file.service[0].method[0].server_streaming = Some(true), "is Start("),
    ];
    for (name, change, noticed) in changes {
        let mut changed = files();
        let file = changed.iter_mut().find(|file| file.name().ends_with(&format!("/{name}.proto")));
        change(file.expect("one of the files"));
        let missing = lost(&released(&Release::first()), &pool(changed));
        assert!(missing.len() == 1 && missing[0].contains(noticed), "{noticed}: {missing:#?}");
    }
}

fn receipt(file: &mut FileDescriptorProto) -> &mut DescriptorProto {
    file.message_type.iter_mut().find(|one| one.name() == "Receipt").expect("a receipt")
}
