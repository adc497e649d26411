//! Compiles the .proto files with protox: no protoc is needed.

#[path = "generate/event_json.rs"]
mod event_json;

use protox::prost_reflect::DescriptorPool;
use std::error::Error;
use std::path::PathBuf;

fn main() -> Result<(), Box<dyn Error>> {
    let names = ["types", "routing", "agent", "admin", "supervisor", "event_types", "events", "cluster"];
    let files: Vec<String> = names.iter().map(|name| format!("centralita/v1/{name}.proto")).collect();
    println!("cargo:rerun-if-changed=proto");
    let descriptors = protox::compile(&files, ["proto"])?;
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    std::fs::write(out.join("centralita.bin"), prost::Message::encode_to_vec(&descriptors))?;
    let pool = DescriptorPool::from_file_descriptor_set(descriptors.clone())?;
    std::fs::write(out.join("event_json.rs"), event_json::generate(&pool)?)?;
    tonic_prost_build::configure().compile_fds(descriptors)?;
    Ok(())
}
