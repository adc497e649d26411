//! Bots, with their answers and examples.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use ::bots::{Kind as BotKind, Knowledge, Settings};
use messages::self_service::bots::{self as stored, Bot as StoredBot};
use outside::form::Credentials;
use serde::{Deserialize, Serialize};
use web_base::Caller;
use web_base::Result;
use web_base::api::Id;
use web_catalogue::{Kind, References, uses};
use web_staff::flows::bots::{self as handlers, SaveBot};

/// The name of a bot's only secret: the key of its server.
const KEY: &str = "key";

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Bot {
    name: String,
    settings: Settings,
    #[serde(flatten)]
    knowledge: Knowledge,
}

impl From<StoredBot> for Bot {
    fn from(StoredBot { name, settings, knowledge, .. }: StoredBot) -> Self {
        Self { name, settings, knowledge }
    }
}

impl Bot {
    fn into_stored(self, id: String, revision: String) -> StoredBot {
        StoredBot { id, name: self.name, revision, settings: self.settings, knowledge: self.knowledge }
    }

    /// Whether it keeps the secret of a former bot.
    fn has_server_of(&self, former: &Self) -> bool {
        self.settings.kind == former.settings.kind && self.settings.address == former.settings.address
    }

    /// The secret of such a bot is generated, and not entered.
    fn is_webhook(&self) -> bool {
        self.settings.kind == BotKind::Webhook
    }
}

impl Item for Bot {
    const SECTION: &'static str = "bots";
    const KINDS: &'static [Kind] = &[Kind::Bot];

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let (store, domain) = (caller.store(), &caller.domain.id);
        let mut all = Vec::new();
        for (id, _) in stored::names(store, domain).await? {
            let bot = stored::get(store, domain, &id).await?;
            let key = stored::secrets::get(store, &id, &bot.revision).await?;
            let item = Self::from(bot);
            let key = key.filter(|key| !key.is_empty() && !item.is_webhook());
            let credentials = key.map(|key| (KEY.to_owned(), key)).into_iter().collect();
            all.push(Stored { credentials, ..Stored::new(id, item) });
        }
        Ok(all)
    }

    fn references(&mut self) -> References<'_> {
        uses::of_bot(&self.settings)
    }

    fn normalised(self) -> Result<Self> {
        Ok(stored::checked(self.into_stored(String::new(), String::new()))?.into())
    }

    fn credentials(&self, former: Option<&Stored<Self>>, given: &Credentials) -> Result<Credentials> {
        let kept = former.filter(|former| self.has_server_of(&former.item));
        let key = given.get(KEY).or_else(|| kept?.credentials.get(KEY)).filter(|_| !self.is_webhook());
        Ok(key.map(|key| (KEY.to_owned(), key.trim().to_owned())).into_iter().collect())
    }

    fn declare(&self, id: &str, names: &mut Names) {
        names.index.add(Kind::Bot, id, &self.name);
    }

    async fn review(&self, former: Option<&Stored<Self>>, _: &Caller, _: &Names) -> Result<Review> {
        let mut review = Review::default();
        if self.is_webhook() && former.is_none_or(|former| !self.has_server_of(&former.item)) {
            let note = "it gets a new signing secret: to see one, renew it under Administration, Bots";
            review.notes.push(note.to_owned());
        }
        Ok(review)
    }

    async fn save(self, mut saving: Saving<'_, Self>) -> Result {
        let (caller, id) = (saving.caller, saving.id());
        let revision =
            stored::state(caller.store(), &id).await?.map(|state| state.revision).unwrap_or_default();
        let request = SaveBot { bot: self.into_stored(id, revision), key: saving.credentials.remove(KEY) };
        handlers::save(caller, request).await.map(drop)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        handlers::delete(caller, Id { id }).await.map(drop)
    }
}
