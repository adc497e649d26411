//! Finds where an e-mail's trailing quote or signature starts, so that the desk can collapse it. In doubt, nothing is
//! collapsed.

mod line;
mod quote_headers;
mod words;

pub use line::announces_forward;

use super::Mail;
use crate::email::thread_token;
use line::Line;

/// Only this many lines are searched for the start of a quote.
const LINES_MAX: usize = 5000;
const SIGNATURE_LINES_MAX: usize = 15;

/// The byte of an e-mail's text at which to fold it.
pub fn at(mail: &Mail) -> usize {
    let text = &mail.text;
    let lines = lines(text);
    let older = unquoted_older_mail(&lines);
    let own = &lines[..older.unwrap_or(lines.len())];
    let is_too_long = older.is_none() && lines.len() == LINES_MAX;
    let is_forward = has_prefix(mail, words::FORWARD_PREFIXES) || forwards(own);
    if is_too_long || is_forward || !has_own_words(own) {
        return text.len();
    }
    let kept = if starts_thread(mail) {
        // A quotation in an e-mail that is not a reply was put there to be read.
        let has_quote =
            older.is_some() || own.iter().any(Line::is_quoted) || mail.html.contains("<blockquote");
        if has_quote { &lines[..] } else { without_obvious_signature(own) }
    } else {
        without_quote_and_signature(own)
    };
    lines[kept.len()..].iter().find(|line| !line.is_blank()).map_or(text.len(), |line| line.at)
}

fn without_quote_and_signature<'a, 'b>(lines: &'a [Line<'b>]) -> &'a [Line<'b>] {
    let mut kept = lines;
    for cut in [without_signature, without_quote, without_signature] {
        let shorter = cut(kept);
        if has_own_words(shorter) {
            kept = shorter;
        }
    }
    kept
}

/// Web forms also write `--`, between their fields and the request.
fn without_obvious_signature<'a, 'b>(lines: &'a [Line<'b>]) -> &'a [Line<'b>] {
    let (above, signature) = lines.split_at(without_signature(lines).len());
    let letters =
        |lines: &[Line]| lines.iter().filter(|line| !line.names_device()).map(Line::letters).sum::<usize>();
    let follows_field =
        above.iter().rfind(|line| !line.is_filler()).is_some_and(|line| line.label().is_some());
    let may_be_request = follows_field || signature.iter().any(Line::is_sentence);
    if letters(signature) < letters(above) && !may_be_request { above } else { lines }
}

fn lines(text: &str) -> Vec<Line<'_>> {
    let mut at = 0;
    let lines = text.split_inclusive('\n').map(|line| {
        at += line.len();
        Line::new(at - line.len(), line)
    });
    lines.take(LINES_MAX).collect()
}

fn has_prefix(mail: &Mail, prefixes: &[&str]) -> bool {
    let after_tag = mail.subject.strip_prefix('[').and_then(|tagged| tagged.split_once(']'));
    let subject = after_tag.map_or(mail.subject.as_str(), |(_, rest)| rest);
    let prefix = subject.split_once([':', '：']).map(|(prefix, _)| prefix.trim().to_lowercase());
    // Some programs count the replies, as in `Re[2]:`.
    prefix.is_some_and(|prefix| prefixes.contains(&prefix.split(['[', '(', '^']).next().unwrap_or_default()))
}

/// Whether nothing marks the e-mail as a reply. For a text without headers, that cannot be known.
fn starts_thread(mail: &Mail) -> bool {
    let has_headers = !mail.subject.is_empty() || !mail.from.is_empty();
    let names_mail = !mail.in_reply_to.is_empty() || !mail.references.is_empty();
    let quotes_our_mail = || thread_token::found_in(&mail.text).next().is_some();
    has_headers && !names_mail && !has_prefix(mail, words::REPLY_PREFIXES) && !quotes_our_mail()
}

/// Whether the writer forwards an e-mail. A forward deep in a quote is quoted text.
fn forwards(lines: &[Line]) -> bool {
    let first_quoted = lines.iter().position(|line| line.is_quoted() && !line.words.is_empty());
    let is_own = |index: usize| !lines[index].is_quoted() || Some(index) == first_quoted;
    (0..lines.len()).any(|index| is_own(index) && lines[index].announces_forward())
}

/// The first line of quoted text that has no quote marks, and so lasts to the end.
fn unquoted_older_mail(lines: &[Line]) -> Option<usize> {
    (0..lines.len()).filter(|index| !lines[*index].is_quoted()).find_map(|index| {
        let (through, below) = lines.split_at(index + 1);
        let is_quote_next = || below.iter().find(|line| !line.is_blank()).is_none_or(Line::is_quoted);
        if quote_headers::starts_header(&lines[index..])
            || (lines[index].announces_original() && !is_quote_next())
        {
            return Some(index);
        }
        quote_headers::attribution(through)
            .filter(|first| quote_headers::is_exact(&through[*first..]) && !is_quote_next())
    })
}

fn has_own_words(lines: &[Line]) -> bool {
    let mut rest = lines;
    loop {
        rest = without_end(rest, |line| line.is_filler() || line.is_quoted());
        match quote_headers::attribution(rest) {
            Some(first) => rest = &rest[..first],
            None => return !rest.is_empty(),
        }
    }
}

fn without_quote<'a, 'b>(lines: &'a [Line<'b>]) -> &'a [Line<'b>] {
    let above = without_end(lines, |line| line.is_blank() || line.is_quoted());
    if !lines[above.len()..].iter().any(Line::is_quoted) {
        return lines;
    }
    let above = &above[..quote_headers::attribution(above).unwrap_or(above.len())];
    without_end(above, |line| line.is_filler() || line.announces_original())
}

fn without_signature<'a, 'b>(lines: &'a [Line<'b>]) -> &'a [Line<'b>] {
    let written = without_end(lines, |line| line.is_filler() || line.names_device());
    let last_lines = written.iter().enumerate().rev().filter(|(_, line)| !line.is_blank());
    let mut near = last_lines.take(SIGNATURE_LINES_MAX).take_while(|(_, line)| !line.is_quoted());
    let mark = near.find(|(_, line)| line.is_signature_mark());
    mark.map_or(written, |(index, _)| &written[..index])
}

fn without_end<'a, 'b>(lines: &'a [Line<'b>], goes: impl Fn(&Line) -> bool) -> &'a [Line<'b>] {
    &lines[..lines.iter().rposition(|line| !goes(line)).map_or(0, |last| last + 1)]
}
