//! The SIP dialer against a scripted PBX, over loopback. Real phones are in `./test voice`.

mod calls;
mod checks;
mod extensions;
mod failover;
mod guards;
mod media_server;
mod message;
mod pbx;
mod registration;
mod routes;
mod srv;
mod standbys;
mod takeover;
mod traces;
