//! Compiles the API for apps.

use std::error::Error;
use std::path::PathBuf;

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo:rerun-if-changed=../proto");
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    let descriptors = protox::compile(["centralita/apps/v1/apps.proto"], ["../proto"])?;
    std::fs::write(out.join("apps.bin"), prost::Message::encode_to_vec(&descriptors))?;
    Ok(tonic_prost_build::configure().build_client(false).compile_fds(descriptors)?)
}
