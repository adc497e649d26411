//! The state of a dialer's one or two trunks, and the choice between them.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_util::sync::DropGuard;

use crate::sip::input::Input;
use crate::sip::sockets::Sockets;
use crate::sip::stack::Stack;
use crate::sip::{Account, server_transactions};
use crate::{Event, Fault, Trunk};

/// A trunk that responds, but has failed so many calls in a row, is reported as down. It is still tried.
const FAILED_CALLS_MAX: u32 = 3;
/// A trunk that ignores OPTIONS is skipped for this long after it has ignored a call, if there is another.
const SKIPPED_TIME: Duration = Duration::from_secs(60);

/// What is known of a trunk apart from its last REGISTER or OPTIONS.
#[derive(Clone, Copy)]
enum Evidence {
    /// It registers us or has responded to OPTIONS, so its silence means that it is down.
    AnswersChecks,
    None,
    /// It has sent its last call, or has responded to it.
    CarriedCall,
    IgnoredCall(Instant),
}

pub struct TrunkState {
    sockets: Arc<Sockets>,
    /// The result of its last REGISTER or OPTIONS.
    line: Option<Result<(), Fault>>,
    evidence: Evidence,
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
        let evidence = if stack.account.registers { Evidence::AnswersChecks } else { Evidence::None };
        Ok(Self {
            sockets: Arc::new(sockets),
            line: None,
            evidence,
            failed_calls: None,
            _open: stack.guard(),
        })
    }

    fn health(&self) -> Option<Result<(), Fault>> {
        match (&self.line, self.evidence) {
            (Some(Err(Fault::NoAnswer)), Evidence::CarriedCall) => Some(Ok(())),
            (line, _) => line.clone(),
        }
    }

    /// Whether calls avoid it.
    fn is_down(&self) -> bool {
        match (&self.line, self.evidence) {
            (Some(Err(Fault::NoAnswer)), Evidence::None | Evidence::CarriedCall) => false,
            (Some(Err(Fault::NoAnswer)), Evidence::IgnoredCall(at)) => at.elapsed() < SKIPPED_TIME,
            (line, _) => matches!(line, Some(Err(_))),
        }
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

    fn state_mut(&mut self, trunk: Trunk) -> &mut TrunkState {
        self.second.as_mut().filter(|_| trunk == Trunk::Second).unwrap_or(&mut self.first)
    }

    pub fn note_line(&mut self, trunk: Trunk, line: Result<(), Fault>) {
        let state = self.state_mut(trunk);
        if line.is_ok() {
            state.evidence = Evidence::AnswersChecks;
        }
        state.line = Some(line);
        state.failed_calls = None;
    }

    /// Notes whether a trunk has shown any life in a call.
    pub fn note_traffic(&mut self, trunk: Trunk, is_heard: bool) {
        let evidence = &mut self.state_mut(trunk).evidence;
        if !matches!(evidence, Evidence::AnswersChecks) {
            *evidence = if is_heard { Evidence::CarriedCall } else { Evidence::IgnoredCall(Instant::now()) };
        }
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
        let first = self.first.health();
        let Some(second) = &self.second else {
            return Some(first?.map_or_else(Event::Unreachable, |()| Event::Registered));
        };
        Some(match (first, second.health()) {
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
