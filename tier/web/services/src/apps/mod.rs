//! The API for a company's own app, by gRPC and as JSON.

pub mod grpc;
mod lenient_json;
mod methods;
mod webhook;

pub use webhook::{has_webhook, post, post_test};

#[allow(missing_docs, clippy::all, reason = "generated code; the documentation is in the .proto file")]
mod v1 {
    tonic::include_proto!("centralita.apps.v1");
}

use access::budget::Room;
use axum::extract::Path;
use axum::response::Response;
use futures::stream::{self, BoxStream};
use futures::{StreamExt, TryStreamExt};
use methods::App;
use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor, MethodDescriptor};
use serde_json::Value;
use std::sync::LazyLock;
use tonic::Status;
use v1::apps_server::Apps;
use web_base::cluster::json;
use web_base::http::{self, BODY_MAX, Client, FILE_BODY_MAX, Input, Request};
use web_base::{Problem, Result, Tier};

pub static API: LazyLock<DescriptorPool> = LazyLock::new(|| {
    DescriptorPool::decode(&include_bytes!(concat!(env!("OUT_DIR"), "/apps.bin"))[..])
        .expect("compiled descriptors")
});

type Rpc<T> = std::result::Result<T, Status>;

/// The gRPC service for one request of an app.
struct Service(App);

fn method(name: &str) -> Result<MethodDescriptor> {
    json::method(&API, "centralita.apps.v1.Apps", name)
}

fn body_max(method: &MethodDescriptor) -> usize {
    if matches!(method.name(), "Start" | "Send") { FILE_BODY_MAX } else { BODY_MAX }
}

/// Reserves memory for the largest file before one is read. Other responses reserve theirs once their size is known.
async fn room_for_response(tier: &Tier, client: &Client, method: &MethodDescriptor) -> Result<Option<Room>> {
    if method.name() == "GetFile" {
        tier.bodies.wait(client, FILE_BODY_MAX).await.map(Some)
    } else {
        Ok(None)
    }
}

fn from_json<T: prost::Message + Default>(kind: MessageDescriptor, Input(mut input): Input) -> Result<T> {
    lenient_json::fix(&kind, &mut input);
    let message = json::read(kind, &input)?;
    drop(input);
    message.transcode_to().map_err(Problem::invalid)
}

fn to_json(kind: MessageDescriptor, message: &impl prost::Message) -> Value {
    json::write(
        &DynamicMessage::decode(kind, message.encode_to_vec().as_slice()).expect("a message of this kind"),
    )
}

/// Serves each unary method of [`App`] both by gRPC and as JSON.
macro_rules! serve {
    ($($name:literal => $method:ident($input:ident) -> $output:ident,)*) => {
        #[tonic::async_trait]
        impl Apps for Service {
            $(async fn $method(&self, request: tonic::Request<v1::$input>) -> Rpc<tonic::Response<v1::$output>> {
                Ok(self.0.$method(request.into_inner()).await?.into())
            })*

            type WatchStream = BoxStream<'static, Rpc<v1::Update>>;

            async fn watch(&self, request: tonic::Request<v1::UpdatesRequest>) -> Rpc<tonic::Response<Self::WatchStream>> {
                Ok(watch(self.0.clone(), request.get_ref().after).into())
            }
        }

        pub async fn handle(Path(name): Path<String>, mut request: Request) -> Result<Response> {
            let method = method(&name)?;
            let app = App::admit(&request.tier, http::bearer(request.header("authorization"))).await?;
            request.sender = app.client();
            let kind = method.input();
            let (answer, room) = match name.as_str() {
                $($name => {
                    let input = request.input_as(body_max(&method), |input| from_json(kind, input)).await?;
                    let room = room_for_response(&request.tier, &request.sender, &method).await?;
                    let output = app.$method(input).await?;
                    (http::reply(&to_json(method.output(), &output)), room)
                })*
                _ => return Err(Problem::invalid("a stream needs gRPC: use Poll")),
            };
            http::stream_within_budget(answer, &request.tier.bodies, &request.sender, room).await
        }
    };
}

serve! {
    "Start" => start(StartRequest) -> Thread,
    "Send" => send(SendRequest) -> Thread,
    "Close" => close(CloseRequest) -> Thread,
    "Acknowledge" => acknowledge(AcknowledgeRequest) -> Thread,
    "Rate" => rate(RateRequest) -> Thread,
    "ListMessages" => list_messages(ListMessagesRequest) -> Messages,
    "GetFile" => get_file(GetFileRequest) -> File,
    "Poll" => poll(UpdatesRequest) -> Updates,
}

fn watch(app: App, after: i64) -> BoxStream<'static, Rpc<v1::Update>> {
    let pages = stream::try_unfold((app, after), |(app, after)| async move {
        let updates = app.poll(v1::UpdatesRequest { after }).await?.updates;
        let after = updates.last().map_or(after, |last| last.cursor);
        Rpc::Ok(Some((stream::iter(updates).map(Ok), (app, after))))
    });
    pages.try_flatten().boxed()
}
