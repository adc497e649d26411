//! Parses bytes into SIP messages, within size limits, and reads their headers.

use rsipstack::sip::prelude::HeadersExt;
use rsipstack::sip::{Headers, SipMessage};

/// Ten times an INVITE with many codecs and routes.
pub const MESSAGE_BYTES_MAX: usize = 16 * 1024;
const HEAD_END: &[u8] = b"\r\n\r\n";

/// A stream contains something that is not a message, so the start of the next one cannot be found.
#[derive(Debug, PartialEq, Eq)]
pub struct FramingError;

/// Takes the first whole message from what a stream has delivered.
pub fn take_frame(buffer: &mut Vec<u8>) -> Result<Option<Vec<u8>>, FramingError> {
    let keep_alive = buffer.iter().take_while(|byte| b"\r\n".contains(byte)).count();
    buffer.drain(..keep_alive);
    let Some(head_len) = head_len(buffer) else {
        return if buffer.len() > MESSAGE_BYTES_MAX { Err(FramingError) } else { Ok(None) };
    };
    let body_len = content_length(&String::from_utf8_lossy(&buffer[..head_len]))?.unwrap_or(0);
    let len = head_len.saturating_add(body_len);
    if len > MESSAGE_BYTES_MAX {
        return Err(FramingError);
    }
    Ok((buffer.len() >= len).then(|| buffer.drain(..len).collect()))
}

/// Reads a datagram or a frame. `None` if it is too large, malformed, or lacks what a response needs.
pub fn parse(bytes: &[u8]) -> Option<SipMessage> {
    if bytes.len() > MESSAGE_BYTES_MAX {
        return None;
    }
    let (head, rest) = bytes.split_at(head_len(bytes)?);
    // Old PBXs write names in Latin-1, at which the parser would drop all further headers.
    let head = String::from_utf8_lossy(head);
    if head.split("\r\n").any(|line| line.contains(|sign: char| sign.is_ascii_control() && sign != '\t')) {
        return None;
    }
    let body = rest.get(..content_length(&head).ok()?.unwrap_or(rest.len()))?.to_vec();
    let mut message = SipMessage::try_from(head.as_bytes()).ok()?;
    message.to_header().ok()?.tag().ok()?;
    let method = message.cseq_header().ok()?.method().ok()?;
    match &mut message {
        SipMessage::Request(request) if request.method != method => return None,
        SipMessage::Request(request) => request.body = body,
        SipMessage::Response(response) => response.body = body,
    }
    Some(message)
}

fn head_len(bytes: &[u8]) -> Option<usize> {
    bytes.windows(HEAD_END.len()).position(|window| window == HEAD_END).map(|start| start + HEAD_END.len())
}

fn content_length(head: &str) -> Result<Option<usize>, FramingError> {
    let is_length =
        |name: &str| name.eq_ignore_ascii_case("content-length") || name.eq_ignore_ascii_case("l");
    let header =
        head.lines().filter_map(|line| line.split_once(':')).find(|(name, _)| is_length(name.trim_end()));
    header.map(|(_, value)| value.trim().parse().map_err(|_| FramingError)).transpose()
}

/// The values of all headers of a name.
pub fn values<'a>(headers: &'a Headers, name: &str) -> impl Iterator<Item = &'a str> {
    headers.iter().filter(move |header| header.name().eq_ignore_ascii_case(name)).map(|header| header.value())
}

/// The value of the first header of a name, or an empty text.
pub fn value<'a>(headers: &'a Headers, name: &str) -> &'a str {
    values(headers, name).next().unwrap_or_default()
}

/// The number in `CSeq`.
pub fn sequence(message: &impl HeadersExt) -> u32 {
    message.cseq_header().and_then(|header| header.seq()).unwrap_or_default()
}

/// The extensions that a header such as `Require` or `Supported` lists.
pub fn extensions<'a>(headers: &'a Headers, name: &str) -> impl Iterator<Item = &'a str> {
    values(headers, name).flat_map(|list| list.split(',')).map(str::trim).filter(|entry| !entry.is_empty())
}

/// Whether a message demands reliable provisional responses, or is one (RFC 3262).
pub fn requires_prack(headers: &Headers) -> bool {
    extensions(headers, "Require").any(|extension| extension == "100rel")
}
