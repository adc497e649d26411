//! Compiles the .proto files with protox: no protoc is needed.

#[path = "generate/event_json.rs"]
mod event_json;

use protox::prost_reflect::DescriptorPool;
use std::error::Error;
use std::path::{Path, PathBuf};

fn main() -> Result<(), Box<dyn Error>> {
    let names =
        ["types", "routing", "agent", "admin", "supervisor", "event_types", "events", "cluster", "access"];
    let files: Vec<String> = names.iter().map(|name| format!("centralita/v1/{name}.proto")).collect();
    println!("cargo:rerun-if-changed=proto");
    let descriptors = protox::compile(&files, ["proto"])?;
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    std::fs::write(out.join("centralita.bin"), prost::Message::encode_to_vec(&descriptors))?;
    let pool = DescriptorPool::from_file_descriptor_set(descriptors.clone())?;
    std::fs::write(out.join("event_json.rs"), event_json::generate(&pool)?)?;
    tonic_prost_build::configure().compile_fds(descriptors)?;
    share_unary_calls(&out.join("centralita.v1.rs"))
}

/// Routes the generated unary calls through `src/unary.rs`, which says why.
fn share_unary_calls(generated: &Path) -> Result<(), Box<dyn Error>> {
    let server = ("grpc.unary(method, req)", "grpc.unary(crate::unary::Method::of(method), req)");
    let client = (
        "self.inner.unary(req, path, codec).await",
        "crate::unary::decode_response(self.inner.unary(crate::unary::encode_request(req), path, codec).await?)",
    );
    let mut code = std::fs::read_to_string(generated)?;
    for (typed, shared) in [server, client] {
        if !code.contains(typed) {
            return Err(format!("tonic no longer generates `{typed}`: adapt share_unary_calls").into());
        }
        code = code.replace(typed, shared);
    }
    Ok(std::fs::write(generated, code)?)
}
