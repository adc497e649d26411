//! Nodes in one process. One binary: several would each be linked with all of the crate.
#![allow(missing_docs, reason = "tests are read where they are")]

mod clocks;
mod export;
mod harness;
mod levels;
mod members;
mod moves;
mod one_node;
mod policies;
mod probe;
mod replicas;
mod ring;
mod shares;
mod skills;
mod state_size;
mod three_nodes;
