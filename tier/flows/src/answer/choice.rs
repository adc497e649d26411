//! Reads a choice from its label, its number, or words of its label.

use super::text::{has_digit, is_same_stem, normalize, own_words, words_and_numbers};
use super::vocabulary::{COURTESY, FILLERS, NEGATIONS, REFUSING_SIGNS, VALUE_NAMES, Words};
use super::{Language, Reader, Reading, fact_or_request, number, number_words, only, range, yes_no};
use crate::facts::Facts;
use crate::format::Dates;
use crate::limits::CHOICES_MAX;
use crate::text_normalisation::{plain, words};

/// Letters of a word that names a longer label by itself.
const WORD_MIN: usize = 4;
const OPTION: Words = Words("option choice opcion punkt auswahl choix opzione scelta opcao");
const AROUND_CHOICES: Words = Words(
    "still rather todavia aun mejor immer noch lieber toujours plutot ancora meglio dalle alle ainda melhor \
    get some quella quello celle celui ese esa esse essa liebsten by par pelo pela auf via \
    benissimo surtout definitely great ideally",
);
const ORDINALS: [Words; 5] = [
    Words("first 1st primero primera erste ersten erstes premier premiere primo prima primeiro primeira"),
    Words("second 2nd segundo segunda zweite zweiten zweites deuxieme seconde secondo seconda"),
    Words("third 3rd tercero tercera dritte dritten drittes troisieme terzo terza terceiro terceira"),
    Words("fourth 4th cuarto cuarta vierte vierten quatrieme quarto quarta"),
    Words("fifth 5th quinto quinta funfte funften cinquieme"),
];
/// A label means the same without one of these at its start.
const OPENERS: Words = Words(
    "talk speak ask get see check something technical customer hablar ver consultar servicio \
    frage technischer parler voir service parlare vedere servizio falar servico",
);
/// "No necesito factura" has the meaning of "Sin factura".
const PLAIN_NEGATIONS: Words =
    Words("no not without sin nicht nix kein keine keinen ohne non sans senza nao sem");
/// Letters of a word in which one typo leaves no doubt.
const MISSPELT_MIN: usize = 6;
/// Common words that are one letter away from a common label.
const NO_SLIPS: Words = Words("contact contract contato contrato contacto contatto contratto contrat");
const LAST: Words = Words("last ultimo ultima letzte letzten dernier derniere");
const DEFINITE_ARTICLES: Words = Words("the one el la lo der die das den le il o");
/// A label with one of these does not mean the rest of its words: "Cancel my plan" is not "my plan".
const REVERSALS: Words = Words(
    "cancel stop end delete remove close under over than before after cancelar anular baja eliminar menos antes despues \
    kundigen stornieren loschen unter uber als vor nach annuler resilier supprimer moins avant apres \
    annulla annullare disdire disdici elimina meno oltre dopo excluir depois \
    off out",
);

/// The suggested reply that a text is: by its label, or by a number that can only be its place in the list.
pub(crate) fn chosen(labels: &[&str], typed: &str, facts: &Facts) -> Option<usize> {
    if labels.is_empty() {
        return None;
    }
    let labels: Vec<String> = labels.iter().map(|label| (*label).to_owned()).collect();
    let text = own_words(typed, &labels);
    exact(&labels, &text).or_else(|| {
        let numbers = labels
            .iter()
            .map(|label| label_words(label).iter().filter_map(|word| word.parse().ok()).collect());
        match by_number(
            only(words(&text).iter())?.parse().ok()?,
            &labels,
            &numbers.collect::<Vec<_>>(),
            facts,
        ) {
            Reading::Sure(index) => Some(index),
            Reading::Unsure(_) => None,
        }
    })
}

