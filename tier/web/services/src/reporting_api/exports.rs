//! Streams exported files. It limits concurrent exports, and makes sure that a failed one never looks complete.

use access::limit::Slot;
use axum::body::{Body, Bytes};
use axum::http::header;
use axum::response::Response;
use futures::stream::{self, BoxStream, StreamExt, TryStreamExt};
use messages::fair_pool::{Permit, Pool, Shares};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use reports::exports::{ListFile, Listing};
use reports::file_formats::{self, Style, TitledResult};
use reports::{Period, QueryResult};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::timeout;
use web_base::http::download;
use web_base::{Problem, Result, Tier};

/// Limits the concurrent exports of an instance.
static PERMITS: Pool = Pool::new(Shares { total: 6, per_account: 4, per_destination: OWN_MAX as usize });
/// The most exports of one user or key, including those that are waiting.
const OWN_MAX: u32 = 2;

/// A browser does not retry a download, so it waits for its turn.
const WAIT_MAX: Duration = Duration::from_secs(30);
const RETRY: Duration = Duration::from_secs(10);
const PIECE_BYTES: usize = 32 << 10;
/// How long a client may take to read one piece.
const PIECE_MAX: Duration = Duration::from_secs(60);
const EXPORT_MAX: Duration = Duration::from_secs(2 * 3_600);
/// Time for the failure marker to be sent before the connection is aborted.
const FAILURE_FLUSH_DELAY: Duration = Duration::from_millis(200);

/// The count of an instance's exports.
pub struct Exports {
    ended: Counter<u64>,
}

impl Default for Exports {
    fn default() -> Self {
        let meter = opentelemetry::global::meter("centralita");
        let about = "Files of reports, by outcome.";
        let ended = meter.u64_counter("centralita.reporting.exports").with_description(about).build();
        let exports = Self { ended };
        // Start each series at 0, because a rate misses the first increase of a series that did not exist.
        for outcome in [Outcome::Done, Outcome::Failed, Outcome::Left] {
            exports.count(outcome, 0);
        }
        exports
    }
}

#[derive(Clone, Copy)]
enum Outcome {
    Done,
    Failed,
    /// Its reader went away or stalled.
    Left,
}

impl Exports {
    fn count(&self, outcome: Outcome, exports: u64) {
        let word = match outcome {
            Outcome::Done => "done",
            Outcome::Failed => "failed",
            Outcome::Left => "left",
        };
        self.ended.add(exports, &[KeyValue::new("outcome", word)]);
    }
}

/// A permit for one export. It is held until the file's last byte has been sent.
pub struct ExportPermit {
    tier: Arc<Tier>,
    _own: Slot,
    _permit: Permit,
}

type Parts = BoxStream<'static, Result<Vec<u8>>>;
/// `None` marks the end. If the channel closes without it, the export was aborted.
type Feed = mpsc::Sender<Option<Bytes>>;

impl ExportPermit {
    /// Rows of a result in a file. 60 queues by the half hour for a month fit.
    pub const RESULT_ROWS_MAX: usize = 100_000;

    /// `client` is the ID of a user or a key.
    pub async fn take(tier: &Arc<Tier>, account: &str, client: &str) -> Result<Self> {
        let own = tier.limiter.hold(OWN_MAX, "exports of this client at once", client)?;
        let permit = timeout(WAIT_MAX, PERMITS.take(account, client, 1)).await;
        let permit = permit.map_err(|_| Problem::too_many("exports at once", RETRY))?;
        Ok(Self { tier: Arc::clone(tier), _own: own, _permit: permit })
    }

    pub async fn send_result(self, title: &str, result: QueryResult, style: Style) -> Result<Response> {
        file_formats::check_complete(&result)?;
        let (name, title) = (file_name(title, &result.period, style), title.to_owned());
        let write =
            move || file_formats::write_results(&[TitledResult { title: &title, result: &result }], style);
        let bytes = tokio::task::spawn_blocking(write).await.map_err(Problem::unavailable)??;
        let length = bytes.len();
        let mut response = self.send(&name, style, stream::iter([Ok(bytes)]).boxed());
        response.headers_mut().insert(header::CONTENT_LENGTH, length.into());
        Ok(response)
    }

    pub async fn send_list(self, listing: Listing) -> Result<Response> {
        let (name, style) = (file_name(&listing.title, &listing.query.period, listing.style), listing.style);
        let mut file = ListFile::new(self.tier.store.clone(), listing)?;
        // Read before the headers are sent, so that an invalid query or a store failure gives an error response.
        let first = file.next().await?.unwrap_or_default();
        let rest = stream::try_unfold(file, |mut file| async move {
            Result::Ok(file.next().await?.map(|part| (part, file)))
        });
        Ok(self.send(&name, style, stream::iter([Ok(first)]).chain(rest).boxed()))
    }

    fn send(self, name: &str, style: Style, parts: Parts) -> Response {
        self.send_file(name, style.media_type(), style.failure_marker(), parts)
    }

    /// A task feeds the body, because the server does not poll one whose reader has stalled.
    pub fn send_file(
        self,
        name: &str,
        media_type: &str,
        failure_marker: &'static [u8],
        parts: Parts,
    ) -> Response {
        let (feed, fed) = mpsc::channel(1);
        Arc::clone(&self.tier).spawn(async move {
            let late = |_| Err(Problem::unavailable("it took too long"));
            let outcome = match timeout(EXPORT_MAX, pass(parts, &feed)).await.unwrap_or_else(late) {
                Ok(outcome) => outcome,
                Err(problem) => {
                    tracing::warn!(%problem, "an export was aborted midway");
                    let _ = feed.send_timeout(Some(failure_marker.into()), PIECE_MAX).await;
                    tokio::time::sleep(FAILURE_FLUSH_DELAY).await;
                    Outcome::Failed
                }
            };
            self.tier.state::<Exports>().count(outcome, 1);
            // Release the permit before the download ends, so that the client's next export can have it.
            drop(self);
            if matches!(outcome, Outcome::Done) {
                let _ = feed.send_timeout(None, PIECE_MAX).await;
            }
        });
        let body = stream::try_unfold(fed, |mut fed| async move {
            let piece = fed.recv().await.ok_or_else(|| Problem::unavailable("the export was aborted"))?;
            Result::Ok(piece.map(|piece| (piece, fed)))
        });
        download::attachment(name, media_type, Body::from_stream(body))
    }
}

async fn pass(mut parts: Parts, feed: &Feed) -> Result<Outcome> {
    while let Some(part) = parts.try_next().await? {
        // A selective filter can give many empty pages, during which no send would notice a disconnect.
        if feed.is_closed() {
            return Ok(Outcome::Left);
        }
        // Copies: a slice would keep all bytes alive.
        for piece in part.chunks(PIECE_BYTES).map(Bytes::copy_from_slice) {
            if feed.send_timeout(Some(piece), PIECE_MAX).await.is_err() {
                return Ok(Outcome::Left);
            }
        }
    }
    Ok(Outcome::Done)
}

/// Such as `queues-2026-10-01-2026-10-31.csv`.
fn file_name(title: &str, period: &Period, style: Style) -> String {
    let words: Vec<&str> =
        title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    format!("{:.60}-{}-{}.{}", words.join("-").to_lowercase(), period.from, period.to, style.extension())
}
