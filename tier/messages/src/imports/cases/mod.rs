//! Imports a case, with its dates, messages and ids. An unsolved one appears in the lists, and gets a conversation when
//! an agent takes it or its customer replies.

mod customer;
mod given;
mod late_messages;
mod links;
mod messages;
mod steps;
mod storing;
mod values;
mod work_here;

pub use given::{ImportedCase, ImportedMessage, Rating};
pub use steps::{import, missing_author, missing_messages, preview};
pub use storing::other_customer;