pub(super) fn read(reader: &Reader<'_>, text: &str) -> Option<Reading<usize>> {
    let labels = &reader.question.choices;
    if let Some(index) = exact(labels, text).or_else(|| by_yes_or_no(reader, text)) {
        return Some(Reading::Sure(index));
    }
    let text = without_leading_no(text);
    let typed = words(text);
    let reading = numbered(reader, &typed)
        .or_else(|| by_quantity(reader, text))
        .or_else(|| mentioned(reader, text))
        .or_else(|| {
            let first_line = text.lines().next()?;
            let index =
                chosen(&labels.iter().map(String::as_str).collect::<Vec<_>>(), first_line, reader.facts)?;
            Some(Reading::new(index, false))
        })?;
    let reading = reading.filter_map(|index| (!splits_negation(labels.get(index)?, text)).then_some(index));
    let all_labels = labels.join(" ");
    let has_own_sign = text.contains(|sign| "€$£%".contains(sign) && !all_labels.contains(sign));
    let label_words = words(&all_labels);
    let added: Vec<String> = typed.into_iter().filter(|word| !label_words.contains(word)).collect();
    let tells_past = Words("was era war etait").has_any(&added) && reader.tense() != Dates::Past;
    let is_statement = tells_past || fact_or_request::is_evaded(reader, &added);
    Some(reading.sure_only_if(!has_doubtful_sign(text) && !has_own_sign && !is_statement))
}

/// The rest of "no, I do not agree", which says the same.
fn without_leading_no(text: &str) -> &str {
    match text.split_once(',') {
        Some((first, rest)) if yes_no::bare(first) == Some(false) && NEGATIONS.has_any(&words(rest)) => rest,
        _ => text,
    }
}

/// "No, funciona" has the words of "No funciona", and the opposite meaning.
fn splits_negation(label: &str, text: &str) -> bool {
    let clauses: Vec<Vec<String>> = text.split([',', '.', '!', ';', ':', '-', '\n']).map(words).collect();
    let is_only_first =
        clauses[0].len() == 1 && NEGATIONS.has_any(&clauses[0]) && !NEGATIONS.has_any(&clauses[1..].concat());
    let typed = words(text);
    // The same without a comma: "no please renew", "no I want to renew".
    let begins_sentence = |word: &str| is_thanks(word) && word != "por" || Words("i we").has(word);
    let goes_on_as_sentence = matches!(&typed[..], [first, second, rest @ ..]
        if NEGATIONS.has(first) && begins_sentence(second) && !NEGATIONS.has_any(rest));
    (is_only_first || goes_on_as_sentence)
        && label_words(label).len() > 1
        && yes_no::of_label(label).is_none()
}

fn has_doubtful_sign(text: &str) -> bool {
    let is_negative = text.strip_prefix('-').is_some_and(|rest| rest.starts_with(char::is_numeric));
    is_negative || text.contains(['?', '+', '<', '>']) || text.contains(REFUSING_SIGNS)
}

/// "2.5" and "2/5" have the words of "2-5".
fn has_fraction(text: &str) -> bool {
    text.as_bytes()
        .windows(3)
        .any(|signs| matches!(signs, [b'0'..=b'9', b'.' | b',' | b'/' | b':', b'0'..=b'9']))
}

fn label_words(label: &str) -> Vec<String> {
    words(&normalize(label))
}

/// The label itself, or its line in a numbered list.
fn exact(labels: &[String], text: &str) -> Option<usize> {
    let (bare, typed) = (plain(text), words(text));
    let has_same_words = |index: &usize| {
        let label = label_words(&labels[*index]);
        let Some((first, rest)) = typed.split_first() else { return false };
        let is_line = *first == (index + 1).to_string() && rest == label && !rest.is_empty();
        let signs_matter = has_doubtful_sign(text)
            || labels[*index].contains(['<', '>'])
            || splits_negation(&labels[*index], text)
            || has_fraction(text) != has_fraction(&labels[*index]);
        let is_joined = !has_digit(first) && rest.is_empty() && *first == label.concat();
        (typed == label || is_line || is_joined) && !signs_matter
    };
    let same = labels.iter().position(|label| plain(&normalize(label)) == bare);
    same.or_else(|| only((0..labels.len()).filter(has_same_words)))
}

fn by_yes_or_no(reader: &Reader<'_>, text: &str) -> Option<usize> {
    let labels = &reader.question.choices;
    // An explanation could name a third choice, or contradict the rest of a longer label.
    let is_plain_pair = labels.len() == 2 && labels.iter().all(|label| yes_no::bare(label).is_some());
    let is_yes = yes_no::bare(text).or_else(|| yes_no::explained(text, reader).filter(|_| is_plain_pair))?;
    only((0..labels.len()).filter(|index| yes_no::of_label(&labels[*index]) == Some(is_yes)))
}

