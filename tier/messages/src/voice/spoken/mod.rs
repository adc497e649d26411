//! The audio that a flow needs, and the steps that lack it.

use crate::voice::prompts::{self, Reference, Sentence, speech};
use crate::{Db, Result};
use flows::check::Note;
use flows::spoken::{self, Source, Utterance};
use flows::{Fault, Flow, Problem};
use std::collections::BTreeSet;

/// The prompt that speaks an utterance.
#[must_use]
pub fn reference(utterance: &Utterance) -> Reference {
    match &utterance.source {
        Source::Prompt(name) => Reference::Name(name.clone()),
        Source::Text(text) => Reference::Text(text.clone()),
    }
}

/// All prompts that a flow asks for.
pub(crate) fn references(flow: &Flow) -> Vec<Reference> {
    spoken::utterances(flow).iter().map(|(_, utterance)| reference(utterance)).collect()
}

/// The texts that a flow speaks, in all its languages.
#[must_use]
pub fn sentences(flow: &Flow) -> BTreeSet<Sentence> {
    let sentence = |(_, Utterance { source, language })| match source {
        Source::Text(text) => Some(Sentence { text, language }),
        Source::Prompt(_) => None,
    };
    spoken::utterances(flow).into_iter().filter_map(sentence).collect()
}

/// Whether a workspace has a server that makes audio from texts.
pub async fn has_speech_server(db: &Db, domain: &str) -> Result<bool> {
    Ok(speech::stored(db, domain).await?.settings.synthesis.is_some())
}

/// The prompts that a flow names and the library lacks.
pub(crate) async fn unknown_prompts(db: &Db, domain: &str, flow: &Flow) -> Result<Vec<Problem>> {
    let mut problems = Vec::new();
    for (step, utterance) in spoken::utterances(flow) {
        let Source::Prompt(name) = &utterance.source else { continue };
        let problem = Problem { step: step.name.clone(), fault: Fault::UnknownPrompt { name: name.clone() } };
        if !problems.contains(&problem) && !has_audio(db, domain, &utterance).await? {
            problems.push(problem);
        }
    }
    Ok(problems)
}

/// The steps that callers would not hear once the flow is published.
pub(crate) async fn notes(db: &Db, domain: &str, flow: &Flow) -> Result<Vec<Note>> {
    let mut silent = BTreeSet::new();
    if !has_speech_server(db, domain).await? {
        for (_, utterance) in spoken::utterances(flow) {
            if matches!(utterance.source, Source::Text(_)) && !has_audio(db, domain, &utterance).await? {
                silent.insert(utterance);
            }
        }
    }
    Ok(spoken::notes(flow, |utterance| !silent.contains(utterance)))
}

async fn has_audio(db: &Db, domain: &str, utterance: &Utterance) -> Result<bool> {
    Ok(prompts::find(db, domain, &reference(utterance), &utterance.language).await?.is_some())
}
