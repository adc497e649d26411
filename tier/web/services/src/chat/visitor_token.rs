//! A visitor's token, which grants access to one thread. It is encrypted, so any instance can check it. The widget's JSON
//! calls it `ticket`.

use super::identity::{self, Claims};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use messages::conversations::{customer_actions, threads};
use messages::customers::contacts::Identity;
use messages::encryption::Key;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use messages::{DAY_MS, Db, Store};
use serde::{Deserialize, Serialize};
use web_base::api::{answers, requests};
use web_base::{Problem, Result};

const TOKEN_LIFE_MS: i64 = DAY_MS / 2;
/// The browser's own secret: 128 bits in hexadecimal.
const VISITOR_CHARS_MIN: usize = 32;

#[derive(Serialize, Deserialize)]
pub(super) struct VisitorToken {
    pub(super) handle: String,
    claims: Option<Claims>,
    expires_at: i64,
}

/// New secrets of a touchpoint end its tokens.
fn key(store: &Store, touchpoint_config: &TouchpointConfig) -> Result<Key> {
    Ok(store.tickets.derive(&touchpoint_config.secret(store)?))
}

requests! {
    pub(super) struct SessionRequest {
        /// The browser's own secret.
        visitor: String,
        /// The company's signed token; optional.
        identity: String,
    }
}

answers! {
    pub(super) struct ChatSession {
        ticket: String,
        /// The handle of the visitor's thread.
        handle: String,
        /// Its handle without the identity.
        anonymous: String,
        has_thread: bool,
        is_open: bool,
    }
}

pub(super) async fn issue(
    store: &Store,
    touchpoint_config: &TouchpointConfig,
    request: SessionRequest,
) -> Result<ChatSession> {
    if request.visitor.len() < VISITOR_CHARS_MIN {
        return Err(Problem::invalid(format!(
            "the visitor's secret needs at least {VISITOR_CHARS_MIN} random characters"
        )));
    }
    let anonymous = threads::handle(&touchpoint_config.touchpoint, "visitor", &request.visitor);
    let mut ticket =
        VisitorToken { handle: anonymous.clone(), claims: None, expires_at: store.now() + TOKEN_LIFE_MS };
    if !request.identity.is_empty() {
        let claims = identity::verify(
            &request.identity,
            &touchpoint_config.secret(store)?,
            &touchpoint_config.public_key,
            store.now() / 1_000,
        )?;
        (ticket.handle, ticket.claims) =
            (threads::handle(&touchpoint_config.touchpoint, "customer", &claims.id), Some(claims));
        if threads::find(store, &anonymous).await?.is_some_and(|thread| thread.open) {
            let identity = ticket.identity(store, touchpoint_config).await?;
            let mut tx = store.begin().await?;
            customer_actions::sign_in(
                &mut tx,
                &touchpoint_config.account,
                &anonymous,
                &ticket.handle,
                &identity,
            )
            .await?;
            tx.commit().await?;
        }
    }
    ticket.check(store, touchpoint_config)?;
    let thread = threads::find(store, &ticket.handle).await?;
    Ok(ChatSession {
        ticket: BASE64_URL_SAFE_NO_PAD.encode(key(store, touchpoint_config)?.encrypt_json("ticket", &ticket)),
        handle: ticket.handle,
        anonymous,
        has_thread: thread.is_some(),
        is_open: thread.is_some_and(|thread| thread.open),
    })
}

fn expired() -> Problem {
    Problem::unauthenticated("the chat's session has ended: reload the page")
}

impl VisitorToken {
    pub(super) fn read(store: &Store, touchpoint_config: &TouchpointConfig, text: &str) -> Result<Self> {
        let encrypted = BASE64_URL_SAFE_NO_PAD.decode(text).unwrap_or_default();
        let ticket: Self =
            key(store, touchpoint_config)?.decrypt_json("ticket", encrypted).map_err(|_| expired())?;
        ticket.check(store, touchpoint_config).map(|()| ticket)
    }

    fn check(&self, store: &Store, touchpoint_config: &TouchpointConfig) -> Result {
        if touchpoint_config.settings.own::<channels::chat::Settings>()?.identity_required
            && self.claims.is_none()
        {
            return Err(Problem::new(
                tonic::Code::PermissionDenied,
                "IDENTITY_REQUIRED",
                "this chat is for signed-in customers",
            ));
        }
        if self.has_expired(store) { Err(expired()) } else { Ok(()) }
    }

    pub(super) fn has_expired(&self, store: &Store) -> bool {
        self.expires_at <= store.now()
    }

    pub(super) async fn identity(&self, db: &Db, touchpoint_config: &TouchpointConfig) -> Result<Identity> {
        match &self.claims {
            Some(claims) => Ok(claims.customer().identity(db, touchpoint_config).await?),
            None => Ok(Identity::default()),
        }
    }
}
