//! The one way in. A widget, an app and a provider all find their thread by a [`Slot`], and store by [`write`].

mod events;
mod fit;
pub mod media;
mod thread;

pub use events::take;
pub use thread::{Slot, write};
