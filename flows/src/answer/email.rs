//! An e-mail address, which a space or a slip of the finger may have broken.

use super::vocabulary::{COURTESY, OTHER_ADDRESS, Words};
use super::{Reader, Reading, only};
use crate::plain::words;

const BEFORE_ADDRESSES: Words = Words(
    "email mail mailto address try correo direccion adresse unter courriel sur indirizzo endereco \
    usa use utilise utilisez under via mails emails auf chez",
);
const SPELLED_SIGNS: [(Words, &str); 2] = [
    (Words("at (at) [at] arroba arobase chiocciola"), "@"),
    (Words("dot (dot) [dot] punto punkt point ponto"), "."),
];
const COMMON_HOSTS: [&str; 5] = ["gmail.com", "hotmail.com", "outlook.com", "yahoo.com", "icloud.com"];
/// Real hosts that look like a misspelt common one.
const SIMILAR_HOSTS: Words = Words("mail.com email.com ymail.com cloud.com");

pub(super) fn read(reader: &Reader<'_>, text: &str) -> Option<Reading<String>> {
    as_typed(reader, text).or_else(|| {
        let repaired = repaired(text);
        // "Look at example.com" is a sentence, and "Ana. Ruiz @example.com" may be one.
        let may_be_sentence =
            text.to_lowercase().contains(" at ") && text.contains('.') || text.contains(". ");
        Some(as_typed(reader, &repaired)?.sure_only_if(!repaired.contains(' ') && !may_be_sentence))
    })
}

fn as_typed(reader: &Reader<'_>, text: &str) -> Option<Reading<String>> {
    let pieces = text.split(|sign: char| !sign.is_alphanumeric() && !"@.-_+'&=%".contains(sign));
    let mut pieces: Vec<&str> = pieces
        .filter(|piece| piece.contains('@'))
        .map(|piece| piece.trim_matches(['.', '\'', '-']))
        .collect();
    // Mail programs repeat an address as a link.
    pieces.dedup();
    let typed = only(pieces.into_iter())?;
    let address = (reader.addresses.email)(typed)?;
    let (before, after) = (text.split_once(typed)?.0, text.rsplit_once(typed)?.1);

    let longer = [
        lost_beginning(reader, before).map(|part| format!("{part}{typed}")),
        lost_end(reader, after).map(|part| format!("{typed}{part}")),
    ];
    let others: Vec<String> = longer.into_iter().chain([corrected(&address)]).flatten().collect();
    let has_doubt = words(&format!("{before} {after}"))
        .iter()
        .any(|word| reader.raises_doubt(word) || OTHER_ADDRESS.has(word));
    if others.is_empty() {
        return Some(Reading::new(address, !has_doubt));
    }
    let others = others.iter().filter_map(|other| (reader.addresses.email)(other));
    Some(Reading::Unsure(others.chain([address]).collect()))
}

/// The "ana." of "ana. ruiz@example.com".
fn lost_beginning(reader: &Reader<'_>, before: &str) -> Option<String> {
    let last_line = before.rsplit('\n').next()?;
    let joined = last_line.replace(" .", ".").replace(" _", "_");
    let piece = joined.split_whitespace().next_back()?;
    let word = words(piece).pop()?;
    let has_joint = piece.ends_with(['.', '_', '-', '+']) || before.ends_with([',', '/', '#', '!', '$']);
    // At the beginning, an initial or "Will" is more likely a name than a word.
    let may_be_name = words(before).len() == 1
        && piece.is_ascii()
        && (word.len() == 1 || Words("will di de da del al").has(&word));
    let is_part = match has_joint {
        true => !COURTESY.has(&word),
        false => {
            piece.ends_with(char::is_alphanumeric)
                && (may_be_name || piece.contains(['.', '_']) || !reader.is_harmless(&word))
        }
    };
    (is_part && !BEFORE_ADDRESSES.has(&word) && !reader.raises_doubt(&word)).then(|| piece.replace(',', "."))
}

/// The ". uk" of "ana@example.co. uk".
fn lost_end(reader: &Reader<'_>, after: &str) -> Option<String> {
    let line = after.lines().next()?;
    let word =
        only(words(line).into_iter().filter(|word| !COURTESY.has(word) && !Words("lg mfg cdt").has(word)))?;
    let gap = line.split(char::is_alphanumeric).next()?.trim();
    let is_part = word.len() <= 2 || word.len() == 3 && !reader.is_harmless(&word);
    (is_part && ["", ".", ","].contains(&gap)).then(|| format!("{}{word}", gap.replace(',', ".")))
}

/// The address without a likely slip in its host.
fn corrected(address: &str) -> Option<String> {
    let (user, host) = address.split_once('@')?;
    let (name, ending) = host.rsplit_once('.')?;
    if Words("con cmo ocm comm vom xom").has(ending) {
        return Some(format!("{user}@{name}.com"));
    }
    if ending.len() > 3 && COURTESY.has(ending) {
        return Some(format!("{user}@{name}"));
    }
    if ending.strip_prefix("com").is_some_and(|rest| COURTESY.has(rest.trim_start_matches('-'))) {
        return Some(format!("{user}@{name}.com"));
    }
    let common = COMMON_HOSTS.into_iter().find(|common| strsim::osa_distance(common, host) == 1)?;
    (!SIMILAR_HOSTS.has(host)).then(|| format!("{user}@{common}"))
}

/// A text with signs for "at" and "dot", and without spaces around those signs.
fn repaired(text: &str) -> String {
    let lower = text.to_lowercase();
    let spelled =
        |piece| SPELLED_SIGNS.iter().find(|(names, _)| names.has(piece)).map_or(piece, |(_, sign)| *sign);
    let mut text = lower.split_whitespace().map(spelled).collect::<Vec<_>>().join(" ");
    for (typed, meant) in
        [("(at)", "@"), ("[at]", "@"), (" @", "@"), ("@ ", "@"), (" .", "."), (". ", "."), (",com", ".com")]
    {
        text = text.replace(typed, meant);
    }
    text
}
