//! The shop's logo, its agents' pictures, and the link to its wallboard.

use super::company::{ACCOUNT, COLLEAGUE, DOMAIN, VISITOR};
use axum::response::Redirect;
use messages::content::pictures;
use messages::reporting::live::period::Period;
use messages::reporting::live::wallboard_links::{self, Settings};
use messages::reporting::live::wallboard_scope::View;
use messages::staff::users::{self, User};
use messages::{Store, Tx};
use web_base::Result;
use web_base::http::Request;

/// Returns the logo's id.
pub(super) async fn upload_logo(store: &Store) -> Result<String> {
    Ok(pictures::upload(store, ACCOUNT, include_bytes!("logo.png")).await?)
}

pub(super) async fn add_pictures_and_wallboard(store: &Store) -> Result {
    let tx = store.begin().await?;
    for user in users::list(&tx, ACCOUNT).await? {
        if user.agent == VISITOR {
            pictures::set_for_user(&tx, &user, include_bytes!("ana.png")).await?;
            add_wallboard(&tx, &user, &wallboard_secret(store)).await?;
        } else if user.agent == COLLEAGUE {
            pictures::set_for_user(&tx, &user, include_bytes!("ben.png")).await?;
        }
    }
    Ok(tx.commit().await?)
}

async fn add_wallboard(tx: &Tx, creator: &User, secret: &str) -> Result {
    let zone = jiff::tz::TimeZone::system().iana_name().unwrap_or_default().to_owned();
    let view = View { period: Period::Today, zone, shows_names: true, ..View::default() };
    let settings = Settings { name: "Support floor".to_owned(), view };
    wallboard_links::create(tx, creator, DOMAIN, settings, secret).await?;
    Ok(())
}

/// It is derived from the store's key, so that a later run knows it too.
fn wallboard_secret(store: &Store) -> String {
    store.fingerprint("example wallboard")
}

pub(super) async fn open_wallboard(request: Request) -> Redirect {
    Redirect::to(&format!("/wallboard#{}", wallboard_secret(&request.tier.store)))
}
