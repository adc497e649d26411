//! Stores a batch of tickets as cases, after their requesters and files.

use super::batches::Operation;
use super::case_numbers::CaseNumbers;
use super::case_requests::LINKS_MAX;
use super::{Mapping, case_requests, customers, files};
use crate::Result;
use crate::records::{LeftOut, Thing, Ticket};
use crate::report::Outcome;
use crate::run::Run;
use crate::source::{ReadError, ReadTicket, Source};
use futures::future::try_join_all;
use futures::stream::{self, StreamExt};

/// The requests that the installation works on at once. With two, it has work while files are copied.
const WRITERS: usize = 2;
/// The tickets whose files each writer copies at once.
const COPIED_AT_ONCE: usize = 3;
/// After so many failures, a ticket arrives without the files that still cannot be read. That takes three runs.
const FAILURES_BEFORE_MISSING_FILES: u32 = 3;

pub(super) struct CaseLoader<'a, S> {
    pub(super) run: &'a Run<'a>,
    pub(super) source: &'a S,
    pub(super) mapping: &'a Mapping,
    pub(super) numbers: &'a CaseNumbers,
}

impl<S: Source> CaseLoader<'_, S> {
    pub(super) async fn store(&self, read: Vec<ReadTicket>) -> Result {
        let mut tickets = Vec::new();
        for (number, ticket) in read {
            match ticket {
                Ok(ticket) => tickets.push(ticket),
                Err(error) => self.fail(number, error)?,
            }
        }
        let Some(highest) = tickets.iter().map(|ticket| ticket.number).max() else { return Ok(()) };
        self.numbers.keep_free(self.run, highest).await?;
        customers::store_requesters(self.run, self.mapping, tickets.iter().map(|one| &one.requester)).await?;

        // Related tickets go to one writer, because two that are stored at the same moment would not find each other.
        tickets.sort_by_key(|ticket| ticket.linked_numbers.is_empty());
        let share = tickets.len().div_ceil(WRITERS);
        try_join_all(tickets.chunks_mut(share).map(|tickets| self.write(tickets))).await.map(drop)
    }

    async fn write(&self, tickets: &mut [Ticket]) -> Result {
        let has_files =
            |ticket: &&mut Ticket| ticket.messages.iter().any(|message| !message.files.is_empty());
        let (with_files, mut ready): (Vec<&mut Ticket>, Vec<&mut Ticket>) =
            tickets.iter_mut().partition(has_files);
        ready.extend(self.copy_files(with_files).await?);
        ready.iter().try_for_each(|ticket| self.remark_on_references(ticket))?;

        let results = case_requests::send(self.run, self.mapping, Operation::Cases, &ready).await?;
        for (ticket, result) in ready.iter().zip(results) {
            if result.outcome == Outcome::LeftOut {
                self.fail(ticket.number, ReadError::Passing(result.warnings.join(", ")))?;
                continue;
            }
            self.run.record(Thing::Case, &ticket.number.to_string(), &ticket.subject, &result)?;
            let mut state = self.run.state.borrow_mut();
            state.failed_tickets.remove(&ticket.number);
            state.has_stored_cases |= result.outcome == Outcome::Created;
        }
        Ok(())
    }

    /// Uploads the files of the messages that are new, and returns the tickets that can be stored.
    async fn copy_files<'t>(&self, tickets: Vec<&'t mut Ticket>) -> Result<Vec<&'t mut Ticket>> {
        let previews = case_requests::send(self.run, self.mapping, Operation::PreviewCases, &tickets).await?;
        let copies = tickets.into_iter().zip(previews).map(|(ticket, preview)| async move {
            if preview.outcome == Outcome::LeftOut {
                return (ticket, Err(ReadError::Passing(preview.warnings.join(", "))));
            }
            let failures = self.run.state.borrow().failed_tickets.get(&ticket.number).copied().unwrap_or(0);
            let is_last_attempt = failures >= FAILURES_BEFORE_MISSING_FILES;
            let outcome =
                files::copy(self.run, self.source, ticket, &preview.new_message_ids, is_last_attempt).await;
            (ticket, outcome)
        });
        let mut copies = stream::iter(copies).buffer_unordered(COPIED_AT_ONCE);
        let mut ready = Vec::new();
        while let Some((ticket, outcome)) = copies.next().await {
            match outcome {
                Ok(()) => ready.push(ticket),
                Err(error) => self.fail(ticket.number, error)?,
            }
        }
        Ok(ready)
    }

    fn remark_on_references(&self, ticket: &Ticket) -> Result {
        let Ticket { number, subject, group_id, agent_id, linked_numbers, .. } = ticket;
        let remark = |text: String| self.run.remark(Thing::Case, &number.to_string(), subject, &text);
        if let Some(id) = group_id.as_ref().filter(|id| !self.mapping.queues.contains_key(*id)) {
            remark(format!(
                "it goes to the mailbox's first queue, because its group {id} has no queue here"
            ))?;
        }
        if let Some(id) = agent_id.as_ref().filter(|id| !self.mapping.people.contains_key(*id)) {
            remark(format!("it has no owner, because its agent {id} is not among the people here"))?;
        }
        if linked_numbers.len() > LINKS_MAX {
            remark(format!("it is linked to only {LINKS_MAX} of its related tickets"))?;
        }
        Ok(())
    }

    fn fail(&self, number: u64, error: ReadError) -> Result {
        match error {
            ReadError::Fatal(failure) => Err(failure),
            ReadError::Lasting(cause) => {
                self.run.state.borrow_mut().failed_tickets.remove(&number);
                self.run.leave_out(&LeftOut::new(Thing::Case, number, "", cause))
            }
            ReadError::Passing(cause) => {
                *self.run.state.borrow_mut().failed_tickets.entry(number).or_default() += 1;
                self.run.remark(
                    Thing::Case,
                    &number.to_string(),
                    "",
                    &format!("it will be tried again: {cause}"),
                )
            }
        }
    }
}
