//! Cases: a customer's matter, across its conversations.
//!
//! The cluster routes conversations and knows nothing of cases. A case that leaves the state *open* ends its
//! conversations, and one that comes back starts another. Decisions 0064 and 0073 explain the model.
//!
//! | files | what they hold |
//! | --- | --- |
//! | [`row`], [`settings`] | a case's row, and a workspace's settings for cases |
//! | [`calendar`], [`policy`], [`sla`] | the pure arithmetic of deadlines |
//! | [`policies`], [`recalculation`] | stored SLA policies, and new deadlines after a change |
//! | [`locking`], `changes`, [`content`], `history` | how a transaction reads and changes a case |
//! | `tracking`, `quoted_numbers`, `returning`, `undelivered` | how a case follows its conversations and their messages |
//! | `reopening`, [`detaching`] | how it starts and ends a conversation itself |
//! | `participants`, `shared_threads` | whom its e-mails reach, and in which thread |
//! | `ownership`, `inboxes`, [`taking`] | who owns a case, where it is listed, and how an agent takes it |
//! | [`place`], [`place_facts`], [`check`] | the rule that no case is lost, and its check |
//! | [`actions`], [`relations`], [`links`], [`side_conversations`], `removal`, [`bulk`] | what staff and rules do with cases |
//! | [`opening`], [`replies`] | how another system opens a case, and writes in one |
//! | [`drafts`], [`notices`] | unsent replies, and e-mails to staff |
//! | [`timers`] | warnings, missed deadlines and reminders |
//! | [`lists`] | lists, the inbox, saved views and the backlog by age |
//! | [`backfill`], `erasure` | cases of earlier releases, and the deletion of cases |

pub mod actions;
pub mod backfill;
pub mod bulk;
pub mod calendar;
pub(crate) mod changes;
pub mod check;
pub mod content;
pub mod detaching;
pub mod drafts;
pub(crate) mod erasure;
pub(crate) mod history;
pub(crate) mod inboxes;
pub mod links;
pub mod lists;
pub mod locking;
pub(crate) mod metrics;
pub mod notices;
pub mod opening;
pub(crate) mod ownership;
pub(crate) mod participants;
pub mod place;
pub mod place_facts;
pub mod policies;
pub mod policy;
mod quoted_numbers;
pub mod recalculation;
pub mod relations;
pub(crate) mod removal;
pub(crate) mod reopening;
pub mod replies;
pub(crate) mod returning;
pub mod row;
pub mod settings;
pub(crate) mod shared_threads;
pub mod side_conversations;
pub mod sla;
pub mod state;
pub mod taking;
pub mod timers;
pub(crate) mod tracking;
pub(crate) mod undelivered;
