//! Prompts, each with its audio as a WAV file. Audio that was made from a flow's text is made again.

use super::super::item::{File, Item, Object, Saving, Stored};
use super::super::names::Names;
use audio::{g711, wav};
use messages::voice::prompts::library::{self, Change};
use messages::voice::prompts::{self, Source};
use serde::{Deserialize, Serialize};
use web_base::servers::conversion;
use web_base::{Caller, Problem, Result};
use web_catalogue::Kind;

/// Beyond about two minutes in all, prompts are exported on their own.
const SAMPLES_MAX: i64 = 1 << 20;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Prompt {
    name: String,
    language: String,
    /// The spoken words.
    text: String,
    source: Source,
}

impl Prompt {
    fn into_change(self, id: String) -> Change {
        Change { id, name: self.name, language: self.language, text: self.text }
    }
}

impl Item for Prompt {
    const SECTION: &'static str = "prompts";
    const KINDS: &'static [Kind] = &[Kind::Prompt];
    const KEY_FIELDS: &'static [&'static str] = &["name", "language"];
    const HAS_FILE: bool = true;

    async fn is_large(caller: &Caller) -> Result<bool> {
        let all = library::list(caller.store(), &caller.domain.id).await?;
        Ok(all.iter().map(|prompt| prompt.samples).sum::<i64>() > SAMPLES_MAX)
    }

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let stored = |prompts::Prompt { id, name, language, text, source, .. }| {
            Stored::new(id, Self { name, language, text, source })
        };
        Ok(library::list(caller.store(), &caller.domain.id).await?.into_iter().map(stored).collect())
    }

    async fn file(caller: &Caller, Stored { id, item, .. }: &Stored<Self>) -> Result<File> {
        let stored = prompts::audio(caller.store(), &caller.domain.id, id).await?;
        let (_, samples) = stored.ok_or_else(|| Problem::unknown("prompt"))?;
        let name = format!("{} {}", item.name, item.language).trim_end().to_owned() + ".wav";
        Ok(File { name, content: wav::write(&g711::decode(&samples)) })
    }

    async fn checked_file(caller: &Caller, _: &Object, content: Vec<u8>) -> Result<Vec<u8>> {
        let samples = conversion::from_wav(&caller.domain.account, content).await?;
        prompts::check_length(samples.len() as i64)?;
        Ok(wav::write(&g711::decode(&samples)))
    }

    fn normalised(self) -> Result<Self> {
        let (source, typed) = (self.source, self.language.clone());
        let Change { name, language, text, .. } = self.into_change(String::new()).checked()?;
        if language != typed {
            return Err(Problem::invalid(format!("write the language '{typed:.40}' as '{language}'")));
        }
        Ok(Self { name, language, text, source })
    }

    fn declare(&self, id: &str, names: &mut Names) {
        names.index.add(Kind::Prompt, id, &self.name);
        names.recorded_texts.push(self.text.clone());
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let caller = saving.caller;
        let audio = match saving.content {
            Some(file) => {
                Some((self.source, conversion::from_wav(&caller.domain.account, file.to_vec()).await?))
            }
            None => None,
        };
        if audio.is_none() && saving.former.is_some_and(|former| former.item.source != self.source) {
            return Err(Problem::invalid("source: it changes only with the audio, so give the file too"));
        }
        let tx = caller.store().begin().await?;
        library::save(&tx, &caller.domain.id, self.into_change(saving.id()), audio).await?;
        Ok(tx.commit().await?)
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        let tx = caller.store().begin().await?;
        library::delete(&tx, &caller.domain.id, &id).await?;
        Ok(tx.commit().await?)
    }
}
