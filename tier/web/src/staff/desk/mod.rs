//! The endpoints of the agent's desk.

pub(crate) mod acts;
pub(crate) mod approved;
pub(crate) mod claims;
pub(crate) mod conversations;
pub(crate) mod desk;
pub(crate) mod dialling;
pub(crate) mod html;
pub(crate) mod inboxes;
pub(crate) mod lines;
pub(crate) mod mentions;
pub(crate) mod outbound;
pub(crate) mod paced;
pub(crate) mod socket;
