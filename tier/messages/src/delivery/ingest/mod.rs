//! The one way in. A widget, an app and a provider all find their thread by a [`Slot`], and store by [`write`].

mod auto_reply;
mod batch;
mod events;
mod farewell;
mod fit;
mod keywords;
pub mod media;
mod release;
mod sender;
mod statuses;
mod thread;
mod written;

pub use batch::{only_customer, take_all, take_all_in_order};
pub use events::take;
pub use release::release;
pub use sender::name_sender;
pub use thread::{Slot, write};
