//! Numbers below a million, written in words.

use super::language::Language;
use super::vocabulary::Words;

/// These are articles more often than numbers.
const ARTICLES: Words = Words("un una une ein eine einen um uma");

/// The words from 0 to 19, and those for the tens from 20 to 100. A slash divides the forms of one number.
fn names(language: Language) -> (&'static str, &'static str) {
    match language {
        Language::English => (
            "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen \
            seventeen eighteen nineteen",
            "twenty thirty forty fifty sixty seventy eighty ninety hundred/onehundred",
        ),
        Language::Spanish => (
            "cero uno/una/un dos tres cuatro cinco seis siete ocho nueve diez once doce trece catorce quince dieciseis \
            diecisiete dieciocho diecinueve",
            "veinte/veinti treinta cuarenta cincuenta sesenta setenta ochenta noventa cien",
        ),
        Language::German => (
            "null eins/ein/eine/einen zwei/zwo/zweit drei/dritt vier/viert funf/fuenf/funft sechs sieben acht neun zehn \
            elf zwolf/zwoelf dreizehn vierzehn funfzehn sechzehn siebzehn achtzehn neunzehn",
            "zwanzig dreißig/dreissig vierzig funfzig sechzig siebzig achtzig neunzig hundert/einhundert",
        ),
        Language::French => (
            "zero un/une deux trois quatre cinq six sept huit neuf dix onze douze treize quatorze quinze seize \
            dixsept dixhuit dixneuf",
            "vingt trente quarante cinquante soixante septante quatrevingt/quatrevingts/huitante nonante cent",
        ),
        Language::Italian => (
            "zero uno/una/un due tre quattro cinque sei sette otto nove dieci undici dodici tredici quattordici \
            quindici sedici diciassette diciotto diciannove",
            "venti/vent trenta/trent quaranta/quarant cinquanta/cinquant sessanta/sessant settanta/settant \
            ottanta/ottant novanta/novant cento",
        ),
        Language::Portuguese => (
            "zero um/uma dois/duas tres quatro cinco seis sete oito nove dez onze doze treze catorze/quatorze quinze \
            dezasseis/dezesseis dezassete/dezessete dezoito dezanove/dezenove",
            "vinte trinta quarenta cinquenta sessenta setenta oitenta noventa cem",
        ),
    }
}

fn forms(names: &'static str) -> impl Iterator<Item = (u64, &'static str)> {
    (0..).zip(names.split(' ')).flat_map(|(index, forms)| forms.split('/').map(move |form| (index, form)))
}

/// The words for a hundred and for a thousand as parts of a number, and the word for "and".
fn scales(language: Language) -> (&'static str, &'static str, &'static str) {
    match language {
        Language::English => ("hundred", "thousand", "and"),
        Language::Spanish => ("cientos cientas ciento", "mil", ""),
        Language::German => ("hundert", "tausend", "und"),
        Language::French => ("cents cent", "mille", ""),
        Language::Italian => ("cento", "mila mille", ""),
        Language::Portuguese => ("centos centas cento", "mil", "e"),
    }
}

/// Hundreds whose first part is not the name of their digit.
const IRREGULAR_HUNDREDS: [(&str, u64); 7] = [
    ("quinient", 500),
    ("setecient", 700),
    ("novecient", 900),
    ("duzent", 200),
    ("trezent", 300),
    ("quinhent", 500),
    ("docient", 200),
];

/// The value of a number's plain words, joined without spaces.
pub(super) fn value(joined: &str, language: Language) -> Option<u64> {
    let (_, thousands, _) = scales(language);
    below_thousand(joined, language).or_else(|| {
        let (count, rest) = thousands.split(' ').find_map(|name| joined.split_once(name))?;
        let count = if count.is_empty() { 1 } else { below_thousand(count, language)? };
        Some(count * 1_000 + remainder(rest, language, below_thousand)?)
    })
}

fn below_thousand(joined: &str, language: Language) -> Option<u64> {
    let (hundreds, ..) = scales(language);
    let irregular = |(stem, value): (&str, u64)| {
        let rest = joined.strip_prefix(stem)?;
        Some((value, rest.strip_prefix("os").or_else(|| rest.strip_prefix("as"))?))
    };
    let regular = |name: &str| {
        let (count, rest) = joined.split_once(name)?;
        let count = match count {
            // "Cientos" by itself means "hundreds".
            "" if !name.ends_with('s') => 1,
            _ => {
                up_to_hundred(count, language).filter(|count| *count < 10 || language == Language::English)?
            }
        };

        Some((count * 100, rest))
    };
    up_to_hundred(joined, language).or_else(|| {
        let mut readings = IRREGULAR_HUNDREDS
            .into_iter()
            .filter_map(irregular)
            .chain(hundreds.split(' ').filter_map(regular));
        readings.find_map(|(value, rest)| Some(value + remainder(rest, language, up_to_hundred)?))
    })
}

/// The value of what follows a hundred or a thousand.
fn remainder(rest: &str, language: Language, read: fn(&str, Language) -> Option<u64>) -> Option<u64> {
    let (.., and) = scales(language);
    if rest.is_empty() {
        Some(0)
    } else {
        read(rest, language).or_else(|| read(rest.strip_prefix(and)?, language))
    }
}

fn up_to_hundred(joined: &str, language: Language) -> Option<u64> {
    let (small_names, ten_names) = names(language);
    let small = |word: &str| forms(small_names).find(|(_, form)| *form == word).map(|(value, _)| value);
    let with_ten = |(index, name): (u64, &str)| {
        let ten = 20 + 10 * index;
        if joined == name {
            return Some(ten);
        }
        let unit = if language == Language::German {
            small(joined.strip_suffix(name)?.strip_suffix("und")?)?
        } else {
            let rest = joined.strip_prefix(name)?;
            ["", "y", "e", "et"].into_iter().find_map(|and| small(rest.strip_prefix(and)?))?
        };
        let unit_max = if language == Language::French && [60, 80].contains(&ten) { 19 } else { 9 };
        (1..=unit_max).contains(&unit).then_some(ten + unit)
    };
    small(joined).or_else(|| forms(ten_names).find_map(with_ten))
}

/// The value of one word among others.
pub(super) fn in_sentence(word: &str, language: Language) -> Option<u64> {
    // By itself, a thousand multiplies the digits before it.
    let (_, thousands, _) = scales(language);
    value(word, language).filter(|_| !ARTICLES.has(word) && !Words(thousands).has(word))
}

/// The same words, with each number in digits.
pub(super) fn in_digits(mut words: &[String], language: Language) -> Vec<String> {
    /// As in "two thousand five hundred and fifty".
    const WORDS_MAX: usize = 6;
    let mut result = Vec::new();
    while let Some(first) = words.first() {
        let number =
            |length| Some((length, in_sentence(&words.get(..length)?.concat(), language)?.to_string()));
        let (length, word) = (1..=WORDS_MAX).rev().find_map(number).unwrap_or_else(|| (1, first.clone()));
        result.push(word);
        words = &words[length..];
    }
    result
}
