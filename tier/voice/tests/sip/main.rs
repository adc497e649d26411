//! The SIP dialer against a scripted PBX, over loopback. Real phones are in `./test voice`.

mod calls;
mod guards;
mod message;
mod pbx;
mod registration;
