//! The bots and models behind an address.

pub mod embeddings;
pub mod openai;
pub mod rasa;
mod server;
pub mod webhook;

pub use server::Server;
