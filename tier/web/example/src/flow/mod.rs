//! The shop's flows: that of its chat, with the built-in bot and the logo, and that of its phone line.

mod phone_line;
mod publishing;

use super::appearance;
use super::company::{CHAT, DOMAIN};
use messages::self_service::bots;
use web_base::{Problem, Result, Tier};

pub(super) async fn set_up(tier: &Tier) -> Result {
    set_up_chat(tier).await?;
    phone_line::set_up(tier).await
}

async fn set_up_chat(tier: &Tier) -> Result {
    let bot = serde_json::from_str(include_str!("bot.json")).map_err(Problem::invalid)?;
    let mut tx = tier.store.begin().await?;
    bots::save(&mut tx, DOMAIN, bot).await?;
    tx.commit().await?;
    let flow = publishing::publish(tier, include_str!("flow.json")).await?;
    let logo = appearance::upload_logo(&tier.store).await?;

    let mut tx = tier.store.begin().await?;
    publishing::change_touchpoint(&mut tx, CHAT, |settings| {
        settings.flow = flow;
        settings.own.insert("logo".to_owned(), logo.into());
    })
    .await?;
    Ok(tx.commit().await?)
}
