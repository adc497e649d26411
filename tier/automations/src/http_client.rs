//! Sends the HTTP requests of one attempt, and logs them with secrets removed.

use crate::attempt::{AttemptResult, Gate, Link, LoggedRequest, Outcome, ShownRequest};
use crate::connection::{Connection, Environment};
use crate::text::{self, ELLIPSIS};
use crate::{http, rate_headers};
use access::http::Answer;
use hyper::{HeaderMap, Method, StatusCode};
use outside::form::Credentials;
use outside::http::{encoded, target};
use outside::oauth::{Access, TokenEndpoint};
use outside::{Cause, ErrorTable, Fault, Trace};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::time::Instant;

/// Large enough for a page of Zendesk's audits.
const RESPONSE_BYTES_MAX: usize = 4 << 20;
const LOGGED_BYTES_MAX: usize = 4 << 10;
/// The log keeps only this many of the most recent requests.
const LOGGED_REQUESTS_MAX: usize = 12;
const REQUEST_ID_HEADERS: [&str; 5] =
    ["x-zendesk-request-id", "x-slack-req-id", "x-sfdc-request-id", "x-request-id", "request-id"];

/// A request to be sent, with its secrets kept apart from the parts that are logged.
#[derive(Clone)]
pub(crate) struct Outgoing {
    pub(crate) shown: ShownRequest,
    /// The true values of headers that are shown as `…`.
    secret_headers: Vec<(String, String)>,
    /// The real URL, if it is a secret.
    secret_address: Option<String>,
}

impl Outgoing {
    pub(crate) fn new(method: Method, address: String) -> Self {
        let shown = ShownRequest { method: method.to_string(), address, ..ShownRequest::default() };
        Self { shown, secret_headers: Vec::new(), secret_address: None }.header("Accept", "application/json")
    }

    /// Prefixes the request's path with a server's URL.
    pub(crate) fn at(mut self, server: &str) -> Self {
        self.shown.address.insert_str(0, server);
        self
    }

    /// Replaces a header of that name.
    pub(crate) fn header(mut self, name: &str, value: &str) -> Self {
        self.shown.headers.retain(|other, _| !other.eq_ignore_ascii_case(name));
        self.shown.headers.insert(name.to_owned(), value.to_owned());
        self
    }

    pub(crate) fn secret_header(mut self, name: &str, value: &str) -> Self {
        self.secret_headers.push((name.to_owned(), value.to_owned()));
        let scheme = ["Bearer ", "Basic "].into_iter().find(|scheme| value.starts_with(scheme));
        self.header(name, &format!("{}{ELLIPSIS}", scheme.unwrap_or_default()))
    }

    pub(crate) fn bearer(self, token: &str) -> Self {
        self.secret_header("Authorization", &format!("Bearer {token}"))
    }

    pub(crate) fn secret_address(self, address: &str) -> Self {
        Self { secret_address: Some(address.to_owned()), ..self }
    }

    pub(crate) fn json(mut self, body: &impl Serialize) -> Self {
        self.shown.body = serde_json::to_string(body).expect("its keys are texts");
        self.header("Content-Type", "application/json; charset=utf-8")
    }

    fn request(&self) -> Result<hyper::Request<String>, Fault> {
        let uri = target(self.secret_address.as_ref().unwrap_or(&self.shown.address))?;
        let mut request = hyper::Request::builder().method(self.shown.method.as_str()).uri(uri);
        for (name, shown) in &self.shown.headers {
            let secret = self.secret_headers.iter().find(|(other, _)| other == name);
            request = request.header(name, secret.map_or(shown, |(_, value)| value).as_bytes());
        }
        request.body(self.shown.body.clone()).map_err(|error| Cause::Unsendable.with(error))
    }
}

/// An HTTP response with its body.
pub(crate) struct Response {
    pub(crate) status: StatusCode,
    headers: HeaderMap,
    /// How long the server asks us to wait.
    wait_ms: i64,
    body: Vec<u8>,
    /// Why the body is incomplete, if it is.
    broken: Option<Fault>,
}

