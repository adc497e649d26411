//! Cases: a customer's matter, across its conversations.
//!
//! The cluster routes conversations and knows nothing of cases. A case that leaves the state *open* ends its
//! conversations, and one that comes back starts another. Decision 0064 explains the model.
//!
//! | files | what they hold |
//! | --- | --- |
//! | [`row`], [`settings`] | a case's row, and a workspace's settings for cases |
//! | [`calendar`], [`policy`], [`sla`] | the pure arithmetic of deadlines |
//! | [`policies`], [`recalculation`] | stored SLA policies, and new deadlines after a change |
//! | [`locking`], `changes`, [`content`] | how a transaction reads and changes a case |
//! | `tracking`, `quoted_numbers`, `returning` | how a case follows its conversations, and where it waits when it comes back |
//! | [`actions`], [`relations`], [`side_conversations`] | what staff and rules do with a case |
//! | [`timers`] | warnings, missed deadlines and reminders |
//! | [`lists`] | lists, saved views and the backlog by age |
//! | [`backfill`], [`import`], `erasure` | cases of earlier releases and of other systems, and their deletion |

pub mod actions;
pub mod backfill;
pub mod calendar;
pub(crate) mod changes;
pub mod content;
pub(crate) mod erasure;
pub mod import;
pub mod lists;
pub mod locking;
pub(crate) mod metrics;
pub mod policies;
pub mod policy;
mod quoted_numbers;
pub mod recalculation;
pub mod relations;
pub(crate) mod returning;
pub mod row;
pub mod settings;
pub mod side_conversations;
pub mod sla;
pub mod state;
pub mod timers;
pub(crate) mod tracking;
