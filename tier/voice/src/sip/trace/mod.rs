//! Collects the SIP messages of each call, for a trace that an administrator can send to the carrier.

mod masking;

use std::collections::{HashMap, VecDeque};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};

use rsipstack::sip::SipMessage;
use tokio::time::Instant;

use super::Account;
use super::account::TraceSink;
use super::message::{caller_id, parser};
use crate::{Number, PARTIES_MAX};
use masking::Mask;

/// A call that has ended gets its trace after so much quiet. A BYE is repeated every 4 s at the slowest.
const QUIET_TIME: Duration = Duration::from_secs(5);
/// A long call keeps its first messages and its last.
const START_BYTES_MAX: usize = 8 * 1024;
const END_BYTES_MAX: usize = parser::MESSAGE_BYTES_MAX;
/// Calls that were refused or have just ended are no parties.
const CALLS_MAX: usize = PARTIES_MAX + 1_000;
const CALL_ID_BYTES_MAX: usize = 256;

/// The way that a message took.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    /// From us to the PBX.
    Sent,
    /// From the PBX to us.
    Received,
}

/// The messages of a call that has ended. They leave it only through [`Self::masked`].
pub struct RawTrace {
    call_id: String,
    start: Vec<Message>,
    left_out: usize,
    end: VecDeque<Message>,
    last_at: Instant,
    /// The account's own name and number, which are not masked.
    own: Arc<[String]>,
}

struct Message {
    at: SystemTime,
    way: Way,
    peer: SocketAddr,
    bytes: Vec<u8>,
}

/// A call's messages without secrets, names or customers' numbers.
#[derive(Debug)]
pub struct CallTrace {
    /// Masked if it contains a number.
    pub call_id: String,
    /// The status of the last final response to an INVITE before the call was answered, or of that answer.
    pub status: Option<u16>,
    /// There is at least one, and the first is an INVITE.
    pub messages: Vec<TracedMessage>,
}

/// A message of a [`CallTrace`].
#[derive(Debug)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct TracedMessage {
    pub at: SystemTime,
    pub way: Way,
    pub peer: SocketAddr,
    /// The number of messages just before it for which there was no room.
    pub left_out_before: usize,
    pub text: String,
}

impl RawTrace {
    fn add(&mut self, message: Message) {
        let size = |message: &Message| message.bytes.len();
        self.last_at = Instant::now();
        let fits_start = self.start.iter().map(size).sum::<usize>() + size(&message) <= START_BYTES_MAX;
        if self.start.is_empty() || (fits_start && self.end.is_empty()) {
            return self.start.push(message);
        }
        self.end.push_back(message);
        while self.end.len() > 1 && self.end.iter().map(size).sum::<usize>() > END_BYTES_MAX {
            self.end.pop_front();
            self.left_out += 1;
        }
    }

    /// This takes some computing, so it is left to the receiver.
    pub fn masked(self) -> CallTrace {
        let all = || self.start.iter().chain(&self.end);
        let hides_caller = self.start[0].way == Way::Received
            && !matches!(
                parser::parse(&self.start[0].bytes),
                Some(SipMessage::Request(invite)) if caller_id::caller(&invite.headers).number.is_some()
            );
        let mask = Mask::new(all().map(|message| message.bytes.as_slice()), &self.own, hides_caller);
        let statuses: Vec<_> = all().filter_map(|message| status_of_invite(&message.bytes)).collect();
        let messages = all().enumerate().map(|(position, message)| TracedMessage {
            at: message.at,
            way: message.way,
            peer: message.peer,
            left_out_before: if position == self.start.len() { self.left_out } else { 0 },
            text: mask.message(&message.bytes),
        });
        CallTrace {
            call_id: mask.identifier(&self.call_id),
            status: statuses.iter().find(|status| **status < 300).or(statuses.last()).copied(),
            messages: messages.collect(),
        }
    }
}

fn status_of_invite(bytes: &[u8]) -> Option<u16> {
    let SipMessage::Response(response) = parser::parse(bytes)? else { return None };
    let status = response.status_code.code();
    (status >= 200 && parser::value(&response.headers, "CSeq").trim().ends_with("INVITE")).then_some(status)
}

/// The traces of an account's calls, by `Call-ID`.
pub struct Tracer {
    sink: Option<TraceSink>,
    own: Arc<[String]>,
    calls: Mutex<HashMap<String, RawTrace>>,
}

impl Tracer {
    pub fn new(account: &Account) -> Self {
        let written = account.number.as_ref().map(&*account.written);
        let own = [Some(&account.user), account.number.as_ref(), written.as_ref()];
        let own = own.into_iter().flatten().map(Number::to_string).collect();
        Self { sink: account.traces.clone(), own, calls: Mutex::default() }
    }

    fn calls(&self) -> MutexGuard<'_, HashMap<String, RawTrace>> {
        self.calls.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// An INVITE starts a trace, also one that is malformed.
    pub fn note(&self, way: Way, peer: SocketAddr, bytes: &[u8]) {
        let Some(call_id) = self.sink.as_ref().and_then(|_| call_id(bytes)) else { return };
        let mut calls = self.calls();
        if bytes.starts_with(b"INVITE ") && calls.len() < CALLS_MAX {
            calls.entry(call_id.to_owned()).or_insert_with(|| RawTrace {
                call_id: call_id.to_owned(),
                start: Vec::new(),
                left_out: 0,
                end: VecDeque::new(),
                last_at: Instant::now(),
                own: self.own.clone(),
            });
        }
        if let Some(trace) = calls.get_mut(call_id) {
            trace.add(Message { at: SystemTime::now(), way, peer, bytes: bytes.to_vec() });
        }
    }

    /// Hands over the traces of the calls that have ended.
    pub fn hand_over_ended(&self, is_live: impl Fn(&str) -> bool) {
        let now = Instant::now();
        self.hand_over(|trace| now - trace.last_at >= QUIET_TIME && !is_live(&trace.call_id));
    }

    pub fn hand_over_all(&self) {
        self.hand_over(|_| true);
    }

    fn hand_over(&self, is_due: impl Fn(&RawTrace) -> bool) {
        let Some(sink) = &self.sink else { return };
        let due: Vec<_> = self.calls().extract_if(|_, trace| is_due(trace)).collect();
        due.into_iter().for_each(|(_, trace)| sink(trace));
    }
}

fn call_id(bytes: &[u8]) -> Option<&str> {
    let lines = bytes.split(|byte| *byte == b'\n').take_while(|line| !line.trim_ascii().is_empty());
    let mut headers = lines.filter_map(|line| str::from_utf8(line).ok()?.split_once(':'));
    let is_it = |name: &str| ["call-id", "i"].iter().any(|known| name.trim_end().eq_ignore_ascii_case(known));
    let id = headers.find(|(name, _)| is_it(name))?.1.trim();
    (1..=CALL_ID_BYTES_MAX).contains(&id.len()).then_some(id)
}