fn is_filler(word: &str) -> bool {
    (COURTESY.has(word) || FILLERS.has(word) || OPTION.has(word) || AROUND_CHOICES.has(word))
        && !NEGATIONS.has(word)
}

/// An answer such as "2", "option two" or "the second one".
fn numbered(reader: &Reader<'_>, typed: &[String]) -> Option<Reading<usize>> {
    let labels = &reader.question.choices;
    let rest: Vec<&String> = typed.iter().filter(|word| !is_filler(word) && !VALUE_NAMES.has(word)).collect();
    let word = match rest[..] {
        [word] => word,
        [word, one] if one == "one" => word,
        _ => return None,
    };
    let is_bare = typed.iter().all(|other| {
        other == word || [COURTESY, OPTION, VALUE_NAMES, DEFINITE_ARTICLES].iter().any(|list| list.has(other))
    });
    // "The one" points at something, and "you first" at a person.
    let is_bare = is_bare && typed != ["the", "one"] && typed[0] != "you";
    if let Some(index) = ORDINALS.iter().position(|ordinal| ordinal.has(word)) {
        let is_in_label = labels.iter().any(|label| ORDINALS[index].has_any(&label_words(label)));
        // "Just a second" asks for patience.
        return (!is_in_label).then(|| Reading::new(index, is_bare));
    }
    if LAST.has(word) && !labels.iter().any(|label| LAST.has_any(&label_words(label))) {
        return Some(Reading::new(labels.len().checked_sub(1)?, is_bare));
    }
    let value =
        |word: &String| word.parse().ok().or_else(|| number_words::in_sentence(word, reader.language));
    let number = value(word).filter(|_| rest.len() == 1)?;
    if OPTION.has_any(typed) && !labels.iter().any(|label| OPTION.has_any(&label_words(label))) {
        return Some(Reading::Sure(usize::try_from(number).ok()?.checked_sub(1)?));
    }
    let numbers: Vec<Vec<u64>> =
        labels.iter().map(|label| label_words(label).iter().filter_map(value).collect()).collect();
    let is_in_label = numbers.iter().any(|own| own.contains(&number));
    if !is_in_label && number > labels.len() as u64 {
        let index =
            only((0..labels.len()).filter(|at| range::includes(&labels[*at], &numbers[*at], number)))?;
        let says_age = Words("m am tengo bin ai ho tenho").has_any(typed);
        return Some(Reading::new(index, (is_bare || says_age) && !DEFINITE_ARTICLES.has_any(typed)));
    }
    let is_bound =
        typed.windows(2).any(|pair| pair[1] == *word && range::is_bound(&pair[0], reader.language));
    let is_in_label = is_in_label && !is_bound && !range::is_open(&typed.join(" "));
    Some(by_number(number, labels, &numbers, reader.facts).sure_only_if(is_bare || is_in_label))
}

/// An answer with all numbers of one label, such as "12 to 16" for "12-16 h" or "3x" for "3 times".
fn by_quantity(reader: &Reader<'_>, text: &str) -> Option<Reading<usize>> {
    let typed = comparable(text, reader.language);
    let numbers = |own: &[String]| own.iter().filter(|word| has_digit(word)).cloned().collect::<Vec<_>>();
    let typed_numbers = numbers(&typed);
    let labels = reader.question.choices.iter().map(|label| comparable(label, reader.language));
    let (index, own) = only(labels.enumerate().filter(|(_, own)| numbers(own) == typed_numbers))?;
    let label = &reader.question.choices[index];

    let is_range = typed_numbers.len() == 2;
    let is_unit = |word: &String| own.iter().any(|other| number::is_same_unit(word, other));
    let fits = |word: &String| {
        let is_joint = is_range && Words("from von bis h uhr").has(word);
        // "O" also means "or".
        own.contains(word) || is_unit(word) || is_joint || is_filler(word) && word != "o"
    };
    let is_named = is_range || typed_numbers.len() == 1 && typed.iter().any(is_unit);
    let is_same = typed.iter().all(fits) && has_fraction(text) == has_fraction(label);
    (is_named && is_same && !excludes_its_number(label)).then_some(Reading::Sure(index))
}

