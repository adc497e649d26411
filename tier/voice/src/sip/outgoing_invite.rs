//! The task of an INVITE that starts a dialog: its challenges, PRACKs and CANCEL, and the answers that nobody wants any more.

use std::collections::HashMap;
use std::sync::Arc;

use rsipstack::sip::{Method, Request, Response, SipMessage};
use rsipstack::transaction::Transaction;
use tokio::sync::{mpsc, watch};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::dialog::{self, Draft};
use super::digest::Credentials;
use super::input::{Input, Progress};
use super::message::parser;
use super::message::session_timer::SessionTimer;
use super::stack::{Stack, TRANSACTION_TIME, final_response};
use super::transport::Link;
use crate::Party;

/// The phones that may answer one INVITE at the same moment, and are hung up but for the first.
const FORKS_MAX: usize = 8;

/// One phone being rung.
pub struct OutgoingInvite {
    pub stack: Arc<Stack>,
    pub party: Party,
    pub invite: Draft,
    /// Cancelled when the engine no longer waits for an answer.
    pub unwanted: CancellationToken,
    pub inputs: mpsc::Sender<Input>,
}

/// An INVITE that has had a provisional response and no final one. Only then may it be cancelled.
type Cancellable = Option<(Request, Link)>;

/// The `RSeq` of the last reliable provisional response, by the tag of the phone that sent it.
type Confirmed = HashMap<String, u32>;

impl OutgoingInvite {
    pub fn start(self) {
        let unfinished = self.stack.unfinished.token();
        self.stack.clone().spawn(async move {
            let cancellable = watch::Sender::new(None);
            let outcome = tokio::select! {
                outcome = self.invite(&cancellable) => outcome,
                () = self.cancel(cancellable.subscribe()) => None,
            };
            match outcome {
                Some((transaction, link, response)) if response.status_code.code() < 300 => {
                    let dialog = self.invite.dialog.answered(&response, link.clone());
                    let first = dialog.remote_tag().map(str::to_owned);
                    self.notify(Progress::Answered {
                        dialog: Box::new(dialog),
                        response: Box::new(response),
                    })
                    .await;
                    drop(unfinished);
                    self.hang_up_forks(transaction, link, first).await;
                }
                Some((.., response)) => self.notify(Progress::Refused(Box::new(response))).await,
                None => self.notify(Progress::NoResponse).await,
            }
        });
    }

    async fn notify(&self, progress: Progress) {
        self.inputs.send(Input::Rung { party: self.party, trunk: self.stack.trunk, progress }).await.ok();
    }

    /// Gives the final response that is not a challenge.
    async fn invite(
        &self,
        cancellable: &watch::Sender<Cancellable>,
    ) -> Option<(Transaction, Link, Response)> {
        let mut credentials = Credentials::default();
        let mut with_longer_timer = None;
        loop {
            let mut confirmed = Confirmed::new();
            let invite = with_longer_timer.as_ref().unwrap_or(&self.invite);
            let link = self.unwanted.run_until_cancelled(self.stack.link_for(invite)).await??;
            let mut transaction = self.stack.send(invite, &credentials, &link).await?;
            let response = loop {
                let SipMessage::Response(response) = transaction.receive().await? else { continue };
                let status = response.status_code.code();
                if status >= 200 {
                    break response;
                }
                cancellable.send_replace(Some((transaction.original.clone(), link.clone())));
                if status == 100 {
                    self.notify(Progress::Trying).await;
                } else if self.confirm(&response, &link, &mut confirmed) {
                    self.notify(Progress::Ringing { body: response.body }).await;
                }
            };
            cancellable.send_replace(None);
            if response.status_code.code() == 422
                && with_longer_timer.is_none()
                && let Some(timer) = SessionTimer::of_refusal(&response.headers)
            {
                let invite = self.invite.clone().with("Session-Expires", timer.interval_s.to_string());
                with_longer_timer = Some(invite.with("Min-SE", timer.interval_s.to_string()));
                credentials = Credentials::default();
            } else if !credentials.answer(
                &self.stack.account,
                Method::Invite,
                &self.invite.dialog.routing().uri,
                &response,
            ) {
                return Some((transaction, link, response));
            }
        }
    }

    /// Sends the PRACK that a provisional response asks for. Returns false if the response is repeated or out of order.
    fn confirm(&self, response: &Response, link: &Link, confirmed: &mut Confirmed) -> bool {
        let number = parser::value(&response.headers, "RSeq").trim().parse::<u32>().ok();
        let Some(number) = number.filter(|_| parser::requires_prack(&response.headers)) else { return true };
        let fork = self.invite.dialog.answered(response, link.clone());
        let tag = fork.remote_tag().unwrap_or_default();
        let is_next = match confirmed.get(tag) {
            Some(last) => last.checked_add(1) == Some(number),
            None => confirmed.len() < FORKS_MAX,
        };
        if is_next {
            confirmed.insert(tag.to_owned(), number);
            let reference = format!("{number} {} INVITE", parser::sequence(response));
            self.stack.send_and_forget(fork.draft(Method::PRack).with("RAck", reference));
        }
        is_next
    }

    /// Ends when an unwanted INVITE has had its time for a final response.
    async fn cancel(&self, mut cancellable: watch::Receiver<Cancellable>) {
        self.unwanted.cancelled().await;
        let cancelling = async {
            let (invite, link) = cancellable.wait_for(Option::is_some).await.ok()?.clone()?;
            final_response(&mut self.stack.begin(dialog::cancel_of(&invite), &link).await?).await
        };
        timeout(TRANSACTION_TIME, cancelling).await.ok();
        sleep(TRANSACTION_TIME).await;
    }

    /// The transaction acknowledges each further 2xx, until its timer ends it.
    async fn hang_up_forks(&self, mut transaction: Transaction, link: Link, first: Option<String>) {
        let mut tags = vec![first];
        while let Some(response) = final_response(&mut transaction).await {
            let fork = self.invite.dialog.answered(&response, link.clone());
            let tag = fork.remote_tag().map(str::to_owned);
            if !tags.contains(&tag) && tags.len() < FORKS_MAX {
                tags.push(tag);
                self.stack.send_and_forget(fork.draft(Method::Bye));
            }
        }
    }
}
