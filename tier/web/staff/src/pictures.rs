//! The endpoints that store pictures. Each returns the picture's id.

use super::people::users::manageable;
use crate::feature::{Feature, endpoints};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::base::signals::Topic;
use messages::content::pictures;
use messages::organisation::rights::Right::{ManageFlows, ManagePeople, ManageTouchpoints};
use messages::staff::users;
use web_base::Caller;
use web_base::api::{Id, requests};
use web_base::{Problem, Result};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        OwnAccount:
            "me/picture" => set_own;
        [ManagePeople]:
            "people/picture" => set_for_person;
        [ManageFlows, ManageTouchpoints]:
            "pictures/upload" => upload;
    },
    not_audited: &[],
    audit_subjects: &[],
    with_large_body: &["pictures/upload", "me/picture", "people/picture"],
};

requests! {
    pub(super) struct UploadPicture {
        /// A JPEG or PNG file, in base64. For one's own picture, an empty text removes it.
        content: String,
    }

    pub(super) struct SetPersonPicture {
        /// The user's id.
        id: String,
        /// A JPEG or PNG file, in base64. An empty text removes the picture.
        content: String,
    }
}

pub(super) fn decode(content: &str) -> Result<Vec<u8>> {
    BASE64_STANDARD.decode(content).map_err(|_| Problem::invalid("the image is not base64"))
}

/// Stores a picture for touchpoints and flows.
pub(super) async fn upload(caller: &Caller, request: UploadPicture) -> Result<Id> {
    let content = decode(&request.content)?;
    Ok(Id { id: pictures::upload(caller.store(), &caller.user.account, &content).await? })
}

pub(super) async fn set_own(caller: &Caller, request: UploadPicture) -> Result<Id> {
    set(caller, &caller.user.id, &request.content).await
}

pub(super) async fn set_for_person(caller: &Caller, request: SetPersonPicture) -> Result<Id> {
    let user = manageable(caller, &request.id).await?;
    set(caller, &user.id, &request.content).await
}

async fn set(caller: &Caller, user: &str, content: &str) -> Result<Id> {
    let content = decode(content)?;
    let tx = caller.store().begin().await?;
    let user = users::lock(&tx, &caller.user.account, user).await?;
    let id = pictures::set_for_user(&tx, &user, &content).await?;
    tx.wake(Topic::User(&user.id));
    tx.commit().await?;
    Ok(Id { id })
}
