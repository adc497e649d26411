//! The public API `centralita.v1`, and the file format of exported logs.

mod event_json;
pub mod log_file;
mod unary;

/// The public API, generated from `proto/centralita/v1`.
#[allow(missing_docs, clippy::all, reason = "generated code; the documentation is in the .proto files")]
pub mod v1 {
    tonic::include_proto!("centralita.v1");
}

/// The trait of all API messages, for callers that need their size or bytes.
pub use prost::Message;

/// The compiled descriptors, for gRPC reflection.
pub const DESCRIPTORS: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/centralita.bin"));
