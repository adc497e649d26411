//! Nodes with TLS and tokens.

mod caller;
mod limits;
mod rotation;
mod scope;
mod stage;
mod table;
mod tokens;
mod wire;
