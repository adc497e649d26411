//! Signing in.

pub mod oidc;
pub(crate) mod passwords;
pub(crate) mod second_factor;
pub mod sign_in;
