//! What callers of the shop hear: a menu, a message in the queue, and the notice that the call is recorded.

mod prompts;

use super::publishing;
use crate::company::{DOMAIN, LINE, SUPPORT};
use messages::Tx;
use messages::self_service::flows;
use messages::voice::prompts::library::{self, Change};
use messages::voice::prompts::{Source, queue_audio};
use messages::voice::recordings::settings as recording;
use prompts::{ExamplePrompt, PROMPTS};
use web_base::{Result, Tier};

pub(super) async fn set_up(tier: &Tier) -> Result {
    let tx = tier.store.begin().await?;
    add_prompts(&tx).await?;
    let waiting =
        queue_audio::Settings { message: "Please wait".to_owned(), interval_s: 20, ..Default::default() };
    queue_audio::save(&tx, DOMAIN, "", "", waiting).await?;
    let recorded = recording::Settings {
        queues: [SUPPORT.to_owned()].into(),
        announcement: "Recording notice".to_owned(),
        ..Default::default()
    };
    recording::save(&tx, DOMAIN, recorded).await?;
    tx.commit().await?;

    let flow = publishing::publish(tier, include_str!("flow.json")).await?;
    let mut tx = tier.store.begin().await?;
    publishing::change_touchpoint(&mut tx, LINE, |settings| settings.flow.clone_from(&flow)).await?;
    flows::keep_prompts(&tx, DOMAIN, &flow).await?;
    Ok(tx.commit().await?)
}

async fn add_prompts(tx: &Tx) -> Result {
    for &ExamplePrompt { name, text, audio } in PROMPTS {
        let change = Change {
            name: name.to_owned(),
            language: "en".to_owned(),
            text: text.to_owned(),
            ..Change::default()
        };
        library::save(tx, DOMAIN, change, Some((Source::Text, audio.to_vec()))).await?;
    }
    Ok(())
}
