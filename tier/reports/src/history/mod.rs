//! History that did not happen in this centre: simulated days, or the call log of another system. It is facts alone, without
//! conversations or contacts.

mod bulk;
mod call_log;
mod facts;
mod load;
mod note;

pub use call_log::{Call, CallLog, Ids, Service};
pub use facts::{
    BacklogHour, BotTalk, CAPACITY, Closure, Facts, Journey, JourneyOutcome, Leg, Offer, Presence,
    QualityScore, Rating, SlaResult, Solution, Survey, Tagging, Traffic,
};
pub use load::Load;
pub use note::{Note, Progress, Source, note};
