//! rsipstack's transactions on our own links, and the tasks of one account.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use rsipstack::EndpointBuilder;
use rsipstack::sip::headers::make_header;
use rsipstack::sip::{Method, Request, Response, SipMessage};
use rsipstack::transaction::endpoint::{EndpointInnerRef, EndpointOption};
use rsipstack::transaction::key::{TransactionKey, TransactionRole};
use rsipstack::transaction::{Transaction, TransactionReceiver, make_via_branch};
use rsipstack::transport::SipConnection;
use tokio::net::UdpSocket;
use tokio::sync::{Notify, watch};
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tracing::Dispatch;
use tracing::instrument::WithSubscriber;

use super::dialog::{ALLOWED, Draft, USER_AGENT};
use super::digest::Credentials;
use super::message::{address, parser};
use super::next_hop::{self, OtherLinks, StrictRoutes};
use super::standby::reply_path::ReplyPath;
use super::trace::{Tracer, Way};
use super::transport::{Link, Nowhere};
use super::{Account, Transport, ack, lookups};
use crate::{PARTIES_MAX, Trunk};

/// Time for which a request is repeated, and its response awaited: 64 times T1.
pub const TRANSACTION_TIME: Duration = Duration::from_secs(32);
/// The most transactions, running or remembered for [`TRANSACTION_TIME`]. Beyond them only a dialog's end is heard.
const TRANSACTIONS_MAX: usize = 8 * PARTIES_MAX;
/// The time that an unknown sender waits for the lookup, beyond the pause between two.
const LOOKUP_TIME: Duration = Duration::from_secs(3);

/// The state that the tasks of one account share.
pub struct Stack {
    pub account: Account,
    pub trunk: Trunk,
    /// The PBX's addresses at the last lookup.
    pub servers: watch::Sender<Vec<SocketAddr>>,
    /// The links to the servers of adopted dialogs, by the address that was saved.
    pub adopted_links: watch::Sender<HashMap<SocketAddr, Link>>,
    pub other_links: OtherLinks,
    /// Asks for a lookup of the servers.
    pub lookup_wanted: Notify,
    /// The routes for our calls that the registrar has named last (RFC 3608).
    pub service_route: watch::Sender<Vec<String>>,
    pub tracer: Arc<Tracer>,
    endpoint: EndpointInnerRef,
    /// The link to the server in use.
    line: watch::Sender<Option<Link>>,
    /// The address at which the PBX reaches us.
    local: watch::Sender<SocketAddr>,
    closing: CancellationToken,
    tasks: TaskTracker,
    /// Has a token for each request that waits for its outcome, so that a stop can let them finish.
    pub unfinished: TaskTracker,
}

impl Stack {
    /// Also gives the requests that come in.
    pub fn new(
        account: Account,
        trunk: Trunk,
        local: SocketAddr,
        datagrams: Option<&Arc<UdpSocket>>,
    ) -> (Arc<Self>, TransactionReceiver) {
        // The engine ends a ring, with a CANCEL. Timer C would just forget it.
        let option = EndpointOption { timerc: Duration::from_secs(3_600), ..EndpointOption::default() };
        let endpoint = EndpointBuilder::new()
            .with_user_agent(USER_AGENT)
            .with_option(option)
            .with_inspector(Box::new(StrictRoutes))
            .with_domain_resolver(Box::new(Nowhere))
            .with_target_locator(Box::new(Nowhere))
            .build();
        let requests = endpoint.incoming_transactions().expect("a new endpoint has its receiver");
        let stack = Arc::new(Self {
            servers: watch::Sender::new(account.servers.clone()),
            adopted_links: watch::Sender::default(),
            other_links: OtherLinks::new(datagrams),
            lookup_wanted: Notify::new(),
            service_route: watch::Sender::default(),
            tracer: Arc::new(Tracer::new(&account)),
            account,
            trunk,
            endpoint: endpoint.inner.clone(),
            line: watch::Sender::new(None),
            local: watch::Sender::new(local),
            closing: CancellationToken::new(),
            tasks: TaskTracker::new(),
            unfinished: TaskTracker::new(),
        });
        stack.spawn(async move { endpoint.inner.process_timer().await });
        (stack, requests)
    }

