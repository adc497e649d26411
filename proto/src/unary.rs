//! Unary calls pass through tonic as bytes.
//!
//! tonic's framing, compression and body handling are generic over the messages, so the compiler would generate them again
//! for each of some ninety methods, in servers and in clients. `build.rs` has the generated code call these functions, which
//! leave only encoding and decoding to each method. Streams stay typed.

use bytes::{Buf, BufMut, Bytes};
use prost::encoding::{DecodeContext, WireType, skip_field};
use prost::{DecodeError, Message};
use tonic::codegen::BoxFuture;
use tonic::server::UnaryService;
use tonic::{Request, Response, Status};

/// A message that is encoded already, or still.
#[derive(Debug, Default)]
pub(crate) struct Encoded(Bytes);

impl Encoded {
    fn of(message: &impl Message) -> Self {
        Self(message.encode_to_vec().into())
    }

    fn read<M: Message + Default>(self) -> Result<M, Status> {
        M::decode(self.0).map_err(undecodable)
    }
}

/// As tonic answers, and gRPC's table of status codes says.
fn undecodable(error: DecodeError) -> Status {
    Status::internal(error.to_string())
}

impl Message for Encoded {
    fn encode_raw(&self, to: &mut impl BufMut) {
        to.put_slice(&self.0);
    }

    fn merge(&mut self, mut from: impl Buf) -> Result<(), DecodeError> {
        self.0 = from.copy_to_bytes(from.remaining());
        Ok(())
    }

    /// Never called: `merge` takes all bytes.
    fn merge_field(
        &mut self,
        tag: u32,
        kind: WireType,
        from: &mut impl Buf,
        context: DecodeContext,
    ) -> Result<(), DecodeError> {
        skip_field(kind, tag, from, context)
    }

    fn encoded_len(&self) -> usize {
        self.0.len()
    }

    fn clear(&mut self) {
        self.0.clear();
    }
}

pub(crate) fn encode_request(request: Request<impl Message>) -> Request<Encoded> {
    let (metadata, extensions, message) = request.into_parts();
    Request::from_parts(metadata, extensions, Encoded::of(&message))
}

pub(crate) fn decode_response<M: Message + Default>(
    response: Response<Encoded>,
) -> Result<Response<M>, Status> {
    let (metadata, message, extensions) = response.into_parts();
    Ok(Response::from_parts(metadata, message.read()?, extensions))
}

type Answer = BoxFuture<Response<Encoded>, Status>;

/// Any method of a server.
pub(crate) struct Method(Box<dyn FnMut(Request<Encoded>) -> Result<Answer, Status> + Send>);

impl Method {
    pub(crate) fn of<M: Message + Default, S>(mut typed: S) -> Self
    where
        S: UnaryService<M, Response: Message, Future: Send + 'static> + Send + 'static,
    {
        Self(Box::new(move |request| {
            let (metadata, extensions, message) = request.into_parts();
            let answer = typed.call(Request::from_parts(metadata, extensions, message.read()?));
            Ok(Box::pin(async move {
                let (metadata, message, extensions) = answer.await?.into_parts();
                Ok(Response::from_parts(metadata, Encoded::of(&message), extensions))
            }))
        }))
    }
}

impl UnaryService<Encoded> for Method {
    type Response = Encoded;
    type Future = Answer;

    fn call(&mut self, request: Request<Encoded>) -> Answer {
        self.0(request).unwrap_or_else(|status| Box::pin(std::future::ready(Err(status))))
    }
}
