//! A customer's identity, signed by the company's server: a short-lived JWT with HS256 and no other algorithm.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use messages::base::limits::{self, NAME_MAX};
use messages::customers::address::{Address, Kind};
use messages::customers::contacts::trusted_identity::Customer;
use ring::hmac;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use web_base::http::Input;
use web_base::{Problem, Result};

const LIFE_MAX_S: f64 = 3_600.0;
/// For the difference between the two servers' clocks.
const LEEWAY_S: f64 = 60.0;

#[derive(Serialize, Deserialize)]
pub(super) struct Claims {
    pub(super) id: String,
    name: String,
    email: String,
    phone: String,
}

impl Claims {
    pub(super) fn customer(&self) -> Customer<'_> {
        let Self { id, name, email, phone } = self;
        Customer { id, name, email, phone }
    }
}

pub(super) fn verify(token: &str, secret: &str, audience: &str, now_s: i64) -> Result<Claims> {
    let refuse = |problem: &str| {
        Problem::new(tonic::Code::Unauthenticated, "BAD_IDENTITY", format!("the identity token {problem}"))
    };
    let decode = |part: &str| BASE64_URL_SAFE_NO_PAD.decode(part).map_err(|_| refuse("is no JWT"));
    let (signed, signature) = token.trim().rsplit_once('.').unwrap_or_default();
    let (header, payload) = signed.split_once('.').ok_or_else(|| refuse("is no JWT"))?;
    let key = hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes());
    if hmac::verify(&key, signed.as_bytes(), &decode(signature)?).is_err()
        || Input::parse(&decode(header)?)?.0["alg"] != "HS256"
    {
        return Err(refuse("must be signed by HS256 with the touchpoint's secret"));
    }
    let claims = Input::parse(&decode(payload)?)?;
    let from_now = |claim: &str| claims.0[claim].as_f64().map(|time| time - now_s as f64);
    match from_now("exp") {
        Some(left) if left < -LEEWAY_S => return Err(refuse("has expired")),
        Some(left) if left <= LIFE_MAX_S + LEEWAY_S => {}
        _ => return Err(refuse("needs `exp`, in seconds and at most an hour ahead")),
    }
    if from_now("nbf").is_some_and(|wait| wait > LEEWAY_S) {
        return Err(refuse("is not valid yet"));
    }
    if claims.0["aud"] != audience
        && !claims.0["aud"].as_array().is_some_and(|all| all.iter().any(|one| one == audience))
    {
        return Err(refuse("needs the chat's key as `aud`"));
    }
    let text = |claim: &str| match &claims.0[claim] {
        Value::Number(number) if !number.is_f64() => number.to_string(),
        other => other.as_str().unwrap_or_default().to_owned(),
    };
    let id = Address::read(Kind::Id, &text("sub"), "")
        .map_err(|_| refuse("needs the customer's id as `sub`"))?
        .normal;
    let optional = |claim| limits::name(claim, &format!("{:.NAME_MAX$}", text(claim)));
    Ok(Claims { id, name: optional("name")?, email: optional("email")?, phone: optional("phone")? })
}
