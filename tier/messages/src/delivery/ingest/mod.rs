//! Stores incoming messages. The widget, apps and providers all find their thread by a [`Slot`], and store by
//! [`write`].

mod auto_reply;
mod batch;
mod email_threading;
mod events;
pub mod media;
mod opt_out_keywords;
mod provider_message;
mod release;
mod sender;
pub(crate) mod size_limits;
mod statuses;
mod thanks_after_close;
mod thread_writing;

pub use batch::{only_customer, take_all, take_all_in_order};
pub use events::take;
pub use release::release;
pub use sender::{has_open_conversation, name_sender};
pub use thread_writing::{Slot, write};
