//! One exchange of a run, from the start of its audio to its result.

use crate::prompts::{self, Speech};
use crate::shared::Shared;
use audio::room::Sound;
use flows::run::Input;
use flows::spoken::{Exchange, Keypad, ListensFor, Utterance};
use messages::voice::spoken;
use web_base::Result;

/// A successor that takes over a voicemail later than this does not interrupt it with a second beep.
const BEEP_WITHIN_MS: i64 = 5_000;
const NO_AUDIO: &str = "the step has no audio: choose a prompt, or connect a speech server and publish again";

pub(super) struct Turn {
    pub(super) number: i64,
    pub(super) listens_for: ListensFor,
    /// Until it has ended.
    pub(super) speech: Option<Speech>,
    speech_ended_at: i64,
    /// It is kept until the store has it.
    result: Option<Input>,
}

impl Turn {
    pub(super) async fn load(shared: &Shared, number: i64, exchange: &Exchange) -> Result<Self> {
        let (listens_for, now) = (exchange.listens_for, shared.tier.store.now());
        let mut turn = Self { number, listens_for, speech: None, speech_ended_at: now, result: None };
        if let ListensFor::Voicemail { starts_at, .. } = listens_for {
            let beep = Speech::of(Vec::new(), false).followed_by(Sound::Beep);
            turn.speech = (now < starts_at + BEEP_WITHIN_MS).then_some(beep);
        } else {
            turn.speech = speech_of(shared, &exchange.utterances).await?;
            turn.result = turn.speech.is_none().then(|| Input::Failure(NO_AUDIO.to_owned()));
        }
        Ok(turn)
    }

    pub(super) fn note_end(&mut self, playback: u64, now: i64) {
        if self.speech.take_if(|speech| speech.playback.id == playback).is_some() {
            self.speech_ended_at = now;
        }
    }

    pub(super) fn note_voicemail_key(&mut self, key: char) {
        if key == '#' {
            self.result = Some(Input::Done(String::new()));
        }
    }

    pub(super) fn is_voicemail(&self) -> bool {
        matches!(self.listens_for, ListensFor::Voicemail { .. })
    }

    pub(super) fn is_secret(&self) -> bool {
        matches!(self.listens_for, ListensFor::Keys(entry) if entry.is_secret)
    }

    /// The run's next input, once it is known.
    pub(super) fn result(&mut self, keypad: &mut Keypad, now: i64) -> Option<Input> {
        if self.result.is_none() {
            self.result = self.next_result(keypad, now);
        }
        self.result.clone()
    }

    fn next_result(&mut self, keypad: &mut Keypad, now: i64) -> Option<Input> {
        match self.listens_for {
            ListensFor::Nothing => self.speech.is_none().then_some(Input::Played),
            ListensFor::Voicemail { ends_at, .. } => (now >= ends_at).then(|| Input::Done(String::new())),
            ListensFor::Keys(entry) => {
                // The prompt is stopped here and not by the room, which does not know the keys that are ignored.
                if keypad.has_begun(entry) && self.speech.take().is_some() {
                    self.speech_ended_at = now;
                }
                if self.speech.is_some() { None } else { keypad.take(entry, self.speech_ended_at, now) }
            }
        }
    }

    /// The time at which it has a result even if nothing happens.
    pub(super) fn deadline(&self, keypad: &Keypad) -> Option<i64> {
        match self.listens_for {
            ListensFor::Keys(entry) if self.speech.is_none() => {
                Some(keypad.deadline(entry, self.speech_ended_at))
            }
            ListensFor::Voicemail { ends_at, .. } => Some(ends_at),
            ListensFor::Keys(_) | ListensFor::Nothing => None,
        }
    }
}

/// `None` if the last utterance has no audio.
pub(super) async fn speech_of(shared: &Shared, utterances: &[Utterance]) -> Result<Option<Speech>> {
    let touchpoint = shared.touchpoint();
    let config = &touchpoint.touchpoint_config;
    let mut clips = Vec::new();
    for utterance in utterances {
        let reference = spoken::reference(utterance);
        clips.push(prompts::load(&shared.tier, &config.domain, &reference, &utterance.language).await?);
    }
    if clips.last().is_none_or(Option::is_none) {
        tracing::warn!(touchpoint = config.touchpoint, "a step of the line's flow has no audio");
        return Ok(None);
    }
    Ok(Some(Speech::of(clips.into_iter().flatten().collect(), false)))
}
