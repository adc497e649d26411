//! Integration tests with several nodes in one process. They share one binary to save linking time.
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
