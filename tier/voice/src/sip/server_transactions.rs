//! The tasks that keep the transactions of the PBX's requests until those are over.

use std::sync::Arc;

use rsipstack::sip::{Method, SipMessage};
use rsipstack::transaction::{Transaction, TransactionReceiver};
use tokio::sync::mpsc;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use super::incoming::{Incoming, Invite};
use super::input::Input;
use super::message::parser;
use super::stack::{Stack, TRANSACTION_TIME};
use super::transport::Link;

/// Passes the PBX's requests to the engine, in their order.
pub async fn serve(stack: Arc<Stack>, mut requests: TransactionReceiver, inputs: mpsc::Sender<Input>) {
    while let Some(mut transaction) = requests.recv().await {
        let Some(link) = transaction.connection.clone().map(Link) else { continue };
        transaction.destination = Some(link.peer().clone());
        let answered = CancellationToken::new();
        let incoming = Incoming::new(&transaction, link, stack.clone(), answered.clone().drop_guard());
        inputs.send(Input::Request(Box::new(incoming))).await.ok();
        stack.spawn(stack.unfinished.track_future(follow(transaction, answered, inputs.clone())));
    }
}

/// Notifies the engine of an INVITE's CANCEL, and of its ACK or the lack of one.
async fn follow(mut transaction: Transaction, answered: CancellationToken, inputs: mpsc::Sender<Input>) {
    let is_invite = transaction.original.method == Method::Invite;
    let call_id = parser::value(&transaction.original.headers, "Call-ID").to_owned();
    let sequence = parser::sequence(&transaction.original);
    let invite = || Invite { call_id: call_id.clone(), sequence };
    let acknowledged = async {
        while let SipMessage::Request(request) = transaction.receive().await? {
            if request.method == Method::Ack {
                return Some(request.body);
            }
            inputs.send(Input::Cancelled(invite())).await.ok();
        }
        None
    };
    // A transaction whose response could not be sent has no timer of its own.
    let overdue = async {
        answered.cancelled().await;
        sleep(TRANSACTION_TIME).await;
    };
    let ack = tokio::select! {
        ack = acknowledged => ack,
        () = overdue => None,
    };
    if is_invite {
        inputs.send(Input::Acknowledged { invite: invite(), ack }).await.ok();
    }
}
