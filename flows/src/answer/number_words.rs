//! Numbers up to a hundred, written in words.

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

/// The value of a number's plain words, joined without spaces.
pub(super) fn value(joined: &str, language: Language) -> Option<u64> {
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
    value(word, language).filter(|_| !ARTICLES.has(word))
}

/// The same words, with each number in digits.
pub(super) fn in_digits(mut words: &[String], language: Language) -> Vec<String> {
    /// As in "quatre-vingt-dix-neuf".
    const WORDS_MAX: usize = 4;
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
