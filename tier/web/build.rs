//! Compiles the API for apps, and prepares the pages and the manual for embedding.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo:rerun-if-changed=proto\ncargo:rerun-if-changed=../pages");
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    let descriptors = protox::compile(["centralita/apps/v1/apps.proto"], ["proto"])?;
    std::fs::write(out.join("apps.bin"), prost::Message::encode_to_vec(&descriptors))?;
    tonic_prost_build::configure().build_client(false).compile_fds(descriptors)?;

    embed_pages(&out)?;
    embed_manual(&out)
}

fn embed_manual(out: &Path) -> Result<(), Box<dyn Error>> {
    let folder = Path::new("../../docs");
    let rendered = manual::render(folder)?;
    println!("cargo:rerun-if-changed={}", folder.join("SUMMARY.md").display());

    let mut pages = String::new();
    for page in &rendered.pages {
        println!("cargo:rerun-if-changed={}", folder.join(&page.source).display());
        writeln!(pages, "({:?}, {:?}),", page.url, page.html)?;
    }
    std::fs::write(out.join("manual_pages.rs"), format!("&[{pages}]"))?;

    let mut images = String::new();
    for image in &rendered.images {
        writeln!(
            images,
            "({:?}, include_bytes!({:?})),",
            manual::url(image),
            folder.canonicalize()?.join(image)
        )?;
    }
    Ok(std::fs::write(out.join("manual_images.rs"), format!("&[{images}]"))?)
}

fn embed_pages(out: &Path) -> Result<(), Box<dyn Error>> {
    let mut table = String::new();
    for file in files(Path::new("../pages"))? {
        writeln!(table, "({:?}, include_str!({:?})),", file.strip_prefix("../pages")?, file.canonicalize()?)?;
    }
    Ok(std::fs::write(out.join("pages.rs"), format!("&[{table}]"))?)
}

fn files(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in folder.read_dir()? {
        let path = entry?.path();
        if path.is_dir() {
            found.extend(files(&path)?);
        } else if path.extension().is_some_and(|kind| kind == "js" || kind == "css" || kind == "svg") {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}
