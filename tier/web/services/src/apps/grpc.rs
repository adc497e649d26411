//! The entry to the gRPC service. It checks the key and the size of the message before anything is decoded.

use super::methods::App;
use super::v1::apps_server::AppsServer;
use super::{Service, body_max, method, room_for_response};
use access::protobuf::{self, PREFIX_BYTES, Prefix};
use access::tls::Peer;
use axum::body::Body;
use axum::extract::{Extension, Request, State};
use axum::http::header::AUTHORIZATION;
use axum::response::Response;
use prost_reflect::{MessageDescriptor, MethodDescriptor};
use std::sync::Arc;
use tonic::Status;
use tonic::codegen::Service as _;
use web_base::http::{self, BufferedBody, FILE_BODY_MAX, Framing, Port, RequestBody, VALUES_MAX};
use web_base::{Problem, Result, Tier};

/// A decoded field with its place in a list or map.
const FIELD_BYTES: usize = 160;

pub async fn handle(
    State(tier): State<Arc<Tier>>,
    Extension((peer, _)): Extension<(Peer, Port)>,
    request: Request,
) -> Response {
    let Ok(method) = method(request.uri().path().rsplit('/').next().unwrap_or_default()) else {
        return Status::unimplemented("no such method").into_http();
    };
    call(&tier, &peer, &method, request).await.unwrap_or_else(|problem| {
        tier.metrics.refused(&problem);
        Status::from(problem).into_http()
    })
}

async fn call(
    tier: &Arc<Tier>,
    peer: &Peer,
    method: &MethodDescriptor,
    request: Request,
) -> Result<Response> {
    let (head, body) = request.into_parts();
    let mut incoming = RequestBody::new(&head, body);
    http::admit(tier, peer, &head.headers)?;
    let authorization = head.headers.get(AUTHORIZATION).and_then(|value| value.to_str().ok());
    let app = App::admit(tier, http::bearer(authorization.unwrap_or_default())).await?;
    let client = app.client();

    let whole = incoming.read(&tier.bodies, &client, Framing::Grpc, body_max(method));
    let BufferedBody { bytes, room: _message_room } =
        tokio::time::timeout(http::REQUEST_MAX, whole).await.map_err(|_| http::too_slow())??;
    let _fields_room = tier.bodies.take(&client, fields(&method.input(), &bytes)? * FIELD_BYTES)?;
    let answer_room = room_for_response(tier, &client, method).await?;

    let mut server = AppsServer::new(Service(app)).max_decoding_message_size(FILE_BODY_MAX);
    let Ok(answer) = server.call(Request::from_parts(head, Body::from(bytes))).await;
    let answer = answer.map(Body::new);
    // A refusal has no body.
    if method.is_server_streaming() || answer.headers().contains_key(Status::GRPC_STATUS) {
        return Ok(answer);
    }
    http::stream_within_budget(answer, &tier.bodies, &client, answer_room).await
}

/// The number of fields in a body, which must be one message.
fn fields(kind: &MessageDescriptor, body: &[u8]) -> Result<usize> {
    let prefix = Prefix::read(body).filter(|prefix| PREFIX_BYTES + prefix.length == body.len());
    if prefix.ok_or_else(|| Problem::invalid("the request must be one gRPC message"))?.is_compressed {
        // The service accepts no compression, and refuses it in gRPC's own way.
        return Ok(0);
    }
    protobuf::count(kind, &body[PREFIX_BYTES..], VALUES_MAX)
        .map_err(|refusal| Problem::invalid(format!("the request {refusal}")))
}
