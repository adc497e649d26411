//! The API for a company's own app, by gRPC and as JSON.

mod methods;

#[allow(missing_docs, clippy::all, reason = "generated code; the documentation is in the .proto file")]
mod v1 {
    tonic::include_proto!("centralita.apps.v1");
}

use crate::cluster::json;
use crate::http::{self, FILE_BODY_MAX, Request};
use crate::{Problem, Result, Tier};
use axum::response::Response;
use futures::stream::{self, BoxStream};
use futures::{StreamExt, TryStreamExt};
use methods::App;
use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor};
use serde_json::Value;
use std::sync::{Arc, LazyLock};
use tonic::Status;
use v1::apps_server::{Apps, AppsServer};

pub(crate) static API: LazyLock<DescriptorPool> = LazyLock::new(|| {
    DescriptorPool::decode(&include_bytes!(concat!(env!("OUT_DIR"), "/apps.bin"))[..])
        .expect("compiled descriptors")
});

type Rpc<T> = std::result::Result<T, Status>;

pub(crate) struct Service(Arc<Tier>);

pub(crate) fn grpc(tier: &Arc<Tier>) -> AppsServer<Service> {
    AppsServer::new(Service(Arc::clone(tier))).max_decoding_message_size(FILE_BODY_MAX)
}

impl Service {
    async fn admit<T>(&self, request: &tonic::Request<T>) -> Result<App> {
        let admitted = async {
            if let Some((peer, _)) = request.extensions().get::<(access::tls::Peer, http::Port)>() {
                http::admit(&self.0, peer, request.metadata().as_ref())?;
            }
            App::admit(&self.0, key_of(request)).await
        };
        admitted.await.inspect_err(|problem| self.0.metrics.refused(problem))
    }
}

fn key_of<T>(request: &tonic::Request<T>) -> &str {
    http::bearer(
        request.metadata().get("authorization").and_then(|value| value.to_str().ok()).unwrap_or_default(),
    )
}

fn to_json(kind: MessageDescriptor, message: &impl prost::Message) -> Value {
    json::write(
        &DynamicMessage::decode(kind, message.encode_to_vec().as_slice()).expect("a message of this kind"),
    )
}

/// The body of a webhook.
pub(crate) fn update_json(entry: messages::feed::Entry) -> Value {
    to_json(
        API.get_message_by_name("centralita.apps.v1.Update").expect("a message of the API"),
        &methods::update(entry),
    )
}

/// Serves each unary method of [`App`] in both ways.
macro_rules! serve {
    ($($name:literal => $method:ident($input:ident) -> $output:ident,)*) => {
        #[tonic::async_trait]
        impl Apps for Service {
            $(async fn $method(&self, request: tonic::Request<v1::$input>) -> Rpc<tonic::Response<v1::$output>> {
                let app = self.admit(&request).await?;
                Ok(app.$method(request.into_inner()).await?.into())
            })*

            type WatchStream = BoxStream<'static, Rpc<v1::Update>>;

            async fn watch(&self, request: tonic::Request<v1::UpdatesRequest>) -> Rpc<tonic::Response<Self::WatchStream>> {
                Ok(watch(self.admit(&request).await?, request.get_ref().after).into())
            }
        }

        pub(crate) async fn call(mut request: Request, name: &str) -> Result<Response> {
            let method = json::method(&API, "centralita.apps.v1.Apps", name)?;
            let app = App::admit(&request.tier, http::bearer(request.header("authorization"))).await?;
            let input = json::read(method.input(), &request.input(FILE_BODY_MAX).await?.0)?;
            Ok(http::reply(&match name {
                $($name => to_json(method.output(), &app.$method(input.transcode_to().map_err(Problem::invalid)?).await?),)*
                _ => return Err(Problem::invalid("a stream needs gRPC: use Poll")),
            }))
        }
    };
}

serve! {
    "Start" => start(StartRequest) -> Thread,
    "Send" => send(SendRequest) -> Thread,
    "Close" => close(CloseRequest) -> Thread,
    "Acknowledge" => acknowledge(AcknowledgeRequest) -> Thread,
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
