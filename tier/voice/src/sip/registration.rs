//! Keeps the connection to the PBX: connects, registers or sends OPTIONS, and reports the result.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use rsipstack::sip::{Method, Response};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, sleep_until};
use tokio_util::sync::CancellationToken;

use super::dialog::Dialog;
use super::input::Input;
use super::message::address::{self, Address};
use super::message::parser;
use super::sockets::Sockets;
use super::stack::Stack;
use super::{digest, lookups};
use crate::Fault;

/// The pause between two OPTIONS. They keep a NAT's mapping open, and show that the server is there.
const KEEP_ALIVE: Duration = Duration::from_secs(15);
/// A registrar that has lost us unnoticed has us again after this time at most.
const RENEWAL_PAUSE_MAX: Duration = Duration::from_secs(300);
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
    options: Dialog,
    expires_s: u32,
    /// Whether the last OPTIONS has failed. A registrar may ignore them all, so only the first failure is a sign.
    has_failed_options: bool,
    /// Our address and port as the server saw them in the last OPTIONS.
    seen_as: Option<[String; 2]>,
}

impl Registration {
    pub fn new(stack: Arc<Stack>) -> Self {
        let host = stack.account.host();
        let own = address::uri(&stack.account.user, &host);
        let server = format!("sip:{host}");
        let from = format!("<{own}>");
        Self {
            dialog: Dialog::outgoing(&from, &own, server.clone()),
            options: Dialog::outgoing(&from, &server, server.clone()),
            stack,
            expires_s: EXPIRES_S,
            has_failed_options: false,
            seen_as: None,
        }
    }

    /// Whether the PBX takes the account. A REGISTER without a `Contact` changes nothing there.
    pub async fn check(&self) -> Result<(), Fault> {
        let account = &self.stack.account;
        let draft = if account.registers {
            self.dialog.draft(Method::Register)
        } else {
            self.options.draft(Method::Options)
        };
        let response = self.stack.ask(&draft, ANSWER_TIME).await.ok_or(Fault::NoAnswer)?;
        let refuses_password =
            matches!(response.status_code.code(), 401 | 407) && !account.password.is_empty();
        if account.registers || refuses_password { verdict(&response) } else { sign_of_life(&response) }
    }

    /// A challenge is a sign of life too, and is not answered.
    async fn ask_options(&self) -> Result<Response, Fault> {
        let response = self.stack.ask_once(&self.options.draft(Method::Options), ANSWER_TIME).await;
        let response = response.ok_or(Fault::NoAnswer)?;
        sign_of_life(&response).map(|()| response)
    }

    /// Returns when a renewal is due, or earlier if the registrar may have lost us: it has stopped responding, or a NAT
    /// has given us another address.
    async fn keep_alive(&mut self, due: Instant) {
        loop {
            let next = due.min(Instant::now() + KEEP_ALIVE);
            sleep_until(next).await;
            pause_if_frozen(next).await;
            let deadline = Instant::now() + ANSWER_TIME;
            if deadline >= due {
                return;
            }
            let response = self.ask_options().await;
            pause_if_frozen(deadline).await;
            let had_failed = std::mem::replace(&mut self.has_failed_options, response.is_err());
            let is_in_doubt = match response {
                Ok(response) => {
                    let via = Address::parse(parser::value(&response.headers, "Via"));
                    let seen_as =
                        ["received", "rport"].map(|name| via.parameter(name).unwrap_or("").to_owned());
                    self.seen_as.replace(seen_as.clone()).is_some_and(|before| before != seen_as)
                }
                Err(_) => !had_failed,
            };
            if is_in_doubt {
                return;
            }
        }
    }

    /// Gives the time until the next renewal.
    async fn renew(&mut self) -> Result<Duration, Fault> {
        if !self.stack.account.registers {
            return self.ask_options().await.map(|_| KEEP_ALIVE);
        }
        let mut response = self.register().await?;
        if response.status_code.code() == 423 {
            let least = parser::value(&response.headers, "Min-Expires").parse().unwrap_or(EXPIRES_S);
            self.expires_s = least.clamp(EXPIRES_S, EXPIRES_S_MAX);
            response = self.register().await?;
        }
        verdict(&response)?;
        let routes = parser::values(&response.headers, "Service-Route").flat_map(address::list);
        self.stack.service_route.send_replace(routes.map(str::to_owned).collect());
        let granted = Duration::from_secs(self.granted_s(&response).unwrap_or(self.expires_s).into());
        Ok((granted / 2).clamp(RECONNECT_PAUSE, RENEWAL_PAUSE_MAX))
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

/// Many trunks do not support OPTIONS, but any response other than a server's error shows that they are there.
fn sign_of_life(response: &Response) -> Result<(), Fault> {
    match response.status_code.code() {
        status @ (500 | 502..) => Err(Fault::Refused(status)),
        _ => Ok(()),
    }
}

async fn pause_if_frozen(due: Instant) {
    if due.elapsed() >= FREEZE_THRESHOLD {
        sleep(PAUSE_AFTER_FREEZE).await;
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
        let stack = self.sockets.stack.clone();
        tokio::select! {
            () = self.use_servers() => {}
            never = lookups::learn_new_servers(&stack) => match never {},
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
                lookups::replace_servers(&self.sockets.stack).await;
                looked_up_at = Instant::now();
            }
        }
    }

    /// A connection that the PBX closes is no error: it is opened again.
    async fn use_server(&mut self, server: SocketAddr) -> Result<(), Fault> {
        let closed: CancellationToken = self.sockets.connect(server).await?;
        let mut has_answered = false;
        let fault = closed.run_until_cancelled(self.renew_until_silence(&mut has_answered)).await;
        // A trunk that ignores OPTIONS may have calls on this connection.
        if has_answered || self.sockets.stack.account.registers || fault != Some(Fault::NoAnswer) {
            closed.cancel();
        }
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
                Err(_) => KEEP_ALIVE,
            };
            *has_answered = true;
            let is_accepted = outcome.is_ok();
            self.notify(outcome.map(|_| ())).await;
            let due = Instant::now() + pause;
            if is_accepted && self.sockets.stack.account.registers {
                self.registration.keep_alive(due).await;
            } else {
                sleep_until(due).await;
                pause_if_frozen(due).await;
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
