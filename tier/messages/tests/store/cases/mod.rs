//! Cases, with a stand-in for the cluster and a mailbox without a server.

mod cluster;
mod import;
mod office;
mod weeks;
