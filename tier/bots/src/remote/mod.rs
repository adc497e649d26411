//! The bots and models that are reached over HTTP.

pub mod embeddings;
pub mod errors;
pub mod openai;
pub mod rasa;
mod reply_limits;
mod retry_after;
mod server;
pub mod speech;
pub mod webhook;

pub use server::{NoPauses, Pauses, Server};