impl Response {
    async fn read(mut answer: Answer, now: i64) -> Self {
        let mut body = Vec::new();
        let broken = loop {
            match answer.next().await {
                Ok(Some(chunk)) if body.len() + chunk.len() > RESPONSE_BYTES_MAX => {
                    let mebibytes = RESPONSE_BYTES_MAX >> 20;
                    break Some(
                        Cause::OtherService.with(format!("the response has more than {mebibytes} MiB")),
                    );
                }
                Ok(Some(chunk)) => body.extend_from_slice(&chunk),
                Ok(None) => break None,
                Err(failure) => break Some(failure.into()),
            }
        };
        let wait_ms = rate_headers::pause_ms(answer.status, &answer.headers, now);
        Self { status: answer.status, headers: answer.headers, wait_ms, body, broken }
    }

    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    fn trace(&self) -> Trace {
        let request_id = REQUEST_ID_HEADERS.into_iter().find_map(|name| self.header(name));
        Trace::of_status(self.status.as_u16()).with_request_id(request_id.unwrap_or_default())
    }

    pub(crate) fn text(&self) -> String {
        String::from_utf8_lossy(&self.body).trim().to_owned()
    }

    /// Deserialises the body.
    pub(crate) fn json<T: DeserializeOwned>(&self) -> Result<T, Fault> {
        if let Some(fault) = &self.broken {
            return Err(fault.clone());
        }
        serde_json::from_slice(&self.body).map_err(|_| self.fault(Cause::OtherService, &self.text()))
    }

    /// Builds an error with this response's status and requested pause.
    pub(crate) fn fault(&self, cause: Cause, words: &str) -> Fault {
        let detail = format!("{} {}", self.status.as_u16(), text::line(words));
        Fault { wait_ms: self.wait_ms, trace: self.trace(), ..cause.with(detail.trim_end()) }
    }

    /// Builds the error for a service's error code. If the table lacks the code, the status decides the cause.
    pub(crate) fn refusal(&self, table: &ErrorTable, code: &str, words: &str) -> Fault {
        let row = table.find(code).or_else(|| table.find(self.status.as_str()));
        let mut fault = self.fault(row.map_or_else(|| self.default_cause(), |row| row.cause), words);
        fault.wait_ms = fault.wait_ms.max(row.map_or(0, |row| row.pause_ms));
        fault.traced(self.trace().with_code(code))
    }

    /// The default cause for this response's error status.
    pub(crate) fn default_cause(&self) -> Cause {
        http::cause_of(self.status)
    }

    /// Builds the error for a response that has no error code.
    pub(crate) fn default_fault(&self) -> Fault {
        if self.status.is_redirection() {
            return self.fault(Cause::BadAddress, "the URL redirects, and no redirect is followed");
        }
        self.fault(self.default_cause(), &self.text())
    }
}

/// The HTTP client for one attempt at one connection.
pub(crate) struct HttpClient<'a> {
    pub(crate) outside: Environment<'a>,
    /// Passed before each request that may change something.
    gate: Option<&'a dyn Gate>,
    /// The values that must not appear in a log or an error.
    secrets: Credentials,
    exchanges: Vec<LoggedRequest>,
}

impl<'a> HttpClient<'a> {
    pub(crate) fn new(outside: &Environment<'a>, connection: &Connection) -> Self {
        let mut http_client =
            Self { outside: *outside, gate: None, secrets: Credentials::new(), exchanges: Vec::new() };
        connection.credentials.values().for_each(|secret| http_client.hide(secret));
        http_client
    }

    pub(crate) fn behind(self, gate: &'a dyn Gate) -> Self {
        Self { gate: Some(gate), ..self }
    }

