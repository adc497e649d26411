//! Embeddings from an OpenAI-compatible endpoint.

use super::server::{self, Server};
use crate::learn::Embedding;
use crate::limits::EXAMPLE_MAX;
use crate::{Cause, Failure};
use serde::{Deserialize, Serialize};

/// The most texts in one request. Some servers accept no more.
pub const BATCH_MAX: usize = 32;
const DIMENSIONS_MAX: usize = 4_096;
/// Enough for a number in pretty-printed JSON.
const NUMBER_BYTES_MAX: usize = 40;

#[derive(Serialize)]
struct Request<'a> {
    model: &'a str,
    input: Vec<String>,
}

#[derive(Deserialize)]
struct Response {
    data: Vec<Item>,
}

#[derive(Deserialize)]
struct Item {
    #[serde(default)]
    index: usize,
    embedding: Vec<f32>,
}

/// The embeddings of at most [`BATCH_MAX`] texts, in their order.
pub async fn fetch(server: Server<'_>, texts: &[&str]) -> Result<Vec<Embedding>, Failure> {
    let input = texts.iter().map(|text| text.chars().take(EXAMPLE_MAX).collect()).collect();
    let request = server.post("/embeddings", &Request { model: &server.settings.model, input })?;
    let response = server.send_twice(request, texts.len() * DIMENSIONS_MAX * NUMBER_BYTES_MAX).await?;
    read(&response.body, texts.len())
}

fn read(body: &[u8], count: usize) -> Result<Vec<Embedding>, Failure> {
    let Response { mut data } = server::read(body)?;
    if data.len() != count {
        return Err(Cause::Broken.with(format!("{} embeddings for {count} texts", data.len())));
    }
    data.sort_by_key(|item| item.index);
    let embedding = |item: &Item| {
        let embedding = Embedding::of(&item.embedding).filter(|one| one.dimensions() <= DIMENSIONS_MAX);
        embedding.ok_or_else(|| {
            Cause::Broken.with(format!("an embedding needs 1 to {DIMENSIONS_MAX} numbers, not all 0"))
        })
    };
    data.iter().map(embedding).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_text_needs_its_embedding_in_any_order() {
        let body = br#"{"data":[{"index":1,"embedding":[0,2]},{"index":0,"embedding":[0.5,0]}]}"#;
        let expected = [[1.0, 0.0], [0.0, 1.0]].map(|values| Embedding::of(&values).unwrap());
        assert_eq!(read(body, 2).unwrap(), expected);
        assert_eq!(read(body, 3), Err(Cause::Broken.with("2 embeddings for 3 texts")));
        assert_eq!(read(br#"{"data":[{"embedding":[]}]}"#, 1).unwrap_err().cause, Cause::Broken);
    }
}
