//! A language model behind an OpenAI-compatible endpoint. Each tool ends the bot's part, so a turn is one request.

mod request;
mod response;

pub use request::{fits, select};

use super::server::{BODY_MAX, Server};
use crate::{Answer, Failure, Turn};
use flows::reply::Reply;

const HAND_OVER: &str = "hand_over";
const CLOSE: &str = "close";

/// Asks the model, with these answers as its knowledge.
pub async fn ask(server: Server<'_>, answers: &[&Answer], turn: &Turn) -> Result<Reply, Failure> {
    let request = server.post("/chat/completions", &request::build(server.settings, answers, turn))?;
    let response = server.send_twice(request, BODY_MAX).await?;
    response::read(&response.body, &server.settings.phrases)
}
