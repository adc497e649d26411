//! History that did not happen in this centre: simulated days, or the call log of another system. It is facts alone, without
//! conversations or contacts.

mod bulk;
mod call_log;
mod facts;
mod load;
mod model;
mod note;

pub use call_log::{Call, CallLog, Ids, Service};
pub use facts::{BotTalk, Closure, Facts, Journey, Leg, Offer, Presence, Rating, Survey, Tagging, Traffic};
pub use load::Load;
pub use model::{Agent, Centre, Flow, Queue, Touchpoint, simulate};
pub use note::{Note, Progress, Source, note};