    /// Runs a task until the stack closes. Nothing in it is logged: rsipstack logs whole messages, with their numbers,
    /// names and digests.
    pub fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let task = self.closing.clone().run_until_cancelled_owned(task);
        self.tasks.spawn(task.with_subscriber(Dispatch::none()));
    }

    /// Closes the stack when it is dropped.
    pub fn guard(&self) -> tokio_util::sync::DropGuard {
        self.closing.clone().drop_guard()
    }

    /// Ends all tasks, and lets go of the sockets.
    pub async fn close(&self) {
        self.closing.cancel();
        self.tasks.close();
        self.tasks.wait().await;
        self.line.send_replace(None);
        self.adopted_links.send_modify(HashMap::clear);
        self.tracer.hand_over_all();
    }

    /// Whether a message from this address is the PBX's.
    pub fn admits(&self, source: SocketAddr) -> bool {
        self.account.admits(source) || self.server_at(source).is_some()
    }

    /// Asks for a lookup, and tells whether the address is the PBX's after that.
    pub fn admits_after_lookup(self: &Arc<Self>, source: SocketAddr) -> impl Future<Output = bool> + use<> {
        let (stack, mut servers) = (self.clone(), self.servers.subscribe());
        self.lookup_wanted.notify_one();
        async move {
            if stack.account.lookup.is_some() {
                timeout(lookups::PAUSE + LOOKUP_TIME, servers.changed()).await.ok();
            }
            stack.admits(source)
        }
    }

    /// Whether a request may go to an address that a message has named.
    pub fn may_send_to(&self, address: SocketAddr) -> bool {
        let is_usable = address.is_ipv4() == self.account.listen.is_ipv4() && address.port() != 0;
        let is_listed = || self.account.admits(address) && (self.account.may_reach)(address.ip());
        is_usable && (self.server_at(address).is_some() || is_listed())
    }

    pub fn server_in_use(&self) -> Option<SocketAddr> {
        self.line.borrow().as_ref()?.address()
    }

    pub async fn datagram_link(
        &self,
        socket: Arc<UdpSocket>,
        peer: SocketAddr,
        path: Option<ReplyPath>,
    ) -> Link {
        let (tracer, path) = (self.tracer.clone(), path.map(Arc::new));
        Link::of_function(peer, move |bytes| {
            tracer.note(Way::Sent, peer, &bytes);
            let (socket, path) = (socket.clone(), path.clone());
            Box::pin(async move {
                match path {
                    Some(path) => path.send(&socket, &bytes, peer).await,
                    None => socket.send_to(&bytes, peer).await.map(drop),
                }
            })
        })
        .await
    }

    /// The server that sends from this address, which may have another port than the one that it listens on.
    pub fn server_at(&self, source: SocketAddr) -> Option<SocketAddr> {
        let servers = self.servers.borrow();
        let on_host =
            servers.iter().filter(|server| server.ip().to_canonical() == source.ip().to_canonical());
        on_host.min_by_key(|server| server.port() != source.port()).copied()
    }

    pub fn set_line(&self, link: Link, local: SocketAddr) {
        self.local.send_replace(local);
        self.line.send_replace(Some(link));
    }

    pub fn local(&self) -> SocketAddr {
        *self.local.borrow()
    }

    /// The URI at which the PBX reaches us.
    pub fn contact(&self) -> String {
        let uri = address::uri(&self.account.user, &self.local().to_string());
        match self.account.transport {
            Transport::Udp => uri,
            Transport::Tcp => format!("{uri};transport=tcp"),
            Transport::Tls { .. } => format!("{uri};transport=tls"),
        }
    }

    /// `rport` and `alias` ask the PBX to answer, and to call, by the way that we came.
    fn via(&self) -> String {
        let protocol = self.account.transport.name();
        let alias = if matches!(self.account.transport, Transport::Udp) { "" } else { ";alias" };
        format!("SIP/2.0/{protocol} {}{};rport{alias}", self.local(), make_via_branch())
    }

    /// Hands what a peer has sent to its transaction. What is malformed is dropped.
    pub async fn receive(self: &Arc<Self>, bytes: &[u8], mut link: Link, peer: SocketAddr) {
        self.tracer.note(Way::Received, peer, bytes);
        let Some(message) = parser::parse(bytes) else { return };
        let Ok(message) = SipConnection::update_msg_received(message, peer, link.0.transport()) else {
            return;
        };
        if ack::is_owed_for(&message) {
            link = ack::link(self.clone(), link, peer).await;
        }
        if self.has_room_for(&message) {
            self.endpoint.on_received_message(message, link.0, &peer.into()).await.ok();
        }
    }

    fn has_room_for(&self, message: &SipMessage) -> bool {
        let SipMessage::Request(request) = message else { return true };
        let stats = self.endpoint.get_stats();
        let transactions = stats.running_transactions + stats.finished_transactions;
        match request.method {
            Method::Ack | Method::Cancel => true,
            Method::Bye => transactions < TRANSACTIONS_MAX + PARTIES_MAX,
            _ => transactions < TRANSACTIONS_MAX,
        }
    }

    /// A first request takes the line, once there is one. A later one goes to its next hop, or else takes the dialog's
    /// own link while that is open.
    pub async fn link_for(self: &Arc<Self>, draft: &Draft) -> Option<Link> {
        let dialog = &draft.dialog;
        let adopted = || self.adopted_links.borrow().get(&dialog.peer?).cloned();
        let usual = match dialog.link.clone().or_else(adopted).filter(Link::is_open) {
            Some(link) => link,
            None => self.line().await?,
        };
        if dialog.remote_tag().is_none() {
            return Some(usual);
        }
        Some(next_hop::link(self, &dialog.routing(), usual).await)
    }

    /// Waits for the link to the server in use.
    pub async fn line(&self) -> Option<Link> {
        let mut line = self.line.subscribe();
        line.wait_for(|line| line.as_ref().is_some_and(Link::is_open)).await.ok()?.clone()
    }

    /// Sends a draft once.
    pub async fn send(&self, draft: &Draft, credentials: &Credentials, link: &Link) -> Option<Transaction> {
        let mut request = draft.request(self.via());
        if draft.method == Method::Invite {
            request.headers.push(make_header("Contact", format!("<{}>", self.contact())));
            request.headers.push(make_header("Allow", ALLOWED.to_owned()));
        }
        request.headers.extend(credentials.headers().to_vec());
        self.begin(request, link).await
    }

    pub async fn begin(&self, request: Request, link: &Link) -> Option<Transaction> {
        let key = TransactionKey::from_request(&request, TransactionRole::Client).ok()?;
        let mut transaction =
            Transaction::new_client(key, request, self.endpoint.clone(), Some(link.0.clone()));
        transaction.destination = Some(link.peer().clone());
        transaction.send().await.ok()?;
        Some(transaction)
    }

    /// Sends a draft, answers its challenges, and gives the final response. `None` if there is none in time.
    pub async fn ask(self: &Arc<Self>, draft: &Draft, patience: Duration) -> Option<Response> {
        let asking = async {
            let mut credentials = Credentials::default();
            loop {
                let link = self.link_for(draft).await?;
                let mut transaction = self.send(draft, &credentials, &link).await?;
                let response = final_response(&mut transaction).await?;
                if !credentials.answer(&self.account, draft.method, &draft.dialog.routing().uri, &response) {
                    return Some(response);
                }
            }
        };
        timeout(patience, asking).await.ok()?
    }

    /// As [`Self::ask`], but a challenge is the final response.
    pub async fn ask_once(self: &Arc<Self>, draft: &Draft, patience: Duration) -> Option<Response> {
        let asking = async {
            let link = self.link_for(draft).await?;
            final_response(&mut self.send(draft, &Credentials::default(), &link).await?).await
        };
        timeout(patience, asking).await.ok()?
    }

    /// Sends a draft whose outcome changes nothing for us.
    pub fn send_and_forget(self: &Arc<Self>, draft: Draft) {
        let stack = self.clone();
        self.spawn(self.unfinished.track_future(async move {
            let response = stack.ask(&draft, TRANSACTION_TIME).await;
            // A BYE that a later request has overtaken is refused for its number.
            if draft.method == Method::Bye
                && response.is_some_and(|response| response.status_code.code() == 500)
            {
                stack.ask(&draft, TRANSACTION_TIME).await;
            }
        }));
    }
}

pub async fn final_response(transaction: &mut Transaction) -> Option<Response> {
    loop {
        if let SipMessage::Response(response) = transaction.receive().await?
            && response.status_code.code() >= 200
        {
            return Some(response);
        }
    }
}
