//! The translated texts that the server writes: reports, e-mails and standard replies.
//!
//! The catalogues are next to the pages' texts, in `tier/pages/texts/LANGUAGE/`, and `languages.json` there lists the
//! languages. Every language has `server-widget.json`, with the texts for chat visitors. A staff language also has
//! `server.json`. A text that a language lacks is shown in English. The catalogues in languages other than English and
//! Spanish are machine-translated.
//!
//! Code names a text with [`text!`], which does not compile unless the English catalogue has the key.

mod language;
mod text;

/// Written by the build script. `KEYS` is sorted, and `TEXTS` is indexed by language and then by key.
mod tables {
    use crate::Language;

    include!(concat!(env!("OUT_DIR"), "/tables.rs"));
}

pub use language::Language;
pub use text::Text;
