//! Tests of signing and verifying tokens.

use super::*;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

fn new_key() -> SigningKey {
    SigningKey::from_pem(&SigningKey::generate().unwrap()).unwrap()
}

fn verifier(jwk: &Value) -> Verifier {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, json!({ "keys": [jwk] }).to_string()).unwrap();
    Verifier::new(Keys::open(&[file.path().display().to_string()]).unwrap(), "acme")
}

/// A service's claims with some changed; null removes one.
fn claims(changes: Value) -> Value {
    let now = crate::now_s();
    let mut claims = json!({ "aud": "acme", "sub": "ivr", "iat": now, "exp": now + 600, "role": "service", "account": "acct_1" });
    let members = claims.as_object_mut().unwrap();
    members.extend(changes.as_object().unwrap().clone());
    members.retain(|_, value| !value.is_null());
    claims
}

#[tokio::test]
async fn claims_are_accepted_or_refused_with_the_cause() {
    let (key, now) = (new_key(), crate::now_s());
    let verifier = verifier(&key.jwk(&Scope::default()));
    for (changes, outcome) in [
        (json!({}), "good"),
        (json!({ "aud": ["other", "acme"], "iss": "https://login.example.com" }), "good"),
        (json!({ "exp": now + 365 * 86_400 }), "good"),
        (json!({ "aud": "other" }), "not valid here"),
        (json!({ "aud": null }), "not valid here"),
        (json!({ "exp": null }), "not valid here"),
        (json!({ "nbf": now + 500 }), "not valid here"),
        (json!({ "exp": now - 1 }), "expired"),
        (json!({ "exp": now - 500 }), "expired"),
        (json!({ "iat": now + 500 }), "in the future"),
        (json!({ "role": "supervisor", "exp": now + 90_000 }), "1d at most"),
        (json!({ "role": null }), "missing field `role`"),
        (json!({ "domains": [] }), "is empty"),
        (json!({ "role": "root" }), "unknown variant"),
        (json!({ "account": null }), "needs an account"),
        (json!({ "role": "operator" }), "cannot be bound"),
        (json!({ "role": "agent" }), "agent's id"),
        (json!({ "sub": "a\nb" }), "one line"),
    ] {
        let verified = verifier.verify(&key.sign_any(&claims(changes.clone())).unwrap()).await;
        let text = verified.map_or_else(|refusal| refusal.to_string(), |_| "good".to_owned());
        assert!(text.contains(outcome), "{changes}: {text}");
    }
}

#[tokio::test]
async fn a_key_signs_only_within_its_scope() {
    let key = new_key();
    for (scope, changes) in [
        (json!({ "roles": ["service"] }), json!({ "role": "administrator" })),
        (json!({ "account": "acct_1" }), json!({ "account": "acct_2" })),
        (json!({ "account": "acct_1" }), json!({ "role": "operator", "account": null })),
    ] {
        let verifier = verifier(&key.jwk(&serde_json::from_value(scope).unwrap()));
        verifier.verify(&key.sign_any(&claims(json!({}))).unwrap()).await.unwrap();
        let refusal = verifier.verify(&key.sign_any(&claims(changes)).unwrap()).await.unwrap_err();
        assert!(refusal.to_string().contains("may not sign"), "{refusal}");
    }
}

#[tokio::test]
async fn a_token_cannot_choose_a_weaker_algorithm() {
    let jwk = new_key().jwk(&Scope::default());
    let [x, y] = ["x", "y"].map(|name| BASE64.decode(jwk[name].as_str().unwrap()).unwrap());
    let public_as_secret = ring::hmac::Key::new(ring::hmac::HMAC_SHA256, &[vec![4], x, y].concat());
    for alg in ["none", "HS256"] {
        let text =
            [json!({ "alg": alg }), claims(json!({}))].map(|part| BASE64.encode(part.to_string())).join(".");
        for signature in [String::new(), BASE64.encode(ring::hmac::sign(&public_as_secret, text.as_bytes()))]
        {
            assert_eq!(
                verifier(&jwk).verify(&format!("{text}.{signature}")).await.unwrap_err(),
                Refusal::Invalid
            );
        }
    }
}

#[tokio::test]
async fn keys_at_an_address_are_followed_and_outlast_its_failure() {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}/keys", listener.local_addr().unwrap());
    let (publish, published) = tokio::sync::watch::channel(Value::Null);
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            let _ = stream.read(&mut [0; 1_024]).await;
            let answer = format!("HTTP/1.0 200 OK\r\n\r\n{}", *published.borrow());
            let _ = stream.write_all(answer.as_bytes()).await;
        }
    });
    let verifier = Verifier::new(Keys::open(&[url]).unwrap(), "acme");
    let [(old, old_set), (new, new_set)] = [new_key(), new_key()].map(|key| {
        (key.sign_any(&claims(json!({}))).unwrap(), json!({ "keys": [key.jwk(&Scope::default())] }))
    });
    for (set, token, refusal) in [
        (&Value::Null, &old, Some(Refusal::NoKeys)),
        (&old_set, &old, None),
        (&new_set, &new, None),
        (&Value::Null, &old, Some(Refusal::Invalid)),
        (&Value::Null, &new, None),
    ] {
        publish.send_replace(set.clone());
        assert_eq!(verifier.verify(token).await.err(), refusal);
    }
}

#[test]
fn a_provider_signs_for_operators_only_where_its_address_allows() {
    let operator = Claims::new(Role::Operator, "ops", std::time::Duration::ZERO);
    for (fragment, covers) in [
        ("", Some(false)),
        ("roles=agent+operator", Some(true)),
        ("roles=operator&account=acct_1", Some(false)),
        ("role=operator", None),
    ] {
        assert_eq!(
            Scope::of_address(fragment).ok().map(|scope| scope.covers(&operator)),
            covers,
            "{fragment}"
        );
    }
}
