//! The one way in. A widget, an app and a provider all find their thread by a [`Slot`], and store by [`write`].

mod auto_reply;
mod batch;
mod events;
mod fit;
pub mod media;
mod thread;

pub use batch::take_all;
pub use events::take;
pub use thread::{Slot, write};
