//! A linear support vector machine with squared hinge loss, by dual coordinate descent with shrinking
//! (Hsieh and others, ICML 2008).
//!
//! It has no bias: an answer's own examples are drawn up to 1 and all others down to 0. A question that shares nothing
//! with the examples thus scores 0 in a bot of any size, and a single answer can be learned.

use super::vocabulary::Entry;

/// The regularisation parameter C: the cost of errors relative to that of large weights.
const COST: f32 = 2.0;
/// A gradient below this counts as converged.
const TOLERANCE: f32 = 0.02;
const PASSES_MAX: usize = 60;
/// Examples that fit into the processor's cache.
const CACHED_MAX: usize = 1_000;
/// An example that lies this far on its right side is left out until the last check.
const SETTLED: f32 = 0.02;

/// An example as a vector.
pub(super) struct Sample {
    pub(super) vector: Vec<Entry>,
    /// `None` if it is out of scope.
    pub(super) answer: Option<usize>,
}

/// A vector's score under an answer's weights.
pub(super) fn dot(weights: &[f32], vector: &[Entry]) -> f32 {
    vector.iter().map(|entry| weights[entry.index as usize] * entry.value).sum()
}

/// The weights that tell one answer from the rest. Many samples must be in a shuffled order.
pub(super) fn learn(samples: &[&Sample], answer: usize, dimensions: usize) -> Vec<f32> {
    let softness = 0.5 / COST;
    let mut weights = vec![0.0; dimensions];
    let mut multipliers = vec![0.0_f32; samples.len()];
    let mut shuffler = Shuffler::default();
    // Its own examples come first: before them, all others lie on their margin.
    let mut active: Vec<usize> =
        (0..samples.len()).filter(|at| samples[*at].answer == Some(answer)).collect();
    for pass in 0..PASSES_MAX {
        let is_whole = active.len() == samples.len();
        let mut steepest = 0.0_f32;
        // All examples are read as they lie in memory, which spares the cache.
        if !is_whole || samples.len() <= CACHED_MAX {
            shuffler.shuffle(&mut active);
        }
        active.retain(|&at| {
            let Sample { vector, answer: own } = samples[at];
            let (sign, margin) = if *own == Some(answer) { (1.0, 1.0) } else { (-1.0, 0.0) };
            let multiplier = &mut multipliers[at];
            let gradient = sign * dot(&weights, vector) - margin + softness * *multiplier;
            if *multiplier == 0.0 && gradient >= 0.0 {
                return gradient > 0.0 && gradient < SETTLED;
            }
            steepest = steepest.max(gradient.abs());
            // Vectors have the length 1.
            let step = (-gradient / (1.0 + softness)).max(-*multiplier);
            *multiplier += step;
            for entry in vector {
                weights[entry.index as usize] += sign * step * entry.value;
            }
            true
        });
        if steepest < TOLERANCE && is_whole {
            break;
        }
        if steepest < TOLERANCE || pass == 0 {
            active = (0..samples.len()).collect();
        }
    }
    weights
}

/// A deterministic shuffle, so that the same examples give the same model everywhere.
#[derive(Default)]
pub(super) struct Shuffler(u64);

impl Shuffler {
    pub(super) fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            // Knuth's linear congruential generator.
            self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            items.swap(last, (self.0 >> 33) as usize % (last + 1));
        }
    }
}