/// A number may be in a label, or be a place in the list. `numbers` has those of each label.
fn by_number(number: u64, labels: &[String], numbers: &[Vec<u64>], facts: &Facts) -> Reading<usize> {
    let place = (1..).zip(0..labels.len()).find(|(place, _)| *place == number).map(|(_, index)| index);
    let mut named: Vec<usize> = (0..labels.len()).filter(|index| numbers[*index].contains(&number)).collect();
    let shows_places = !facts.shows_buttons(labels);
    match (&named[..], place) {
        ([], Some(place)) => {
            let has_counts = labels.iter().zip(numbers).any(|(label, own)| {
                let is_ordinal = label.contains(['ª', 'º']);
                !is_ordinal && own.iter().any(|count| (1..=CHOICES_MAX as u64).contains(count))
            });
            Reading::new(place, shows_places || !has_counts)
        }
        (&[index], Some(place)) if index == place && shows_places => Reading::Sure(index),
        (&[index], _) if place.is_none() || !shows_places => {
            Reading::new(index, !excludes_its_number(&labels[index]))
        }
        _ => {
            named.extend(place.filter(|place| shows_places && !named.contains(place)));
            Reading::Unsure(named)
        }
    }
}

/// Whether a label is like "Under 18" or "Más de 5".
fn excludes_its_number(label: &str) -> bool {
    let own = label_words(label);
    let begins_with_more = own.first().is_some_and(|word| Words("mas plus piu mais").has(word));
    begins_with_more || REVERSALS.has_any(&own) || NEGATIONS.has_any(&own) || label.contains(['<', '>'])
}

/// How well an answer names a label. A later variant is better.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Mention {
    /// It has a word of the label, perhaps misspelt, among others.
    Word,
    /// It has the label among other words.
    InSentence,
    /// It is a part of the label that keeps its meaning.
    Part,
    /// It is the label with nothing but courtesy around it.
    Whole,
}

/// The words of a text, in one spelling for "three" and "3", or for "ü" and "ue".
fn comparable(text: &str, language: Language) -> Vec<String> {
    let text = normalize(text).to_lowercase().replace("n't", " not").replace("dont ", "do not ");
    let own = number_words::in_digits(&words_and_numbers(&text), language);
    let respell = |word: String| match language {
        Language::German => word.replace("ae", "a").replace("oe", "o").replace("ue", "u").replace('ß', "ss"),
        Language::French if word == "pas" => "non".to_owned(),
        Language::Portuguese if word == "n" => "nao".to_owned(),
        _ => word,
    };
    // In Portuguese, "no" means "in the".
    own.into_iter().filter(|word| word != "no" || language != Language::Portuguese).map(respell).collect()
}

/// The same words with one word for all plain negations. A negation alone is a no, and stays.
fn with_one_negation(own: Vec<String>, language: Language) -> Vec<String> {
    let has_subject = own.iter().any(|word| !is_filler(word) && !NEGATIONS.has(word));
    let unify = |word: String| match word.as_str() {
        // The English "no" cannot negate a verb: "no I want to renew" means "renew".
        "no" | "without" if has_subject && language == Language::English => "no".to_owned(),
        _ if has_subject && PLAIN_NEGATIONS.has(&word) => "not".to_owned(),
        _ => word,
    };
    own.into_iter().map(unify).collect()
}

/// The same words without "question about", which only leads to a subject.
fn without_opening(mut own: Vec<String>) -> Vec<String> {
    let is_opening = |pair: &[String]| {
        Words("question pregunta duda consulta frage domanda duvida").has(&pair[0])
            && Words("about regarding sobre zu zur zum sur su sulla sul").has(&pair[1])
    };
    if let Some(at) = own.windows(2).position(is_opening) {
        own.drain(at..at + 2);
    }
    own
}

/// The word in a label that a typed word misspells. A typo at either end could be a prefix or an ending of its own.
fn respelled(word: String, labels: &[Vec<String>]) -> String {
    let ends = |word: &str| (word.chars().next(), word.chars().next_back());
    let is_near = |own: &&String| {
        own.len() >= MISSPELT_MIN && ends(own) == ends(&word) && strsim::osa_distance(own, &word) <= 1
    };
    let mut near: Vec<&String> = labels.iter().flatten().filter(is_near).collect();
    near.dedup();
    match near[..] {
        [own] if !has_digit(&word) && !NO_SLIPS.has(&word) && !is_filler(&word) => own.clone(),
        _ => word,
    }
}

