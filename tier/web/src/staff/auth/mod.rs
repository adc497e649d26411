//! Signing in, and what a signed-in user may do.

pub(crate) mod access;
pub(crate) mod oidc;
pub(crate) mod passwords;
pub(crate) mod sign_in;
