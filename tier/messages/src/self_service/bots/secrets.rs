//! The key of a bot's server, or the secret that signs its webhooks, under the master key.

use crate::base::server_key;
use crate::touchpoints::touchpoint_configs;
use crate::{Db, Result, Tx, Write, master_key};

/// A bot's secret at a revision; empty if it has none. `None` if the bot has changed, and with it perhaps its address.
pub async fn get(db: &Db, bot: &str, revision: &str) -> Result<Option<String>> {
    let sql = "SELECT sealed FROM bot LEFT JOIN bot_secret ON bot_secret.bot = bot.id WHERE id = $1 AND revision = $2";
    match db.one::<Vec<u8>>(sql, args![bot, revision]).await? {
        None => Ok(None),
        Some(encrypted) if encrypted.is_empty() => Ok(Some(String::new())),
        Some(encrypted) => db.keys.with_any(|key| key.decrypt_json(bot, encrypted.clone())).map(Some),
    }
}

/// Sets a bot's key; an empty one removes it. Call it in the transaction that saves the bot: instances keep a revision's key.
pub async fn set(tx: &Tx, bot: &str, key: &str) -> Result {
    let key = key.trim();
    if key.is_empty() {
        return tx.run("DELETE FROM bot_secret WHERE bot = $1", args![bot]).await;
    }
    server_key::check(key)?;
    let encrypted = master_key::current(tx).await?.encrypt_json(bot, &key);
    Write::insert("bot_secret", values![bot, sealed = encrypted])
        .on_conflict_update("bot", &["sealed"])
        .run(tx)
        .await
}

/// Gives a bot a new signing secret, and returns it. Call it as [`set`].
pub async fn make(tx: &Tx, bot: &str) -> Result<String> {
    let secret = touchpoint_configs::new_secret();
    set(tx, bot, &secret).await?;
    Ok(secret)
}
