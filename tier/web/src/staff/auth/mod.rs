//! Signing in, and what a signed-in user may do.

pub(crate) mod access;
pub(crate) mod caller;
mod granting;
pub(crate) mod oidc;
pub(crate) mod passwords;
pub(crate) mod second_factor;
pub(crate) mod sign_in;
