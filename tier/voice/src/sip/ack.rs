//! Repairs the ACK that rsipstack writes for a 2xx.
//!
//! It escapes the user part of the `Contact` and of each route a second time, so that `%2B34` becomes `%252B34`. RFC 3261,
//! section 12.2.1.1, wants them as they came.

use rsipstack::sip::headers::make_header;
use rsipstack::sip::{Header, Method, SipMessage};
use rsipstack::transaction::endpoint::MessageInspector;
use rsipstack::transport::SipAddr;

use super::dialog::verbatim_uri;

pub struct AckRepair;

impl MessageInspector for AckRepair {
    fn before_send(&self, mut message: SipMessage, _: Option<&SipAddr>) -> SipMessage {
        // A verbatim URI has no scheme, so an ACK that is sent again is not repaired twice.
        if let SipMessage::Request(ack) = &mut message
            && ack.method == Method::Ack
            && ack.uri.scheme.is_some()
        {
            ack.uri = verbatim_uri(&escaped_once(&ack.uri.to_string()));
            for route in ack.headers.iter_mut().filter(|header| matches!(header, Header::Route(_))) {
                *route = make_header("Route", escaped_once(route.value()));
            }
        }
        message
    }

    fn after_received(&self, message: SipMessage, _: Option<&SipAddr>) -> SipMessage {
        message
    }
}

fn escaped_once(uri: &str) -> String {
    match uri.split_once('@') {
        Some((user, host)) => format!("{}@{host}", user.replace("%25", "%")),
        None => uri.to_owned(),
    }
}
