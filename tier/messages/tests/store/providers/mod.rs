//! Sending and receiving through providers.

mod delivery;
mod error_texts;
mod stored_webhooks;
mod test_messages;
