//! Real nodes as processes. One binary: two dozen would each be linked with all of the product.
#![allow(missing_docs, reason = "tests are read where they are")]

mod addresses;
mod backup;
mod bad_input;
mod callback;
mod channel_rules;
mod client;
mod closed;
mod consult;
mod crash;
mod ctl;
mod demo;
mod devices;
mod doctor;
mod drain;
mod event_types;
mod expected_wait;
mod export_log;
mod forgotten;

mod grow;
mod handling;
mod harness;
mod hours;
mod large_state;
mod monitoring;
mod moves;
#[cfg(feature = "object-store")]
mod object_store;
mod outbound;
mod own_writes;
mod pace;
mod picture;
mod pipe;
mod policies;
mod presence;
mod quorum;
mod reference;
mod released;
mod replicas;
mod ring;
mod settings;
mod shares;
mod single_node;
mod sizes;
mod skills;
mod stubs;
mod three_nodes;
mod told;
mod tour;
mod traces;
mod typed_input;
mod upgrade;
mod waits;
mod weights;
mod zones;
