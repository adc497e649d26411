//! Keeps relocations in the binary, which `cargo sim tune` needs to reorder its code.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("CARGO_CFG_TARGET_OS").as_deref() == Ok("linux") {
        println!("cargo::rustc-link-arg-bins=-Wl,--emit-relocs");
    }
}
