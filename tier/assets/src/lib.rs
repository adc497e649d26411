//! Embeds the pages and the manual in the program.
//!
//! Only the program's `main` uses this crate, so an edit of a page or of the manual recompiles nothing else.

/// Gives the web tier its pages and its manual. Call it before an instance starts.
pub fn install() {
    web::Assets {
        pages: include!(concat!(env!("OUT_DIR"), "/pages.rs")),
        manual_pages: include!(concat!(env!("OUT_DIR"), "/manual_pages.rs")),
        manual_moved: include!(concat!(env!("OUT_DIR"), "/manual_moved.rs")),
        manual_images: include!(concat!(env!("OUT_DIR"), "/manual_images.rs")),
    }
    .install();
}
