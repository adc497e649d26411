//! Nodes in one process. One binary: several would each be linked with all of the crate.
#![allow(missing_docs, reason = "tests are read where they are")]

mod clocks;
mod domain_quotas;
mod export;
mod feature_levels;
mod harness;
mod members;
mod moves;
mod observer;
mod one_node;
mod policies;
mod replicas;
mod ring_buffer;
mod skills;
mod state_size;
mod three_nodes;
