//! Real servers and clients on loopback.

mod browser;
mod control;
mod fixture;
mod phones;
mod protocol;
