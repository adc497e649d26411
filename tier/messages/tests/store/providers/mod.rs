//! Sending and receiving through providers.

mod delivery;
mod error_texts;
mod test_messages;