fn mentioned(reader: &Reader<'_>, text: &str) -> Option<Reading<usize>> {
    let prepared =
        |text: &str| with_one_negation(without_opening(comparable(text, reader.language)), reader.language);
    let labels: Vec<Vec<String>> = reader.question.choices.iter().map(|label| prepared(label)).collect();
    let typed: &Vec<String> = &prepared(text).into_iter().map(|word| respelled(word, &labels)).collect();
    let is_common = |word: &String| {
        reader.is_in_question(word) || labels.iter().filter(|label| label.contains(word)).count() > 1
    };
    let mentions: Vec<Option<Mention>> =
        labels.iter().map(|label| mention(label, typed, &is_common)).collect();
    let best = mentions.iter().copied().max()??;
    let index = only((0..labels.len()).filter(|index| mentions[*index] == Some(best)))?;
    let is_in_both = |other: &Vec<String>| typed.iter().all(|word| is_filler(word) || other.contains(word));
    let is_shared = labels.iter().filter(|label| is_in_both(label)).count() > 1;
    // "Leeds to York" is not "York to Leeds".
    let places = labels[index]
        .iter()
        .filter(|word| !is_filler(word))
        .filter_map(|word| typed.iter().position(|own| own == word));
    // "6 more" is not "6 or more".
    let lacks_or = labels[index].iter().any(|word| Words("or o oder ou").has(word) && !typed.contains(word))
        && typed.iter().any(|word| has_digit(word));
    // "No con factura" is not "Sin factura".
    let adds_with = NEGATIONS.has_any(&labels[index])
        && typed.iter().any(|word| Words("with con mit avec com").has(word) && !labels[index].contains(word));
    let is_named = (best == Mention::Whole || best == Mention::Part && !is_shared && !lacks_or) && !adds_with;
    Some(Reading::new(
        index,
        is_named && places.is_sorted() && has_fraction(text) == has_fraction(&reader.question.choices[index]),
    ))
}

/// A common word is in the question or in several labels.
fn mention(label: &[String], typed: &[String], is_common: &dyn Fn(&String) -> bool) -> Option<Mention> {
    if label.is_empty() || NEGATIONS.has_any(label) != NEGATIONS.has_any(typed) {
        return None;
    }
    let is_in = |list: &[String], word: &str| list.iter().any(|other| is_same_stem(other, word));
    let is_telling = |word: &&String| word.len() >= WORD_MIN && !is_filler(word) && !NEGATIONS.has(word);
    let missing: Vec<&String> = label.iter().filter(|word| !is_in(typed, word)).collect();
    let negations = |list: &[String]| list.iter().filter(|word| NEGATIONS.has(word)).count();
    let mut others = typed.iter().filter(|word| !is_in(label, word));
    // A label as short as "Yes" or "No" changes its meaning with any word around it.
    let is_bare = match label.iter().all(|word| is_filler(word) || NEGATIONS.has(word)) {
        true => others.all(|word| is_thanks(word)),
        false => negations(label) == negations(typed) && others.all(|word| is_filler(word)),
    };
    if missing.is_empty() {
        return Some(if is_bare { Mention::Whole } else { Mention::InSentence });
    }
    let keeps_meaning =
        missing.iter().all(|word| !REVERSALS.has(word) && !NEGATIONS.has(word) && !has_digit(word));
    // The first word carries the meaning: "working" is not "Stopped working".
    let has_beginning = label
        .iter()
        .find(|word| !is_filler(word) && (!OPENERS.has(word) || is_in(typed, word)))
        .is_some_and(|word| is_in(typed, word) || is_common(word));
    if is_bare
        && keeps_meaning
        && has_beginning
        && label.iter().filter(is_telling).any(|word| is_in(typed, word))
    {
        return Some(Mention::Part);
    }
    let is_typed = |word: &String| typed.iter().filter(is_telling).any(|other| is_alike(word, other));
    label.iter().filter(is_telling).any(is_typed).then_some(Mention::Word)
}

fn is_thanks(word: &str) -> bool {
    COURTESY.has(word) && yes_no::bare(word).is_none()
}

fn is_alike(one: &str, other: &str) -> bool {
    let errors_max = if one.len() >= 8 { 2 } else { 1 };
    one.starts_with(other) || other.starts_with(one) || strsim::osa_distance(one, other) <= errors_max
}
