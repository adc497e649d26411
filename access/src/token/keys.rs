//! The public keys of several files and addresses, kept up to date.

use super::Refusal;
use super::key::{Key, KeySet, Scope};
use crate::{Error, Watched, http, lock};
use serde::de::DeserializeOwned;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::task::AbortHandle;
use tokio::time::{Instant, sleep, timeout};

const TOKEN_BYTES_MAX: usize = 8_192;
/// Providers list a person's groups in an id token.
const ID_TOKEN_BYTES_MAX: usize = 32 << 10;
/// Keys that are tried for one token; more than one only if it has no `kid`.
const CANDIDATES_MAX: usize = 4;
const FETCH_EVERY: Duration = Duration::from_secs(60);
/// The least time between fetches, however many unknown keys callers name.
const FETCH_PAUSE: Duration = Duration::from_secs(1);
/// How long a token of an unknown key waits for a fetch.
const FETCH_WAIT_MAX: Duration = Duration::from_secs(5);

/// Public keys. An unknown key is looked for at once, so a new one works as soon as it is published.
#[derive(Debug, Default)]
pub struct Keys {
    files: Vec<Watched<KeySet>>,
    addresses: Vec<(Arc<Remote>, AbortHandle)>,
}

impl Keys {
    /// Reads JWKS files, and starts to fetch from addresses: a provider that is down does not prevent a start.
    ///
    /// # Errors
    /// When a file is no JWKS, or an address is not https.
    pub fn open(sources: &[String]) -> Result<Self, Error> {
        let mut keys = Self::default();
        for source in sources {
            if source.contains("://") {
                let (url, fragment) = source.split_once('#').unwrap_or((source, ""));
                http::check(url)?;
                let remote = Arc::new(Remote::default());
                let task =
                    tokio::spawn(Arc::clone(&remote).follow(url.to_owned(), Scope::of_address(fragment)?));
                keys.addresses.push((remote, task.abort_handle()));
            } else {
                keys.files.push(Watched::open(&[source.as_ref()], |texts| {
                    Key::read_all(texts[0].as_bytes(), &Scope::default())
                })?);
            }
        }
        Ok(keys)
    }

    /// The claims of a provider's id token whose signature, `aud`, `exp` and `nbf` hold, with a minute's leeway.
    ///
    /// # Errors
    /// See [`Refusal`].
    pub async fn verify_id_token<T: DeserializeOwned>(
        &self,
        token: &str,
        client: &str,
    ) -> Result<T, Refusal> {
        if token.len() > ID_TOKEN_BYTES_MAX {
            let cause =
                format!("they take over {ID_TOKEN_BYTES_MAX} bytes; have the provider leave out groups");
            return Err(Refusal::Claims(cause));
        }
        Ok(self.open_token(token, client).await?.0)
    }

    pub(super) async fn verify_with_key<T: DeserializeOwned>(
        &self,
        token: &str,
        audience: &str,
    ) -> Result<(T, Arc<Key>), Refusal> {
        if token.len() > TOKEN_BYTES_MAX {
            return Err(Refusal::Invalid);
        }
        self.open_token(token, audience).await
    }

    async fn open_token<T: DeserializeOwned>(
        &self,
        token: &str,
        audience: &str,
    ) -> Result<(T, Arc<Key>), Refusal> {
        let header = jsonwebtoken::decode_header(token).map_err(|_| Refusal::Invalid)?;
        for key in self.find(header.kid.as_deref()).await? {
            match key.open(token, &header, audience) {
                Err(Refusal::Invalid) => {}
                claims => {
                    let claims =
                        T::deserialize(claims?).map_err(|error| Refusal::Claims(error.to_string()))?;
                    return Ok((claims, key));
                }
            }
        }
        Err(Refusal::Invalid)
    }

    pub(super) fn has(&self, key: &Key) -> bool {
        self.sets().any(|set| set.iter().any(|listed| listed.fingerprint == key.fingerprint))
    }

    fn sets(&self) -> impl Iterator<Item = Arc<KeySet>> {
        let fetched = self.addresses.iter().filter_map(|(remote, _)| lock(&remote.keys).clone());
        self.files.iter().map(Watched::get).chain(fetched)
    }

    fn known(&self, id: Option<&str>) -> Option<KeySet> {
        let mut found = Vec::new();
        for set in self.sets() {
            found.extend(set.iter().filter(|key| id.is_none() || key.id.as_deref() == id).cloned());
        }
        found.truncate(CANDIDATES_MAX);
        (!found.is_empty()).then_some(found)
    }

    async fn find(&self, id: Option<&str>) -> Result<KeySet, Refusal> {
        let reloaded = || {
            self.files.iter().for_each(Watched::reload);
            self.known(id)
        };
        if let Some(found) = self.known(id).or_else(reloaded) {
            return Ok(found);
        }
        futures::future::join_all(self.addresses.iter().map(|(remote, _)| remote.refresh())).await;
        let loaded = self.addresses.iter().all(|(remote, _)| lock(&remote.keys).is_some());
        self.known(id).ok_or(if loaded { Refusal::Invalid } else { Refusal::NoKeys })
    }
}

impl Drop for Keys {
    fn drop(&mut self) {
        self.addresses.iter().for_each(|(_, task)| task.abort());
    }
}

#[derive(Debug, Default)]
struct Remote {
    keys: Mutex<Option<Arc<KeySet>>>,
    wanted: Notify,
    /// The start of the last fetch that has ended.
    fetched: watch::Sender<Option<Instant>>,
}

impl Remote {
    async fn follow(self: Arc<Self>, url: String, scope: Scope) {
        loop {
            let began = Instant::now();
            match http::get(&url).await.and_then(|jwks| Key::read_all(&jwks, &scope)) {
                Ok(keys) => *lock(&self.keys) = Some(Arc::new(keys)),
                Err(error) => tracing::warn!(url, %error, "keys not fetched: the former ones stay in use"),
            }
            self.fetched.send_replace(Some(began));
            sleep(FETCH_PAUSE).await;
            let _ = timeout(FETCH_EVERY, self.wanted.notified()).await;
        }
    }

    async fn refresh(&self) {
        let (asked, mut fetched) = (Some(Instant::now()), self.fetched.subscribe());
        self.wanted.notify_one();
        let _ = timeout(FETCH_WAIT_MAX, fetched.wait_for(|began| *began >= asked)).await;
    }
}
