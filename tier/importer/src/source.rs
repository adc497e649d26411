//! What an import needs from the system that it reads.

use crate::Result;
use crate::records::{Article, Company, Contact, File, LeftOut, Setup, Ticket, Totals};
use bytes::Bytes;
use node::failure::{Failure, Kind};

/// Another help desk. An import only reads from it, and it obeys its own rate limits.
pub(crate) trait Source {
    /// Its name for people. In lower case it starts the `source_id`s, so it must never change.
    const NAME: &str;
    /// The kinds of things that are never imported, as the end of a sentence.
    const NEVER_IMPORTED: &str;

    /// A ticket without its messages.
    type TicketSummary;

    fn address(&self) -> String;

    async fn totals(&self) -> Result<Totals>;

    async fn setup(&self) -> Result<Setup>;

    async fn articles(&self) -> Result<(Vec<Article>, Vec<LeftOut>)>;

    /// The next companies that were created or changed after a cursor, or from the start without one.
    async fn companies(&self, cursor: Option<&str>) -> Result<Page<Company>>;

    /// The same for contacts.
    async fn contacts(&self, cursor: Option<&str>) -> Result<Page<Contact>>;

    /// The same for tickets.
    async fn ticket_summaries(&self, cursor: Option<&str>) -> Result<Page<Self::TicketSummary>>;

    async fn ticket_summary(&self, number: u64) -> Result<Self::TicketSummary, ReadError>;

    /// Each ticket's number, and the ticket with its messages.
    async fn tickets(&self, summaries: Vec<Self::TicketSummary>) -> Result<Vec<ReadTicket>>;

    async fn download(&self, file: &File, bytes_max: usize) -> Result<Bytes, ReadError>;
}

pub(crate) type ReadTicket = (u64, Result<Ticket, ReadError>);

pub(crate) struct Page<T> {
    pub(crate) records: Vec<T>,
    pub(crate) left_out: Vec<LeftOut>,
    /// The place after this page. An empty page may have none.
    pub(crate) cursor: Option<String>,
    pub(crate) is_last: bool,
}

/// Why one record or file cannot be read.
pub(crate) enum ReadError {
    /// It is gone or too large, so another attempt is of no use.
    Lasting(String),
    /// A later attempt may succeed.
    Passing(String),
    /// Nothing else can be read either.
    Fatal(Failure),
}

impl From<Failure> for ReadError {
    fn from(failure: Failure) -> Self {
        Self::Fatal(failure)
    }
}

/// For an answer without which the import cannot go on.
impl From<ReadError> for Failure {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::Lasting(cause) => Self::new(Kind::Refused, cause),
            ReadError::Passing(cause) => Self::new(Kind::Unreachable, cause),
            ReadError::Fatal(failure) => failure,
        }
    }
}
