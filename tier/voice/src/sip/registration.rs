//! Keeps the connection to the PBX: connects, registers or sends OPTIONS, and reports the result.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use rsipstack::sip::{Method, Response};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, sleep_until};
use tokio_util::sync::CancellationToken;

use super::dialog::Dialog;
use super::digest;
use super::input::Input;
use super::message::address::{self, Address};
use super::message::parser;
use super::sockets::Sockets;
use super::stack::Stack;
use crate::Fault;

/// A PBX that has restarted has forgotten us for this long at most. It also keeps a NAT's mapping open.
const REFRESH: Duration = Duration::from_secs(15);
const EXPIRES_S: u32 = 60;
const EXPIRES_S_MAX: u32 = 86_400;
const ANSWER_TIME: Duration = Duration::from_secs(8);
const RECONNECT_PAUSE: Duration = Duration::from_secs(1);
const LOOKUP_PAUSE: Duration = Duration::from_secs(30);
/// PBXs ban an address that keeps trying a wrong password.
const REFUSED_PAUSE: Duration = Duration::from_secs(120);
/// A renewal that is this late shows that the process was frozen.
const FREEZE_THRESHOLD: Duration = Duration::from_secs(2);
/// The renewal then waits for this long, so that an instance that has a successor by now is stopped first, and does not
/// replace that one's registration. The check of its lease may wait 4 s for a lock, and its calls take 1 s to close.
const PAUSE_AFTER_FREEZE: Duration = Duration::from_secs(6);

/// The REGISTER or OPTIONS requests of an account.
pub struct Registration {
    stack: Arc<Stack>,
    dialog: Dialog,
    expires_s: u32,
}

impl Registration {
    pub fn new(stack: Arc<Stack>) -> Self {
        let host = stack.account.host();
        let own = address::uri(&stack.account.user, &host);
        let server = format!("sip:{host}");
        let to = if stack.account.registers { own.clone() } else { server.clone() };
        Self { dialog: Dialog::outgoing(&format!("<{own}>"), &to, server), stack, expires_s: EXPIRES_S }
    }

    /// Whether the PBX takes the account. A REGISTER without a `Contact` changes nothing there.
    pub async fn check(&self) -> Result<(), Fault> {
        let registers = self.stack.account.registers;
        let draft = self.dialog.draft(if registers { Method::Register } else { Method::Options });
        let response = self.stack.ask(&draft, ANSWER_TIME).await.ok_or(Fault::NoAnswer)?;
        match response.status_code.code() {
            // Many trunks do not support OPTIONS, but any response shows that they are there.
            403..=405 | 480 | 484 | 501 if !registers => Ok(()),
            _ => verdict(&response),
        }
    }

    /// Gives the time until the next renewal.
    async fn renew(&mut self) -> Result<Duration, Fault> {
        if !self.stack.account.registers {
            return self.check().await.map(|()| REFRESH);
        }
        let mut response = self.register().await?;
        if response.status_code.code() == 423 {
            let least = parser::value(&response.headers, "Min-Expires").parse().unwrap_or(EXPIRES_S);
            self.expires_s = least.clamp(EXPIRES_S, EXPIRES_S_MAX);
            response = self.register().await?;
        }
        verdict(&response)?;
        let granted = Duration::from_secs(self.granted_s(&response).unwrap_or(self.expires_s).into());
        Ok((granted / 2).clamp(RECONNECT_PAUSE, REFRESH))
    }

    /// By `+sip.instance` a successor's registration replaces that of an instance that died.
    async fn register(&self) -> Result<Response, Fault> {
        let instance = digest::instance_of(&self.stack.account);
        let contact = format!("<{}>;+sip.instance=\"<urn:uuid:{instance}>\"", self.stack.contact());
        let draft = self.dialog.draft(Method::Register).with("Contact", contact);
        self.stack
            .ask(&draft.with("Expires", self.expires_s.to_string()), ANSWER_TIME)
            .await
            .ok_or(Fault::NoAnswer)
    }

    fn granted_s(&self, response: &Response) -> Option<u32> {
        let own = self.stack.contact();
        let mut contacts =
            parser::values(&response.headers, "Contact").flat_map(address::list).map(Address::parse);
        let ours =
            contacts.find(|contact| contact.uri == own).and_then(|contact| contact.parameter("expires"));
        ours.unwrap_or(parser::value(&response.headers, "Expires")).parse().ok()
    }

