//! The causes of a bucket's failures, each with its remedy for the operator.

use super::xml;
use hyper::{HeaderMap, StatusCode};
use std::fmt::Display;

const IDENTIFIER_BYTES_MAX: usize = 100;

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub(super) enum Cause {
    #[error("The server does not know the access key: correct AWS_ACCESS_KEY_ID, or set AWS_ENDPOINT")]
    UnknownKey,
    #[error("The secret does not match the access key: correct AWS_SECRET_ACCESS_KEY")]
    WrongSecret,
    #[error(
        "The session token is invalid or has expired: replace AWS_SESSION_TOKEN, or use a role, which is renewed"
    )]
    ExpiredToken,
    #[error("A permission is missing: allow s3:PutObject, s3:GetObject and s3:DeleteObject under the prefix")]
    NoPermission,
    #[error("The bucket does not exist: create it, or correct store_files")]
    NoBucket,
    #[error("The bucket is in another region: correct AWS_REGION")]
    WrongRegion,
    #[error("This machine's clock differs from the server's: set the clock")]
    WrongClock,
    #[error("The bucket is full: raise its quota, or add storage")]
    Full,
    #[error("The server is overloaded or failing: check its status if this lasts")]
    Busy,
    #[error("The server cannot be reached: check AWS_ENDPOINT, AWS_REGION and the network")]
    Unreachable,
    #[error("The address does not lead to an S3 API: correct AWS_ENDPOINT")]
    WrongAddress,
    #[error("The server refused the request: look up this code in its manual")]
    Refused,
    #[error("The token file cannot be read: mount it, and let this user read it")]
    NoTokenFile,
    #[error(
        "The role cannot be assumed: check AWS_ROLE_ARN, and that its trust policy names this service account"
    )]
    RoleDenied,
    #[error(
        "The identity token is not accepted: register its issuer in IAM, and check its audience and expiry"
    )]
    IdentityRefused,
    #[error("The token service gives no credentials: check AWS_REGION, AWS_ENDPOINT_URL_STS and the network")]
    NoTokenService,
    #[error(
        "The container gets no credentials: check its task role, or its Pod Identity association and agent"
    )]
    NoContainerRole,
    #[error(
        "The instance gets no credentials: attach a role, with a metadata hop limit of 2 for containers, \
        or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"
    )]
    NoInstanceRole,
}

/// The error codes of Amazon S3, MinIO and Ceph.
static ERRORS: &[(&[&str], Cause)] = &[
    (&["InvalidAccessKeyId"], Cause::UnknownKey),
    (&["SignatureDoesNotMatch"], Cause::WrongSecret),
    (&["ExpiredToken", "InvalidToken", "InvalidTokenId", "TokenRefreshRequired"], Cause::ExpiredToken),
    (&["AccessDenied"], Cause::NoPermission),
    (&["NoSuchBucket", "InvalidBucketName"], Cause::NoBucket),
    (&["AuthorizationQueryParametersError", "AuthorizationHeaderMalformed"], Cause::WrongRegion),
    (&["PermanentRedirect", "TemporaryRedirect", "IllegalLocationConstraintException"], Cause::WrongRegion),
    // MinIO's answer to a PUT that is signed for another region.
    (&["MissingFields"], Cause::WrongRegion),
    (&["RequestTimeTooSkewed"], Cause::WrongClock),
    (&["QuotaExceeded", "XMinioAdminBucketQuotaExceeded", "XMinioStorageFull"], Cause::Full),
    (&["SlowDown", "RequestTimeout"], Cause::Busy),
];

/// Refusals whose code would mislead, by a part of their message.
static MESSAGES: &[(&str, Cause)] = &[
    ("Request has expired", Cause::WrongClock),
    ("Request is not valid yet", Cause::WrongClock),
    ("Request is not yet valid", Cause::WrongClock),
    ("API port", Cause::WrongAddress),
];

#[derive(Debug, Clone, thiserror::Error)]
#[error("{detail}. {cause}")]
pub(super) struct Failure {
    pub(super) cause: Cause,
    detail: String,
}

impl Cause {
    /// The detail is logged, so it must hold no secret.
    pub(super) fn with(self, detail: impl Display) -> Failure {
        Failure { cause: self, detail: detail.to_string() }
    }
}

/// Explains a refusal of the S3 server.
pub(super) fn refusal(status: StatusCode, headers: &HeaderMap, body: &str) -> Failure {
    let code = xml::text(body, "Code").unwrap_or_default();
    let message = xml::text(body, "Message").unwrap_or_default();
    let by_message = MESSAGES.iter().find(|(part, _)| message.contains(part)).map(|(_, cause)| *cause);
    let by_code = ERRORS.iter().find(|(codes, _)| codes.contains(&code)).map(|(_, cause)| *cause);
    let by_status = match status.as_u16() {
        429 | 500.. => Cause::Busy,
        _ if code.is_empty() => Cause::WrongAddress,
        _ => Cause::Refused,
    };
    let cause = by_message.or(by_code).unwrap_or(by_status);

    let mut detail = describe(status, body);
    let region = headers.get("x-amz-bucket-region").and_then(|value| value.to_str().ok());
    let region = region.or_else(|| xml::text(body, "Region")).and_then(identifier);
    if let Some(region) = region.filter(|_| cause == Cause::WrongRegion) {
        detail += &format!(", the server expects {region}");
    }
    cause.with(detail)
}

/// The status, code and request id of a refusal. The rest of it may quote the signature or a token.
pub(super) fn describe(status: StatusCode, body: &str) -> String {
    let mut detail = status.to_string();
    if let Some(code) = xml::text(body, "Code").and_then(identifier) {
        detail += &format!(" {code}");
    }
    if let Some(id) = xml::text(body, "RequestId").and_then(identifier) {
        detail += &format!(", request {id}");
    }
    detail
}

fn identifier(text: &str) -> Option<&str> {
    let is_plain = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
    (is_plain && (1..=IDENTIFIER_BYTES_MAX).contains(&text.len())).then_some(text)
}
