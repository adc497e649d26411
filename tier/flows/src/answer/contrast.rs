//! An answer that rejects one value and then names another, such as "not the 16th, rather the 17th".

use super::text::clauses;
use super::vocabulary::{HEDGES, Words};
use super::{Reader, Reading, yes_no};
use crate::facts::Value;
use crate::format::Expected;
use crate::text_normalisation::words;

/// Without one of these, "I can't do Monday, Tuesday" may reject both.
const PREFERENCES: Words = Words(
    "just use rather prefer want mejor prefiero quiero usa sino lieber sondern plutot prefere veux meglio preferisco \
    voglio melhor prefiro quero",
);
const COMPARATIVES: Words = Words("rather mejor sino lieber sondern plutot meglio melhor");
/// With these, the first value is doubted or added to, and not rejected.
const NO_REJECTION: Words = Words(
    "sure know mind importa only just se seguro solo sicher weiß weiss nur \
    sais sur seulement so sicuro sei certeza apenas",
);

/// The second value, if the first is clearly rejected.
pub(super) fn preferred_value(reader: &Reader<'_>, text: &str) -> Option<Value> {
    let [rejection, wish] = clauses(text)[..] else { return None };
    let (rejecting, wishing) = (words(rejection), words(wish));
    let negations = rejecting.iter().filter(|word| reader.is_negation(word)).count();
    let is_plain = reader.question.expects != Expected::Date
        && rejecting.first().is_some_and(|word| Words("not nicht pas non").has(word));
    let has_negative_label = reader.question.choices.iter().any(|label| {
        yes_no::of_label(label).is_some() || words(label).iter().any(|word| reader.is_negation(word))
    });
    let is_contrast = negations == 1 && (is_plain || PREFERENCES.has_any(&wishing));
    if !is_contrast || has_negative_label || NO_REJECTION.has_any(&rejecting) || HEDGES.has_any(&rejecting) {
        return None;
    }
    let rejected = without(rejection, |word| reader.is_negation(word));
    let rejected = reader.read_whole(&rejected).into_values();
    match reader.read_whole(&without(wish, |word| COMPARATIVES.has(word))) {
        Reading::Sure(value) if !rejected.is_empty() && !rejected.contains(&value) => Some(value),
        _ => None,
    }
}

fn without(text: &str, is_left_out: impl Fn(&str) -> bool) -> String {
    let is_kept = |piece: &&str| piece.contains('@') || !words(piece).iter().any(|word| is_left_out(word));
    text.split(' ').filter(is_kept).collect::<Vec<_>>().join(" ")
}
