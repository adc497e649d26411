//! The model servers, their uses and the masking. Each server's key is a secret under that server's field name.

use super::super::item::{Item, Saving, Stored};
use ::articles::models::{self, Change, ModelServer, ServerKind, Settings, Use, UseSettings};
use ::knowledge::masking::Rules;
use outside::form::Credentials;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use web_base::Caller;
use web_base::Result;
use web_catalogue::{Effect, Kind, References, uses};

const SERVERS: [ServerKind; 2] = [ServerKind::LanguageModel, ServerKind::Embeddings];

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Models {
    language_model: Option<ModelServer>,
    embeddings: Option<ModelServer>,
    uses: BTreeMap<Use, Switch>,
    masking: Rules,
}

/// Has its queues in a list, where names can take the place of ids.
#[derive(Clone, Serialize, Deserialize)]
#[serde(from = "UseSettings")]
struct Switch {
    is_on: bool,
    off_in_queues: Vec<String>,
}

impl From<UseSettings> for Switch {
    fn from(UseSettings { is_on, off_in_queues }: UseSettings) -> Self {
        Self { is_on, off_in_queues: off_in_queues.into_iter().collect() }
    }
}

impl From<Models> for Settings {
    fn from(Models { language_model, embeddings, uses, masking }: Models) -> Self {
        let uses = uses.into_iter().map(|(purpose, Switch { is_on, off_in_queues })| {
            (purpose, UseSettings { is_on, off_in_queues: off_in_queues.into_iter().collect() })
        });
        Self { language_model, embeddings, uses: uses.collect(), masking }
    }
}

impl Models {
    fn address(&self, kind: ServerKind) -> Option<String> {
        Settings::from(self.clone()).server(kind).map(|server| server.address.clone())
    }
}

impl Item for Models {
    const SECTION: &'static str = "models";
    const KINDS: &'static [Kind] = &[Kind::Models];
    const KEY_FIELDS: &'static [&'static str] = &[];

    /// Its id is the revision of the settings.
    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let stored = models::stored(caller.store(), &caller.domain.id).await?;
        let mut credentials = Credentials::new();
        for kind in SERVERS {
            credentials.insert(kind.word().to_owned(), stored.key(caller.store(), kind)?);
        }
        credentials.retain(|_, key| !key.is_empty());
        let Settings { language_model, embeddings, uses, masking } = stored.settings.0;
        let uses = uses.into_iter().map(|(purpose, settings)| (purpose, settings.into())).collect();
        Ok(vec![Stored {
            id: stored.revision,
            item: Self { language_model, embeddings, uses, masking },
            credentials,
            is_exported: true,
        }])
    }

    fn references(&mut self) -> References<'_> {
        uses::of_ids(
            Kind::Queue,
            Effect::Broken,
            self.uses.values_mut().flat_map(|switch| &mut switch.off_in_queues),
        )
    }

    fn normalised(mut self) -> Result<Self> {
        for purpose in Use::ALL {
            self.uses.entry(purpose).or_insert_with(|| UseSettings::default().into()).off_in_queues.sort();
        }
        Ok(Self {
            language_model: self.language_model.as_ref().map(models::checked_server).transpose()?,
            embeddings: self.embeddings.as_ref().map(models::checked_server).transpose()?,
            uses: self.uses,
            masking: models::checked_masking(self.masking)?,
        })
    }

    fn credentials(&self, former: Option<&Stored<Self>>, given: &Credentials) -> Result<Credentials> {
        let key = |kind: ServerKind| {
            let address = self.address(kind)?;
            let kept = former.filter(|former| former.item.address(kind) == Some(address));
            let key = given.get(kind.word()).or_else(|| kept?.credentials.get(kind.word()))?;
            Some((kind.word().to_owned(), key.trim().to_owned()))
        };
        Ok(SERVERS.into_iter().filter_map(key).collect())
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let key = |kind: ServerKind| Some((kind, saving.credentials.get(kind.word())?.clone()));
        let keys = SERVERS.into_iter().filter_map(key).collect();
        let change = Change { revision: saving.id(), settings: self.into(), keys };
        let mut tx = saving.caller.store().begin().await?;
        models::save(&mut tx, &saving.caller.domain.id, change).await?;
        Ok(tx.commit().await?)
    }
}
