//! Cargo cannot choose features by profile, so a release build that selects this package gets a warning.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if std::env::var("PROFILE").as_deref() == Ok("release") {
        println!(
            "cargo::warning=this build has tokio's unused test clock: for production, add `-p centralita-node`"
        );
    }
}
