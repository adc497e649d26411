//! Signs and sends outgoing webhooks, as Standard Webhooks (standardwebhooks.com) describes.

use crate::http::retry_after_ms;
use crate::{Cause, Fault};
use access::http::{Answer, Client, Failure};
use base64::prelude::{BASE64_STANDARD, Engine};
use hyper::{HeaderMap, Request, StatusCode, header};
use ring::hmac;

/// One attempt of a webhook.
pub struct Post {
    /// The receiver's URL.
    pub address: String,
    /// Stays the same in a retry.
    pub id: String,
    /// The current time in Unix milliseconds.
    pub at: i64,
    /// Each of these signs it.
    pub secrets: Vec<String>,
    /// Its JSON.
    pub body: String,
}

impl Post {
    /// The signed request.
    pub fn request(self) -> Result<Request<String>, Fault> {
        let Self { address, id, at, secrets, body } = self;
        let uri = access::http::target(&address);
        let uri = uri.map_err(|fault| Cause::BadAddress.with(format!("the webhook {fault}")))?;
        let timestamp = (at / 1_000).to_string();
        let signatures: Vec<String> =
            secrets.iter().map(|secret| sign(secret, &id, &timestamp, &body)).collect();
        let request = Request::post(uri)
            .header("webhook-id", id)
            .header("webhook-timestamp", timestamp)
            .header("webhook-signature", signatures.join(" "))
            .header(header::CONTENT_TYPE, "application/json")
            .body(body)
            .expect("ids, digits and base64 fit a header");
        Ok(request)
    }

    /// Sends the webhook to an app, and classifies the response.
    pub async fn send(self, client: &Client) -> Result<(), Fault> {
        let at = self.at;
        match client.send(self.request()?).await {
            Ok(Answer { status, headers, .. }) => check_status(status, &headers, at),
            Err(Failure::Private) => Err(Cause::PrivateAddress
                .with("the webhook has a private address: an operator can allow it with --webhook-networks")),
            Err(Failure::Insecure) => Err(Cause::BadAddress.with("a webhook on the internet needs https://")),
            Err(Failure::Unreachable(cause) | Failure::Unanswered(cause)) => {
                Err(Cause::Unreachable.with(format!("the app cannot be reached: {cause}")))
            }
        }
    }
}

fn check_status(status: StatusCode, headers: &HeaderMap, now: i64) -> Result<(), Fault> {
    let cause = match status.as_u16() {
        200..300 => return Ok(()),
        300..400 => Cause::Redirected,
        410 => Cause::Gone,
        429 => Cause::Throttled,
        400..500 => Cause::Refused,
        _ => Cause::AppFailed,
    };
    Err(Fault {
        wait_ms: retry_after_ms(headers, now),
        ..cause.with(format!("the app responded with {status}"))
    })
}

/// A value of the header `webhook-signature`. The secret is `whsec_` and base64, and the timestamp is in seconds.
#[must_use]
pub fn sign(secret: &str, id: &str, timestamp: &str, body: &str) -> String {
    let key = BASE64_STANDARD
        .decode(secret.trim_start_matches("whsec_"))
        .expect("the store makes secrets in base64");
    let tag =
        hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), format!("{id}.{timestamp}.{body}").as_bytes());
    format!("v1,{}", BASE64_STANDARD.encode(tag))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_redirect_and_410_need_an_administrator_and_retry_after_is_heeded() {
        // Fri, 15 Jan 2027 08:00:00 GMT
        let now = 1_800_000_000_000;
        for (status, retry_after, expected) in [
            (204, "", "delivered"),
            (302, "", "redirected AfterFix 0"),
            (410, "", "gone AfterFix 0"),
            (404, "", "refused Automatic 0"),
            (429, " 60", "throttled Automatic 60000"),
            (503, "Fri, 15 Jan 2027 08:02:00 GMT", "app_failed Automatic 120000"),
            (500, "soon", "app_failed Automatic 0"),
        ] {
            let headers = HeaderMap::from_iter([(header::RETRY_AFTER, retry_after.parse().unwrap())]);
            let verdict = match check_status(StatusCode::from_u16(status).unwrap(), &headers, now) {
                Ok(()) => "delivered".to_owned(),
                Err(Fault { cause, wait_ms, .. }) => {
                    format!("{} {:?} {wait_ms}", cause.word(), cause.retry())
                }
            };
            assert_eq!(verdict, expected);
        }
    }
}
