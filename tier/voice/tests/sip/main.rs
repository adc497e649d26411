//! The SIP dialer against an exchange that is written by hand, over loopback. Real phones are in `./test voice`.

mod calls;
mod guards;
mod line;
mod message;
mod pbx;
