//! The files that the program embeds. They arrive as data, so that an edit of one does not recompile this crate.

use std::sync::OnceLock;

static INSTALLED: OnceLock<Assets> = OnceLock::new();

/// The pages and the manual.
pub struct Assets {
    /// The scripts, styles and images, by their paths in `tier/pages`.
    pub pages: &'static [(&'static str, &'static str)],
    /// The manual's HTML, by URL path.
    pub manual_pages: &'static [(&'static str, &'static str)],
    /// The earlier and the present URL path of each page of the manual that has moved.
    pub manual_moved: &'static [(&'static str, &'static str)],
    /// The manual's images, by URL path.
    pub manual_images: &'static [(&'static str, &'static [u8])],
}

impl Assets {
    /// Makes these the files that every instance in this process serves. Only the first call counts.
    pub fn install(self) {
        INSTALLED.get_or_init(|| self);
    }

    pub(in crate::http) fn get() -> &'static Self {
        INSTALLED.get().expect("a program that serves pages calls `assets::install` first")
    }
}
