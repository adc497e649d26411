//! Repairs and routes the ACK that rsipstack writes for a 2xx.
//!
//! It sends it on the link that the 2xx came by, and takes every route for a loose one. It also escapes the user part of
//! the `Contact` and of each route a second time, so that `%2B34` becomes `%252B34`.
//! RFC 3261, section 12.2.1.1, wants them as they came.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;

use rsipstack::sip::prelude::HeadersExt;
use rsipstack::sip::{Method, Request, SipMessage};

use super::message::parser;
use super::message::route::Routing;
use super::next_hop;
use super::stack::Stack;
use super::transport::{Link, Sending};

pub fn is_owed_for(message: &SipMessage) -> bool {
    let is_success = matches!(message, SipMessage::Response(response) if (200..300).contains(&response.status_code.code()));
    is_success && message.cseq_header().and_then(|header| header.method()).ok() == Some(Method::Invite)
}

/// The link to give rsipstack with a 2xx, in place of the one that it came by.
pub async fn link(stack: Arc<Stack>, came_by: Link, peer: SocketAddr) -> Link {
    Link::of_function(peer, move |bytes| send(stack.clone(), came_by.clone(), bytes)).await
}

fn send(stack: Arc<Stack>, came_by: Link, bytes: Vec<u8>) -> Sending {
    Box::pin(async move {
        let (ack, routing) = repaired(&bytes).ok_or(io::ErrorKind::InvalidData)?;
        let link = next_hop::link(&stack, &routing, came_by).await;
        link.0.send(ack.into(), Some(link.peer())).await.map_err(|_| io::ErrorKind::BrokenPipe.into())
    })
}

fn repaired(bytes: &[u8]) -> Option<(Request, Routing)> {
    let SipMessage::Request(mut ack) = parser::parse(bytes)? else { return None };
    let target = str::from_utf8(bytes.split(|byte| *byte == b' ').nth(1)?).ok()?;
    let routes: Vec<_> = next_hop::routes_of(&ack).iter().map(|route| escaped_once(route)).collect();
    let routing = Routing::new(&escaped_once(target), &routes);
    next_hop::write(&mut ack, &routing);
    Some((ack, routing))
}

fn escaped_once(uri: &str) -> String {
    match uri.split_once('@') {
        Some((user, host)) => format!("{}@{host}", user.replace("%25", "%")),
        None => uri.to_owned(),
    }
}
