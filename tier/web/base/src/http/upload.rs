//! Uploads: a request whose body is a file, stored as it comes.

use super::{Request, reply};
use crate::Result;
use crate::api::Uploaded;
use access::budget::Room;
use axum::response::Response;
use messages::accounts::daily_limits;
use messages::content::uploads::{Receiver, Rules, Upload};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use std::time::Duration;

/// The time of an upload. The largest file then needs 240 kbit/s.
pub const UPLOAD_MAX: Duration = Duration::from_secs(900);

/// Stores the body as the file `name` of the query. Its name and its announced size are checked before the first byte.
pub async fn receive(request: &mut Request, touchpoint_config: &TouchpointConfig) -> Result<Response> {
    let (tier, rules) = (std::sync::Arc::clone(&request.tier), touchpoint_config.settings.file_rules());
    let announced_bytes = request.body().announced_bytes();
    let bytes_max = if announced_bytes == 0 { rules.bytes_max } else { announced_bytes };
    let name = request.query("name");
    let (receiver, _room) = begin(request, rules, &name)?;
    if request.sender.is_address() {
        daily_limits::require_upload(&tier.store, touchpoint_config, &request.sender.key, bytes_max).await?;
    }
    let upload = finish(request, receiver).await?.token(&tier.store, &touchpoint_config.touchpoint);
    Ok(reply(&Uploaded { upload }))
}

/// Stores the body of a known sender, who has no daily limit.
pub async fn store(request: &mut Request, rules: Rules, name: &str) -> Result<Upload> {
    let (receiver, _room) = begin(request, rules, name)?;
    finish(request, receiver).await
}

fn begin(request: &mut Request, rules: Rules, name: &str) -> Result<(Receiver, Room)> {
    rules.check_size(request.body().announced_bytes())?;
    let receiver = Receiver::new(&request.tier.store, rules, name)?;
    let room = request.tier.bodies.take(&request.sender, receiver.memory_bytes())?;
    Ok((receiver, room))
}

async fn finish(request: &mut Request, mut receiver: Receiver) -> Result<Upload> {
    while let Some(bytes) = request.body().next().await? {
        receiver.write(&bytes).await?;
    }
    Ok(receiver.finish().await?)
}
