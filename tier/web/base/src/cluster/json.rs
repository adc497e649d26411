//! Protobuf messages as JSON: with the fields' own names, defaults written out, and numbers as numbers.

use crate::Result;
use crate::http::mistyped;
use prost::Message;
use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor, MethodDescriptor, SerializeOptions};
use serde_json::Value;
use tonic::codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::{Request, Response, Status};

pub fn method(pool: &DescriptorPool, service: &str, name: &str) -> Result<MethodDescriptor> {
    let method = pool
        .get_service_by_name(service)
        .and_then(|service| service.methods().find(|method| method.name() == name));
    method.ok_or_else(crate::http::no_such_endpoint)
}

pub fn read(kind: MessageDescriptor, json: &Value) -> Result<DynamicMessage> {
    let mut track = serde_path_to_error::Track::new();
    let message = DynamicMessage::deserialize(kind, serde_path_to_error::Deserializer::new(json, &mut track));
    message.map_err(|error| match track.path() {
        path if path.iter().next().is_some() => mistyped(path, error),
        _ => mistyped("the request is malformed", error),
    })
}

pub fn write(message: &DynamicMessage) -> Value {
    let options = SerializeOptions::new()
        .use_proto_field_name(true)
        .skip_default_fields(false)
        .stringify_64_bit_integers(false);
    message
        .serialize_with_options(serde_json::value::Serializer, &options)
        .expect("the API has no types that can fail")
}

type Rpc<T> = std::result::Result<T, Status>;

pub(super) async fn unary(
    channel: client::Link,
    method: MethodDescriptor,
    request: DynamicMessage,
) -> Rpc<Response<DynamicMessage>> {
    let path = format!("/{}/{}", method.parent_service().full_name(), method.name())
        .parse()
        .expect("names make a path");
    let mut grpc = tonic::client::Grpc::new(channel);
    grpc.ready().await.map_err(|error| Status::unavailable(error.to_string()))?;
    grpc.unary(Request::new(request), path, Dynamic(method.output())).await
}

/// The codec of a request with this response.
#[derive(Clone)]
struct Dynamic(MessageDescriptor);

impl Codec for Dynamic {
    type Encode = DynamicMessage;
    type Decode = DynamicMessage;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        self.clone()
    }

    fn decoder(&mut self) -> Self {
        self.clone()
    }
}

impl Encoder for Dynamic {
    type Item = DynamicMessage;
    type Error = Status;

    fn encode(&mut self, message: DynamicMessage, to: &mut EncodeBuf<'_>) -> Rpc<()> {
        message.encode(to).map_err(|error| Status::internal(error.to_string()))
    }
}

impl Decoder for Dynamic {
    type Item = DynamicMessage;
    type Error = Status;

    fn decode(&mut self, from: &mut DecodeBuf<'_>) -> Rpc<Option<DynamicMessage>> {
        DynamicMessage::decode(self.0.clone(), from)
            .map(Some)
            .map_err(|error| Status::internal(error.to_string()))
    }
}

/// The JSON of a message of the cluster's API, whose type has this name.
pub fn of(name: &str, message: &impl prost::Message) -> Value {
    let mut dynamic = DynamicMessage::new(super::message(name));
    dynamic.transcode_from(message).expect("the descriptor is the message's own");
    write(&dynamic)
}
