//! Reads an e-mail address, and suggests a correction for stray spaces and typos.

use super::vocabulary::{COURTESY, OTHER_ADDRESS, Words};
use super::{Language, Reader, Reading, address_qualifiers, only};
use crate::text_normalisation::words;

const BEFORE_ADDRESSES: Words = Words(
    "email mail mailto address try correo direccion adresse unter courriel sur indirizzo endereco \
    usa use utilise utilisez under via mails emails auf chez mejor meglio melhor",
);
/// Words that join the parts of a name, as in "john a smith" and "maria de souza".
const NAME_JOINTS: Words = Words("a e o i de da do la di del al el");
const SPELLED_SIGNS: [(Words, &str); 2] = [
    (Words("at (at) [at] arroba arobase chiocciola"), "@"),
    (Words("dot (dot) [dot] punto punkt point ponto"), "."),
];
/// Parts of the verbs that ask for an e-mail.
const SENDING: Words = Words("send envi mand escri escrev contact contat scriv invi envoy ecri");
const COMMON_HOSTS: [&str; 5] = ["gmail.com", "hotmail.com", "outlook.com", "yahoo.com", "icloud.com"];
/// Real hosts that look like a misspelt common one.
const SIMILAR_HOSTS: Words = Words("mail.com email.com ymail.com cloud.com");

pub(super) fn read(reader: &Reader<'_>, text: &str) -> Option<Reading<String>> {
    let has_spelled_dot = text.split(' ').any(|piece| SPELLED_SIGNS[1].0.has(piece));
    let whole =
        || as_typed(reader, &repaired(text)).filter(|_| has_spelled_dot && !repaired(text).contains(' '));
    whole().or_else(|| as_typed(reader, text)).or_else(|| {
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
        lost_names(reader, before)
            .or_else(|| lost_beginning(reader, before))
            .map(|part| format!("{part}{typed}")),
        lost_end(reader, after).map(|part| format!("{typed}{part}")),
    ];
    let others: Vec<String> = longer.into_iter().chain([corrected(&address)]).flatten().collect();
    let has_doubt = words(&format!("{before} {after}"))
        .iter()
        .any(|word| reader.raises_doubt(word) || OTHER_ADDRESS.has(word));
    let is_cut = before.ends_with(|sign: char| !sign.is_whitespace() && !"<([\"'«“:,".contains(sign))
        && !words(before).last().is_some_and(|word| COURTESY.has(word))
        && before.contains(|sign: char| sign.is_alphanumeric() || ".*".contains(sign))
        || before.ends_with(':') && words(before).last().is_some_and(|word| !is_introduction(reader, word));
    let has_doubt = has_doubt
        || is_cut
        || !has_usual_letters(typed)
        || !address_qualifiers::are_clear(reader, before, after);
    if others.is_empty() {
        return Some(Reading::new(address, !has_doubt));
    }
    let others = others.iter().filter_map(|other| (reader.addresses.email)(other));
    Some(Reading::Unsure(others.chain([address]).collect()))
}

fn is_introduction(reader: &Reader<'_>, word: &str) -> bool {
    reader.is_harmless(word) || BEFORE_ADDRESSES.has(word)
}

/// False for hidden letters, a word that runs into the address, and Latin letters mixed with similar ones.
fn has_usual_letters(typed: &str) -> bool {
    let user = typed.split('@').next().unwrap_or_default();
    let is_mixed =
        user.contains(|sign: char| sign.is_ascii_alphabetic()) && user.contains(|sign| sign > '\u{24f}');
    !is_mixed
        && !typed.contains("..")
        && !["it's", "c'est"].iter().any(|word| user.to_lowercase().starts_with(word))
}

/// The "john a" of "john a smith@example.com": a joint after a word that nothing explains.
fn lost_names(reader: &Reader<'_>, before: &str) -> Option<String> {
    let clause = before.rsplit(['\n', ',', ':', '.']).next()?;
    // "É" and "à" are words by their accents.
    let own = Some(words(clause)).filter(|_| clause.trim_end().ends_with(|sign: char| sign.is_ascii()))?;
    let joints = own.iter().rev().take_while(|word| NAME_JOINTS.has(word)).count();
    let (start, joint) = own.split_at(own.len() - joints);
    let is_name = match start.split_last() {
        Some((name, others)) => {
            !is_introduction(reader, name)
                && !SENDING.has_part_of(name)
                && (joint != ["a"] || others.iter().all(|word| is_introduction(reader, word)))
        }
        None => joints > 1 && joint[0] == "de",
    };
    (joints > 0 && is_name).then(|| own[start.len().saturating_sub(1)..].concat())
}

/// The "ana." of "ana. ruiz@example.com".
fn lost_beginning(reader: &Reader<'_>, before: &str) -> Option<String> {
    // A single word in lower case on the line before may be a part, too.
    let is_lone_word = before.trim_end().chars().all(char::is_lowercase);
    let last_line = if is_lone_word { before.trim_end() } else { before.rsplit('\n').next()? };
    let joined = last_line.replace(" .", ".").replace(" _", "_");
    let piece = joined.split_whitespace().next_back()?;
    let word = words(piece).pop()?;
    let has_joint = piece.ends_with(['.', '_', '-', '+']) || before.ends_with([',', '/', '#', '!', '$']);
    // At the start, an initial or "Will" is more likely a name than a word.
    let is_initial = piece.len() == 1 && (!NAME_JOINTS.has(&word) || reader.language == Language::English);
    // "A ana@example.com" repeats the first word of "¿A qué correo?"
    let is_echo = reader.question_words.first() == Some(&word) && reader.language != Language::English;
    let may_be_name = is_initial
        || word == "will"
        || words(before).len() == 1 && piece.is_ascii() && NAME_JOINTS.has(&word) && !is_echo;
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
    let is_part = word.len() <= 2 || word.len() == 3 && !reader.is_harmless(&word) || word == "com";
    (is_part && ["", ".", ","].contains(&gap)).then(|| format!("{}{word}", gap.replace(',', ".")))
}

/// The address without a likely typo in its host.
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
    let (provider, domain) = host.split_once('.')?;
    let is_slip = |common: &&str| provider.len() > 5 && strsim::osa_distance(common, provider) == 1;
    if let Some(common) = ["hotmail", "outlook"].into_iter().find(is_slip) {
        return Some(format!("{user}@{common}.{domain}"));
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
