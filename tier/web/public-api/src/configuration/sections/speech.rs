//! The speech servers. Each server's key is a secret under that server's field name.

use super::super::item::{Item, Saving, Stored};
use super::super::names::Names;
pub(super) use messages::voice::prompts::speech::Settings;
use messages::voice::prompts::speech::{self, SpeechUse};
use outside::form::Credentials;
use web_base::{Caller, Result};
use web_catalogue::Kind;

impl Item for Settings {
    const SECTION: &'static str = "speech";
    const KINDS: &'static [Kind] = &[Kind::Speech];
    const KEY_FIELDS: &'static [&'static str] = &[];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let stored = speech::stored(caller.store(), &caller.domain.id).await?;
        let mut credentials = Credentials::new();
        for purpose in SpeechUse::ALL {
            credentials.insert(purpose.word().to_owned(), stored.key(caller.store(), purpose)?);
        }
        credentials.retain(|_, key| !key.is_empty());
        Ok(vec![Stored { credentials, ..Stored::new(stored.revision, stored.settings.0) }])
    }

    fn normalised(self) -> Result<Self> {
        Ok(self.checked()?)
    }

    fn credentials(&self, former: Option<&Stored<Self>>, given: &Credentials) -> Result<Credentials> {
        let key = |purpose: SpeechUse| {
            let address = &self.server(purpose)?.address;
            let kept = former.filter(|former| {
                former.item.server(purpose).is_some_and(|server| server.address == *address)
            });
            let key = given.get(purpose.word()).or_else(|| kept?.credentials.get(purpose.word()))?;
            Some((purpose.word().to_owned(), key.trim().to_owned()))
        };
        Ok(SpeechUse::ALL.into_iter().filter_map(key).collect())
    }

    fn declare(&self, _: &str, names: &mut Names) {
        names.has_synthesis = Some(self.synthesis.is_some());
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let key = |purpose: SpeechUse| Some((purpose, saving.credentials.get(purpose.word())?.clone()));
        let keys = SpeechUse::ALL.into_iter().filter_map(key).collect();
        let mut tx = saving.caller.store().begin().await?;
        speech::save(&mut tx, &saving.caller.domain.id, &saving.id(), &self, &keys).await?;
        Ok(tx.commit().await?)
    }
}