    /// Keeps a secret out of the log, in every encoding in which a response may quote it.
    fn hide(&mut self, secret: &str) {
        let in_query = encoded([("", secret)]).split_off(1);
        let in_json = secret.replace('\\', "\\\\").replace('"', "\\\"");
        let spellings = [secret.to_owned(), in_query, in_json.replace('/', "\\/"), in_json];
        let known = spellings.into_iter().filter(|spelling| !spelling.is_empty());
        self.secrets.extend(known.map(|spelling| (spelling.clone(), spelling)));
    }

    /// Sends and logs a request. An error status is returned as a response, not as an error.
    pub(crate) async fn send(&mut self, outgoing: Outgoing) -> Result<Response, Fault> {
        for (_, value) in &outgoing.secret_headers {
            self.hide(value.strip_prefix("Bearer ").or(value.strip_prefix("Basic ")).unwrap_or(value));
        }
        if let Some(address) = &outgoing.secret_address {
            // An error page may quote just the path, whose last segment is the secret.
            self.hide(address.trim_end_matches('/').rsplit('/').next().unwrap_or_default());
        }
        let request = outgoing.request()?;
        if let Some(gate) = self.gate.filter(|_| request.method() != Method::GET) {
            gate.pass().await?;
        }
        let sent_at = Instant::now();
        let response = match self.outside.http.send(request).await {
            Ok(answer) => Ok(Response::read(answer, self.outside.now).await),
            Err(failure) => Err(Fault::from(failure)),
        };
        self.log(outgoing.shown, response.as_ref(), sent_at);
        response
    }

    fn log(&mut self, request: ShownRequest, response: Result<&Response, &Fault>, sent_at: Instant) {
        let duration_ms = i64::try_from(sent_at.elapsed().as_millis()).unwrap_or(i64::MAX);
        let mut trace = response.map(Response::trace).unwrap_or_default();
        if self.secrets.values().any(|secret| trace.request_id.contains(secret)) {
            trace.request_id.clear();
        }
        let (status, answer) = match response {
            Ok(response) => (response.status.as_u16(), response.text()),
            Err(fault) => (0, fault.detail.clone()),
        };
        let answer = self.secrets.values().fold(answer, |answer, secret| answer.replace(secret, ELLIPSIS));
        if self.exchanges.len() == LOGGED_REQUESTS_MAX {
            self.exchanges.remove(0);
        }
        let answer = text::cut_bytes(&answer, LOGGED_BYTES_MAX);
        self.exchanges.push(LoggedRequest { request, status, answer, trace, duration_ms });
    }

    /// Sends a request with the client's token. After a 401 it is sent once more, with a new one.
    pub(crate) async fn send_as(
        &mut self,
        tokens: &TokenEndpoint,
        make: impl Fn(&Access) -> Result<Outgoing, Fault>,
    ) -> Result<Response, Fault> {
        let kept = tokens.access(self.outside.http, None).await?;
        let response = self.send(make(&kept)?.bearer(&kept.token)).await?;
        if response.status != StatusCode::UNAUTHORIZED {
            return Ok(response);
        }
        let new = tokens.access(self.outside.http, Some(&kept.token)).await?;
        self.send(make(&new)?.bearer(&new.token)).await
    }

    /// Removes secrets from the result's error.
    pub(crate) fn redacted<T>(&self, result: Result<T, Fault>) -> Result<T, Fault> {
        result.map_err(|fault| fault.redacted(&self.secrets))
    }

    /// Ends the attempt.
    pub(crate) fn finish(
        mut self,
        result: Result<Option<Link>, Fault>,
        classify: impl FnOnce(Fault) -> Outcome,
    ) -> AttemptResult {
        let outcome = self.redacted(result).map_or_else(classify, |link| Outcome::Done { link });
        // The error code is known only after the service's module has read the response.
        if let Some(Fault { trace, .. }) = outcome.fault()
            && let Some(refused) =
                self.exchanges.iter_mut().rfind(|logged| logged.trace.status == trace.status)
        {
            refused.trace.code.clone_from(&trace.code);
        }
        AttemptResult { outcome, exchanges: self.exchanges }
    }
}
