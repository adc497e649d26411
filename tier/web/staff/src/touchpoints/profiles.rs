//! The endpoints for the company's profile at a touchpoint's provider.

use super::settings::{OfTouchpoint, own};
use base64::prelude::{BASE64_STANDARD, Engine};
use channels::profile::{self, Account, Profile};
use messages::customers::address::{Address, Kind};
use web_base::Caller;
use web_base::api::{Nothing, requests};
use web_base::{Problem, Result};
use web_services::providers::Opened;

requests! {
    pub(crate) struct SaveProfile {
        touchpoint: String,
        profile: Profile,
        /// A new picture, in base64; optional.
        picture: String,
    }
}

pub(crate) async fn get(caller: &Caller, request: OfTouchpoint) -> Result<Account> {
    let opened = Opened::of(&caller.tier, &own(caller, &request.touchpoint).await?).await?;
    opened.provider.account().await.map_err(|fault| opened.problem(fault))
}

pub(crate) async fn save(caller: &Caller, request: SaveProfile) -> Result<Nothing> {
    let opened = Opened::of(&caller.tier, &own(caller, &request.touchpoint).await?).await?;
    let mut profile = request.profile.checked()?;
    if !profile.email.is_empty() {
        profile.email = Address::read(Kind::Email, &profile.email, "")?.normal;
    }
    let picture =
        BASE64_STANDARD.decode(request.picture).map_err(|_| Problem::invalid("the image is not base64"))?;
    let picture = Some(picture).filter(|bytes| !bytes.is_empty());
    picture.as_deref().map(profile::check_image).transpose()?;
    opened.provider.save_profile(&profile, picture).await.map_err(|fault| opened.problem(fault))?;
    Ok(Nothing {})
}
