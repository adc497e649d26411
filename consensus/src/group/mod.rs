//! One replicated group on this node.

mod activity;
mod batcher;
mod clock;
mod export;
mod handle;
mod leadership;
mod load_meter;
mod machine;
mod members;
mod quiescence;
mod replica;
mod replica_status;
mod view;

pub(crate) use activity::Activity;
pub(crate) use clock::LogClock;
pub use export::{Export, Exported};
pub use handle::{Group, GroupStatus};
pub(crate) use load_meter::LOAD_IDLE;
pub(crate) use machine::Machine;
pub use members::{GroupMember, GroupMembers, MemberChange};
pub(crate) use quiescence::{Line, Lines, Orders, Push, Quiescence, Rules, Timers};
pub(crate) use replica::{Started, start};
pub(crate) use replica_status::Standing;
pub(crate) use view::View;
