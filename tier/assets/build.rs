//! Lists the pages' files, and renders the manual, as tables for the program to embed.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    embed_pages(&out)?;
    embed_manual(&out)
}

fn embed_manual(out: &Path) -> Result<(), Box<dyn Error>> {
    let folder = Path::new("../../docs");
    let rendered = manual::render(folder)?;
    println!("cargo:rerun-if-changed={}", folder.join("SUMMARY.md").display());

    println!("cargo:rerun-if-changed={}", folder.join("book.toml").display());
    std::fs::write(out.join("manual_moved.rs"), format!("&{:?}", rendered.moved))?;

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
    println!("cargo:rerun-if-changed=../pages");
    let folder = Path::new("../pages").canonicalize()?;
    let mut table = String::new();
    let mut files = Vec::new();
    for name in linker::list_files(&folder)? {
        let path = folder.join(&name);
        writeln!(table, "({name:?}, include_str!({path:?})),")?;
        files.push((name, std::fs::read_to_string(path)?));
    }
    // The running program links the pages. This only keeps a module that it would refuse out of the program.
    if let Err(error) = linker::Linker::new(files.iter().map(|(name, text)| (name.as_str(), text.as_str()))) {
        println!("cargo::error={error}");
    }
    Ok(std::fs::write(out.join("pages.rs"), format!("&[{table}]"))?)
}
