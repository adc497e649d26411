//! A bot behind a webhook, which is signed as those to apps are.

use super::server::{self, BODY_MAX, Server};
use crate::{Cause, Failure, Turn};
use flows::reply::Reply;
use hyper::StatusCode;
use outside::signed_webhook::Post;

/// Posts the turn. `None` if the bot will answer later.
pub async fn ask(server: Server<'_>, turn: &Turn) -> Result<Option<Reply>, Failure> {
    let post = Post {
        address: server.settings.address.clone(),
        id: turn.id.clone(),
        at: server.now,
        secrets: vec![server.secret.to_owned()],
        body: serde_json::to_string(turn).expect("a turn has text keys"),
    };
    let request = post.request().map_err(|_| Cause::BadAddress)?;
    let response = server.send_twice(request, BODY_MAX).await?;
    match response.status {
        StatusCode::ACCEPTED => Ok(None),
        _ => read(&response.body).map(Some),
    }
}

/// Parses a reply, from the webhook's response or from a later request.
pub fn read(body: &[u8]) -> Result<Reply, Failure> {
    if body.is_empty() {
        return Err(Cause::Empty.into());
    }
    server::read(body)
}
