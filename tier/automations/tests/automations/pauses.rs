//! The headers by which a service asks for a pause.

use crate::server::Server;
use crate::{connection, perform, usual};
use automations::Service;
use serde_json::json;

#[tokio::test]
async fn a_pause_lasts_until_the_limit_resets() {
    // The tests' clock stands at 1614265330. A 429 that names no pause gets 10 seconds.
    for (status, headers, seconds) in [
        (429, "Retry-After: 93\r\nRateLimit-Reset: 200", 93),
        (429, "RateLimit-Reset: 41", 41),
        (429, "X-RateLimit-Reset: 1614265360.5", 30),
        (429, "X-Rate-Limit-Reset: 1614265350000", 20),
        (429, "RateLimit: \"day\";r=9;t=900, \"minute\";r=0;t=25", 25),
        (429, "RateLimit-Reset: 4\r\nZendesk-RateLimit-Tickets-Index: total=100; remaining=0; resets=41", 41),
        (429, "RateLimit-Reset: 4\r\nZendesk-RateLimit-Tickets-Index: total=100; remaining=9; resets=41", 4),
        (429, "RateLimit-Reset: soon", 10),
        (429, "RateLimit-Reset: -9223372036854775808", 10),
        (429, "RateLimit-Reset: 9223372036854775807", 3_600),
        (503, "Retry-After: 120", 120),
        (500, "RateLimit-Reset: 41", 0),
    ] {
        let server = Server::with_headers(Some(headers), move |_| (status, String::new())).await;
        let connection = connection(Service::Http, &server.address, json!({}));
        let performed = perform(&connection, &usual(&connection), false, &[]).await;
        assert_eq!(performed.outcome.fault().unwrap().wait_ms, seconds * 1_000, "{headers}");
    }
}
