//! Prompts, and the settings of queue audio, recording and speech.

use super::routing::queue_names;
use crate::thing::Thing;
use crate::workspace::Workspace;
use crate::{Kind, uses};
use messages::voice::prompts::{self as stored, library, queue_audio::Entry};
use messages::voice::recordings;
use web_base::Result;

/// Each language of a prompt is a thing of its own, with the same name.
pub(crate) async fn prompts(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let prompts = library::list(workspace.store(), workspace.id()).await?;
    Ok(prompts
        .iter()
        .map(|prompt| Thing::new(Kind::Prompt, &prompt.id, &prompt.name).with_settings(prompt))
        .collect())
}

/// It has the id and the name of its queue. The workspace's default has neither.
pub(crate) async fn queue_audio(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let mut names = queue_names(workspace).await?;
    names.insert(String::new(), String::new());
    let thing = |Entry { mut queue, settings, .. }| {
        let thing = Thing::new(Kind::QueueAudio, &queue, names.get(&queue)?).with_settings(&settings);
        Some(thing.using(uses::of_queue_audio(&mut queue, &settings)))
    };
    Ok(stored::queue_audio::list(workspace.store(), workspace.id())
        .await?
        .into_iter()
        .filter_map(thing)
        .collect())
}

pub(crate) async fn recording(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let settings = recordings::settings::get(workspace.store(), workspace.id()).await?;
    let mut queues = Vec::from_iter(settings.queues.clone());
    let references = uses::of_recording(&mut queues, &settings.announcement, settings.records_any());
    Ok(vec![Thing::named(Kind::Recording, "").with_settings(&settings).using(references)])
}

pub(crate) async fn speech(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let stored = stored::speech::stored(workspace.store(), workspace.id()).await?;
    Ok(vec![Thing::named(Kind::Speech, "").with_settings(&stored.settings)])
}
