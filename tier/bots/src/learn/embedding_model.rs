//! Ranks answers by the cosine similarity between a question's embedding and the centroid of each answer's examples.
//!
//! Models of embeddings differ in their scale: unrelated texts have a cosine of 0 in one, and of 0.7 in another. So a
//! score is 0 at the similarity of unrelated sentences, and 1 at that of the bot's own examples.

use super::decision::Ranking;
use super::examples_of;
use crate::{Cause, Failure, Knowledge};
use std::collections::HashMap;

/// Embedding scores lie closer together than n-gram scores.
const DOUBT: f32 = 0.08;
/// The similarity of an answer's examples, from unrelated (0) to the same (1), that is assumed before any are seen.
const PRIOR_SIMILARITY: f32 = 0.6;
/// How many examples this prior is worth.
const PRIOR_WEIGHT: f32 = 10.0;

/// Sentences that hardly any company answers.
const UNRELATED: [&str; 8] = [
    "why do owls hunt at night",
    "who painted the ceiling of that chapel",
    "my uncle collects old maps of rivers",
    "how far away is the nearest galaxy",
    "¿cuántas patas tiene una araña?",
    "el volcán lleva siglos dormido",
    "wer hat das Schachturnier gewonnen",
    "la marée monte deux fois par jour",
];

/// A text's embedding, quantised to one byte per dimension.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Embedding(Box<[i8]>);

impl Embedding {
    /// Returns `None` if the vector cannot be normalised.
    #[must_use]
    pub fn of(values: &[f32]) -> Option<Self> {
        let largest = values.iter().fold(0.0_f32, |largest, value| largest.max(value.abs()));
        let scaled = values.iter().map(|value| (value / largest * 127.0).round() as i8);
        largest.is_normal().then(|| Self(scaled.collect()))
    }

    /// Its number of dimensions, and of bytes.
    #[must_use]
    pub fn dimensions(&self) -> usize {
        self.0.len()
    }

    fn unit(&self) -> Vec<f32> {
        unit(self.0.iter().map(|value| f32::from(*value)).collect())
    }
}

fn dot(one: &[f32], other: &[f32]) -> f32 {
    one.iter().zip(other).map(|(one, other)| one * other).sum()
}

fn unit(mut vector: Vec<f32>) -> Vec<f32> {
    let length = dot(&vector, &vector).sqrt().max(f32::EPSILON);
    vector.iter_mut().for_each(|value| *value /= length);
    vector
}

fn sum(vectors: &[Vec<f32>], dimensions: usize) -> Vec<f32> {
    let mut sum = vec![0.0; dimensions];
    for vector in vectors {
        sum.iter_mut().zip(vector).for_each(|(sum, value)| *sum += value);
    }
    sum
}

/// A bot's answers, learned from the embeddings of their examples.
pub struct EmbeddingModel {
    /// The normalised centroid of each answer's examples.
    centroids: Vec<Vec<f32>>,
    /// The examples that are out of scope.
    out_of_scope: Vec<Vec<f32>>,
    dimensions: usize,
    /// The cosine of an unrelated sentence with a centre.
    far: f32,
    /// The cosine of an example with the centre of its answer's other examples.
    near: f32,
}

impl EmbeddingModel {
    /// The texts whose embeddings it learns from.
    pub fn texts(knowledge: &Knowledge) -> impl Iterator<Item = &str> {
        let examples = knowledge.answers.iter().flat_map(examples_of).chain(&knowledge.out_of_scope);
        examples.map(String::as_str).chain(UNRELATED)
    }

    /// Learns from the embeddings of all [`Self::texts`].
    pub fn learn(knowledge: &Knowledge, embeddings: &HashMap<String, Embedding>) -> Result<Self, Failure> {
        let dimensions = embeddings.values().next().map_or(0, Embedding::dimensions);
        let vector = |text: &str| of_length(embeddings.get(text), dimensions);
        let vectors = |texts: &[String]| texts.iter().map(|text| vector(text)).collect::<Result<Vec<_>, _>>();
        let mut centroids = Vec::new();
        let mut own_cosines = Vec::new();
        for answer in &knowledge.answers {
            let examples = vectors(examples_of(answer))?;
            let all = sum(&examples, dimensions);
            for example in examples.iter().filter(|_| examples.len() > 1) {
                let others = all.iter().zip(example).map(|(all, own)| all - own).collect();
                own_cosines.push(dot(example, &unit(others)));
            }
            centroids.push(unit(all));
        }
        let unrelated = UNRELATED.into_iter().map(vector).collect::<Result<Vec<_>, _>>()?;
        let pairs = (unrelated.len() * centroids.len()).max(1) as f32;
        let far = dot(&sum(&unrelated, dimensions), &sum(&centroids, dimensions)) / pairs;
        let usual = far + PRIOR_SIMILARITY * (1.0 - far);
        let near = (own_cosines.iter().sum::<f32>() + PRIOR_WEIGHT * usual)
            / (own_cosines.len() as f32 + PRIOR_WEIGHT);
        Ok(Self { centroids, out_of_scope: vectors(&knowledge.out_of_scope)?, dimensions, far, near })
    }

    /// The answers, by their fit for a question. None fits if an example that is out of scope is nearer.
    pub fn rank(&self, question: &Embedding) -> Result<Ranking, Failure> {
        let question = of_length(Some(question), self.dimensions)?;
        let out_of_scope =
            self.out_of_scope.iter().map(|example| dot(example, &question)).fold(-1.0, f32::max);
        let span = (self.near - self.far).max(0.01);
        let score = |centroid: &Vec<f32>| {
            let cosine = dot(centroid, &question);
            if cosine < out_of_scope { 0.0 } else { (cosine - self.far) / span }
        };
        Ok(Ranking::of(self.centroids.iter().map(score).collect(), self.threshold(), DOUBT))
    }

    /// Among many answers, one lies near an out-of-scope question by chance. The constants suit all-MiniLM-L6-v2 on
    /// CLINC150.
    fn threshold(&self) -> f32 {
        0.36 + 0.035 * (self.centroids.len().max(1) as f32).ln()
    }

    /// Its approximate size in memory.
    #[must_use]
    pub fn bytes(&self) -> usize {
        (self.centroids.len() + self.out_of_scope.len()) * self.dimensions * size_of::<f32>()
    }
}

fn of_length(embedding: Option<&Embedding>, dimensions: usize) -> Result<Vec<f32>, Failure> {
    let fitting = embedding.filter(|embedding| embedding.dimensions() == dimensions);
    fitting.map(Embedding::unit).ok_or_else(|| Cause::Broken.with("embeddings of different lengths"))
}
