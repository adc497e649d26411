//! The state of a dialer's one or two trunks, and the choice between them.

use std::sync::Arc;

use tokio::sync::mpsc;
use tokio_util::sync::DropGuard;

use crate::sip::input::Input;
use crate::sip::sockets::Sockets;
use crate::sip::stack::Stack;
use crate::sip::{Account, server_transactions};
use crate::{Event, Fault, Trunk};

/// A trunk that responds, but has failed so many calls in a row, is reported as down. It is still tried.
const FAILED_CALLS_MAX: u32 = 3;

pub struct TrunkState {
    sockets: Arc<Sockets>,
    /// The result of its last REGISTER or OPTIONS.
    line: Option<Result<(), Fault>>,
    /// The calls in a row that went on to the other trunk, and the error of the last.
    failed_calls: Option<(u32, Fault)>,
    _open: DropGuard,
}

impl TrunkState {
    /// Opens its port, and passes its requests to the engine.
    pub async fn open(account: Account, trunk: Trunk, inputs: &mpsc::Sender<Input>) -> Result<Self, Fault> {
        let (sockets, requests) = Sockets::open(account, trunk, inputs).await?;
        let stack = sockets.stack.clone();
        stack.spawn(server_transactions::serve(stack.clone(), requests, inputs.clone()));
        Ok(Self { sockets: Arc::new(sockets), line: None, failed_calls: None, _open: stack.guard() })
    }

    fn is_down(&self) -> bool {
        matches!(self.line, Some(Err(_)))
    }
}

pub struct Trunks {
    first: TrunkState,
    second: Option<TrunkState>,
    reported: Option<Event>,
}

impl Trunks {
    pub fn new(first: TrunkState, second: Option<TrunkState>) -> Self {
        Self { first, second, reported: None }
    }

    pub fn all(&self) -> impl Iterator<Item = &Arc<Sockets>> {
        std::iter::once(&self.first).chain(&self.second).map(|trunk| &trunk.sockets)
    }

    /// A saved dialog may name a second trunk that was removed since. It then gets the first.
    pub fn sockets(&self, trunk: Trunk) -> &Arc<Sockets> {
        &self.second.as_ref().filter(|_| trunk == Trunk::Second).unwrap_or(&self.first).sockets
    }

    pub fn stack(&self, trunk: Trunk) -> &Arc<Stack> {
        &self.sockets(trunk).stack
    }

    /// The trunk for an outgoing call.
    pub fn preferred(&self) -> Trunk {
        if self.first.is_down() && self.can_fail_over() { Trunk::Second } else { Trunk::First }
    }

    pub fn can_fail_over(&self) -> bool {
        self.second.as_ref().is_some_and(|second| !second.is_down())
    }

    pub fn note_line(&mut self, trunk: Trunk, line: Result<(), Fault>) {
        let state = self.second.as_mut().filter(|_| trunk == Trunk::Second).unwrap_or(&mut self.first);
        state.line = Some(line);
        state.failed_calls = None;
    }

    /// Counts an outgoing call at the first trunk.
    pub fn note_call(&mut self, outcome: Result<(), Fault>) {
        let before = self.first.failed_calls.take().map_or(0, |(count, _)| count);
        self.first.failed_calls = outcome.err().map(|fault| (before.saturating_add(1), fault));
    }

    /// The event for their state, if that has changed since the last one.
    pub fn take_change(&mut self) -> Option<Event> {
        let event = self.state().filter(|event| self.reported.as_ref() != Some(event))?;
        Some(self.reported.insert(event).clone())
    }

    fn state(&self) -> Option<Event> {
        let first = self.first.line.clone();
        let Some(second) = &self.second else {
            return Some(first?.map_or_else(Event::Unreachable, |()| Event::Registered));
        };
        Some(match (first, second.line.clone()) {
            (Some(Err(fault)), Some(Err(_))) => Event::Unreachable(fault),
            (Some(Err(fault)), Some(Ok(()))) => Event::TrunkDown(Trunk::First, fault),
            (Some(Ok(())), Some(Err(fault))) => Event::TrunkDown(Trunk::Second, fault),
            (Some(Ok(())), _) | (_, Some(Ok(()))) => match &self.first.failed_calls {
                Some((FAILED_CALLS_MAX.., fault)) => Event::TrunkDown(Trunk::First, fault.clone()),
                _ => Event::Registered,
            },
            _ => return None,
        })
    }
}
