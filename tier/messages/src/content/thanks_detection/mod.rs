//! Recognises texts that ask for nothing: thanks, an opinion of the service, a reaction.
//!
//! Every word must be a known one, since any other could be a request.

pub(crate) mod reaction;
mod signature;
mod vocabulary;

use crate::accounts::cluster_config;
use crate::base::folding::fold;
use crate::content::message::Body;
use crate::conversations::conversation::Conversation;
use crate::customers::contacts;
use crate::{Db, Result};
use vocabulary::{AROUND_OPINIONS, AROUND_THANKS, OPINIONS, THANKS_AND_GOODBYES, has};

/// A longer text is not examined.
const BYTES_MAX: usize = 1_000;
const THANKS_WORDS_MAX: usize = 14;

/// The words in the names of a conversation's agent and customer.
pub(crate) struct Names(Vec<String>);

impl Names {
    pub(crate) fn new(names: &[&str]) -> Self {
        let all = names.iter().flat_map(|name| words(name.split('@').next().unwrap_or_default()));
        Self(all.filter(|word| word.chars().all(char::is_alphabetic)).collect())
    }

    pub(crate) async fn of(db: &Db, conversation: &Conversation, body: &Body) -> Result<Self> {
        let agent = cluster_config::name(db, &conversation.agent).await?;
        let contact = contacts::whole(db, &conversation.contact).await?;
        let sender = body.envelope.as_ref().map_or("", |envelope| &envelope.from_name);
        Ok(Self::new(&[&agent, &contact.name, &contact.unverified_name, sender]))
    }

    fn has(&self, word: &str) -> bool {
        self.0.iter().any(|name| name == word)
    }
}

/// The words of a text, in lower case and without accents. A sign such as a question mark is a word of its own.
fn words(text: &str) -> Vec<String> {
    let set_apart = |letter: char| match letter {
        '.' | ',' | '!' | '¡' | ':' | ')' | '-' | '–' | '—' | '\'' => " ".to_owned(),
        // Skin tones, and the invisible spaces that phones put around a reaction.
        '\u{1f3fb}'..='\u{1f3ff}' | '\u{200b}' => " ".to_owned(),
        _ if letter.is_alphanumeric() => letter.to_string(),
        _ => format!(" {letter} "),
    };
    let spaced: String = fold(text).chars().map(set_apart).collect();
    spaced.split_whitespace().map(str::to_owned).collect()
}

/// Whether a message has files other than images in an HTML e-mail, which may be the logos of a signature.
pub(crate) fn has_own_files(body: &Body) -> bool {
    body.files.iter().any(|file| body.html.is_none() || !file.media_type.starts_with("image/"))
}

/// A first test that needs no names, and so no query: the text starts with courtesies and a name at most.
pub(crate) fn may_be_thanks(text: &str) -> bool {
    const NAME_WORDS_MAX: usize = 3;
    if text.len() > BYTES_MAX {
        return false;
    }
    let mut unknown = 0;
    for line in text.lines().map(words) {
        unknown += line.iter().filter(|word| !is_courteous(word)).count();
        if line.iter().any(|word| has(THANKS_AND_GOODBYES, word)) {
            return unknown <= NAME_WORDS_MAX;
        }
    }
    false
}

fn is_courteous(word: &str) -> bool {
    has(THANKS_AND_GOODBYES, word) || has(AROUND_THANKS, word)
}

/// Whether a text only says thanks or goodbye, perhaps with names and a signature.
pub(crate) fn is_thanks(text: &str, names: &Names) -> bool {
    let words = words(&signature::remove(text, names));
    words.len() <= THANKS_WORDS_MAX
        && words.iter().any(|word| has(THANKS_AND_GOODBYES, word))
        && words.iter().all(|word| is_courteous(word) || names.has(word))
}

/// Whether the text after a rating's score has nothing but an opinion, thanks and a signature.
pub(crate) fn is_opinion(text: &str, names: &Names) -> bool {
    if text.len() > BYTES_MAX {
        return false;
    }
    let mut words = words(&signature::remove(text, names));
    words.retain(|word| word.contains(char::is_alphanumeric) && !names.has(word));
    let is_known = |word: &String| is_courteous(word) || has(OPINIONS, word) || has(AROUND_OPINIONS, word);
    let has_opinion = words.iter().any(|word| has(OPINIONS, word) || has(THANKS_AND_GOODBYES, word));
    words.is_empty() || has_opinion && words.iter().all(is_known)
}