    /// Without `+sip.instance`, which would remove a successor's registration.
    fn unregister(&self) {
        let draft =
            self.dialog.draft(Method::Register).with("Contact", format!("<{}>", self.stack.contact()));
        self.stack.send_and_forget(draft.with("Expires", "0"));
    }
}

fn verdict(response: &Response) -> Result<(), Fault> {
    match response.status_code.code() {
        200..=299 => Ok(()),
        401 | 403 | 407 => Err(Fault::Credentials),
        408 => Err(Fault::NoAnswer),
        status => Err(Fault::Refused(status)),
    }
}

/// The task that renews the registration and reconnects.
pub struct RegistrationTask {
    sockets: Arc<Sockets>,
    registration: Registration,
    inputs: mpsc::Sender<Input>,
    /// The last result that the engine was given.
    reported: Option<Result<(), Fault>>,
}

impl RegistrationTask {
    pub fn new(sockets: Arc<Sockets>, inputs: mpsc::Sender<Input>) -> Self {
        Self { registration: Registration::new(sockets.stack.clone()), sockets, inputs, reported: None }
    }

    /// Uses the servers in turn until `leaving` is cancelled, then unregisters.
    pub async fn run(mut self, leaving: CancellationToken) {
        tokio::select! {
            () = self.use_servers() => {}
            () = leaving.cancelled() => {}
        }
        let is_refused = matches!(self.reported, Some(Err(_)));
        if self.sockets.stack.account.registers && !is_refused {
            self.registration.unregister();
        }
    }

    async fn use_servers(&mut self) {
        let mut looked_up_at = Instant::now();
        loop {
            let servers = self.sockets.stack.servers.borrow().clone();
            if servers.is_empty() {
                self.notify(Err(Fault::NoAnswer)).await;
                sleep(LOOKUP_PAUSE).await;
            }
            for server in servers {
                if let Err(fault) = self.use_server(server).await {
                    self.notify(Err(fault)).await;
                }
                sleep(RECONNECT_PAUSE).await;
            }
            if looked_up_at.elapsed() >= LOOKUP_PAUSE && matches!(self.reported, Some(Err(_))) {
                self.look_up_servers().await;
                looked_up_at = Instant::now();
            }
        }
    }

    /// The known addresses stay if the lookup fails.
    async fn look_up_servers(&self) {
        let stack = &self.sockets.stack;
        let Some(lookup) = &stack.account.lookup else { return };
        let mut servers = lookup().await;
        servers.retain(|server| server.is_ipv4() == stack.account.listen.is_ipv4());
        if !servers.is_empty() {
            stack.servers.send_replace(servers);
        }
    }

    /// A connection that the PBX closes is no error: it is opened again.
    async fn use_server(&mut self, server: SocketAddr) -> Result<(), Fault> {
        let closed: CancellationToken = self.sockets.connect(server).await?;
        let mut has_answered = false;
        let fault = closed.run_until_cancelled(self.renew_until_silence(&mut has_answered)).await;
        closed.cancel();
        if self.reported == Some(Err(Fault::Credentials)) && fault.is_none() {
            sleep(REFUSED_PAUSE).await;
        }
        fault.or((!has_answered).then_some(Fault::NoAnswer)).map_or(Ok(()), Err)
    }

    /// Ends with an error for which another server is worth trying.
    async fn renew_until_silence(&mut self, has_answered: &mut bool) -> Fault {
        let has_others = self.sockets.stack.servers.borrow().len() > 1;
        loop {
            let outcome = self.registration.renew().await;
            let pause = match &outcome {
                Ok(pause) => *pause,
                Err(Fault::NoAnswer) => return Fault::NoAnswer,
                Err(Fault::Refused(status @ 500..=599)) if has_others => return Fault::Refused(*status),
                Err(Fault::Credentials) => REFUSED_PAUSE,
                Err(_) => REFRESH,
            };
            *has_answered = true;
            self.notify(outcome.map(|_| ())).await;
            let due = Instant::now() + pause;
            sleep_until(due).await;
            if due.elapsed() >= FREEZE_THRESHOLD {
                sleep(PAUSE_AFTER_FREEZE).await;
            }
        }
    }

    async fn notify(&mut self, state: Result<(), Fault>) {
        if self.reported.as_ref() != Some(&state) {
            self.inputs.send(Input::Line(self.sockets.stack.trunk, state.clone())).await.ok();
            self.reported = Some(state);
        }
    }
}
