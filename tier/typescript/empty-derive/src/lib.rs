//! The derive that `#[derive(TS)]` means in a release build.

use proc_macro::TokenStream;

/// Accepts the attributes of `ts-rs`, and generates nothing.
#[proc_macro_derive(TS, attributes(ts))]
pub fn derive_nothing(_: TokenStream) -> TokenStream {
    TokenStream::new()
}
