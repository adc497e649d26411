//! What a PBX sends: SIP as a datagram and as a stream, and the SDP in it. No socket is opened.

#![no_main]

#[allow(dead_code)]
mod sip;

use voice::{Arrival, Attempt, Caller, End, Header, Mismatch, Name, Number, Party, Prefixes, Reason, Trunk};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    sip::read_stream(bytes);
    sip::read_message(bytes);
    sip::negotiate(bytes);
    sip::negotiate_with_server(bytes);
});
