use crate::knowledge;
use bots::learn::{Decision, Embedding, EmbeddingModel};
use bots::{Cause, Strictness};

/// A direction for each of two topics and for all else, one for the wording, and `common` in a last one.
fn embed(text: &str, common: f32) -> Embedding {
    let mut values = [0.0; 24];
    values[["open", "back"].iter().position(|word| text.contains(word)).unwrap_or(2)] = 1.0;
    values[3 + text.len() % 20] = 0.7;
    values[23] = common;
    Embedding::of(&values).unwrap()
}

#[test]
fn the_threshold_holds_for_a_model_whose_embeddings_are_all_alike() {
    let knowledge =
        knowledge(&[("hours", "open?|open now?|open on Sunday?"), ("returns", "back|send back|money back")]);
    for common in [0.0, 3.0] {
        let embeddings = EmbeddingModel::texts(&knowledge).map(|text| (text.to_owned(), embed(text, common)));
        let model = EmbeddingModel::learn(&knowledge, &embeddings.collect()).unwrap();
        let decide = |text| model.rank(&embed(text, common)).unwrap().decide(Strictness::Normal);
        assert_eq!(decide("take it back please"), Decision::Answer(1), "{common}");
        assert_eq!(decide("my brakes squeak"), Decision::HandOver, "{common}");
        assert_eq!(model.rank(&Embedding::of(&[1.0]).unwrap()).unwrap_err().cause, Cause::Broken);
    }
}

#[test]
fn numbers_without_a_direction_are_no_embedding() {
    for values in [&[][..], &[0.0, 0.0], &[f32::INFINITY, 1.0]] {
        assert_eq!(Embedding::of(values), None);
    }
}
