//! Chooses the audio that goes to a speech server, and the words that are kept of its answer.

use audio::SAMPLE_RATE;
use audio::speech::utterances;
use std::ops::Range;

const SECOND: usize = SAMPLE_RATE as usize;
/// Utterances with a shorter pause go in one request, since a model needs the context.
const PAUSE_MAX: usize = SECOND;
/// Whisper hears 30 seconds at a time.
const JOINED_MAX: usize = 28 * SECOND;

/// What one side says without a long pause.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Turn {
    pub(super) channel: usize,
    pub(super) samples: Range<usize>,
}

/// The turns of all channels, by their start.
pub(super) fn find(channels: &[Vec<i16>]) -> Vec<Turn> {
    let mut spoken: Vec<Turn> = Vec::new();
    for (channel, samples) in channels.iter().enumerate() {
        spoken.extend(utterances(samples).into_iter().map(|samples| Turn { channel, samples }));
    }
    spoken.sort_by_key(|turn| turn.samples.start);
    let mut turns: Vec<Turn> = Vec::new();
    for next in spoken {
        match turns.last_mut() {
            Some(last) if last.is_continued_by(&next) => last.samples.end = next.samples.end,
            _ => turns.push(next),
        }
    }
    turns
}

impl Turn {
    fn is_continued_by(&self, next: &Self) -> bool {
        self.channel == next.channel
            && next.samples.start <= self.samples.end + PAUSE_MAX
            && next.samples.end - self.samples.start <= JOINED_MAX
    }
}

/// Where to end a section of this length, so that no word is cut: before the last turn that starts in silence.
/// If its second half has no such turn, it ends before any last turn there, or else keeps its length.
pub(super) fn section_end(turns: &[Turn], length: usize) -> usize {
    let cuts = |position: usize, turn: &Turn| turn.samples.start < position && position < turn.samples.end;
    let late_starts = || turns.iter().map(|turn| turn.samples.start).filter(|start| *start > length / 2);
    let in_silence = late_starts().rfind(|start| !turns.iter().any(|turn| cuts(*start, turn)));
    in_silence.or_else(|| late_starts().next_back()).unwrap_or(length)
}

/// The text without the remarks that models write for silence and noise, such as `[BLANK_AUDIO]` or `(music)`.
pub(super) fn spoken_words(text: &str) -> Option<String> {
    let mut words = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('[')
        && let Some((_, after)) = after.split_once(']')
    {
        words.push_str(before);
        words.push(' ');
        rest = after;
    }
    words.push_str(rest);
    let words = words.split_whitespace().collect::<Vec<_>>().join(" ");
    // Round brackets also occur in speech, as in a phone number, so they count only around the whole text.
    let inner = words.strip_prefix(['(', '*', '♪']).and_then(|rest| rest.strip_suffix([')', '*', '♪']));
    let is_remark = inner.is_some_and(|inner| !inner.contains([')', '*']));
    (!is_remark && words.contains(char::is_alphanumeric)).then_some(words)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn remarks_are_dropped_and_speech_is_kept() {
        for remark in [" [BLANK_AUDIO]", "[MÚSICA] [Aplausos]", "(soft music)", "*cough*", "♪♪", " ... ", ""]
        {
            assert_eq!(spoken_words(remark), None, "{remark}");
        }
        for (written, kept) in [
            (" Hello [NOISE]there.\n", "Hello there."),
            ("(555) 0100 (home)", "(555) 0100 (home)"),
            ("an open [bracket", "an open [bracket"),
        ] {
            assert_eq!(spoken_words(written).as_deref(), Some(kept));
        }
    }

    #[test]
    fn a_section_ends_where_both_sides_are_silent() {
        let turn = |channel, samples| Turn { channel, samples };
        assert_eq!(section_end(&[turn(0, 10..55), turn(0, 60..90), turn(1, 80..100)], 100), 60);
        assert_eq!(section_end(&[turn(1, 0..100), turn(0, 80..100)], 100), 80);
        assert_eq!(section_end(&[turn(0, 0..100)], 100), 100);
    }
}
