//! A number's account at Meta: its business profile and its other numbers.

use super::Number;
use crate::meta::Lenient;
use crate::profile::{self, Account, PICTURE_BYTES_MAX, Profile};
use base64::prelude::{BASE64_STANDARD, Engine};
use futures::future::try_join_all;
use hyper::{HeaderMap, Request};
use outside::{Fault, http};
use serde_json::{Value, json};

const PROFILE: &str = "whatsapp_business_profile";
/// The numbers that Meta grants before and after it has verified a business.
const NUMBERS_MAX_UNVERIFIED: usize = 2;
const NUMBERS_MAX_VERIFIED: usize = 20;

pub(super) async fn numbers(own: &Number) -> Result<Vec<profile::Number>, Fault> {
    let fields = [("fields", "id,display_phone_number,verified_name,quality_rating")];
    let listed = own.graph.list(&format!("{}/phone_numbers", own.settings.account_id), &fields).await?;
    let number = |listed: &Value| profile::Number {
        id: listed["id"].text(),
        number: listed["display_phone_number"].text(),
        display_name: listed["verified_name"].text(),
        name_state: String::new(),
        quality: listed["quality_rating"].text().to_lowercase(),
    };
    Ok(listed.iter().map(number).collect())
}

pub(super) async fn read(own: &Number) -> Result<Account, Fault> {
    let fields = [("fields", "about,address,description,email,profile_picture_url,websites")];
    let response = own.graph.get(&own.path(PROFILE), &fields).await?;
    // The specification has one more level than the documentation.
    let stored = response["data"][0].get("business_profile").unwrap_or(&response["data"][0]);
    let profile = Profile {
        about: stored["about"].text(),
        description: stored["description"].text(),
        address: stored["address"].text(),
        email: stored["email"].text(),
        websites: stored["websites"].list().iter().map(Lenient::text).collect(),
    };
    let business =
        own.graph.get(&own.settings.account_id, &[("fields", "business_verification_status")]).await?;
    let is_verified = business["business_verification_status"].text().eq_ignore_ascii_case("verified");
    let mut numbers = numbers(own).await?;
    // The specification has this field for a single number alone.
    let reviews = numbers
        .iter()
        .take(NUMBERS_MAX_VERIFIED)
        .map(|one| own.graph.get(&one.id, &[("fields", "name_status")]));
    for (review, number) in try_join_all(reviews).await?.iter().zip(&mut numbers) {
        number.name_state = review["name_status"].text().to_lowercase();
    }
    numbers.sort_by_key(|number| number.id != own.settings.number_id);
    Ok(Account {
        profile,
        picture: picture(own, &stored["profile_picture_url"].text()).await.unwrap_or_default(),
        numbers_max: numbers.len().max(if is_verified {
            NUMBERS_MAX_VERIFIED
        } else {
            NUMBERS_MAX_UNVERIFIED
        }),
        numbers,
    })
}

async fn picture(own: &Number, address: &str) -> Result<String, Fault> {
    let response =
        http::successful(own.graph.client.download(http::target(address)?, HeaderMap::new()).await?).await?;
    Ok(BASE64_STANDARD.encode(response.body(PICTURE_BYTES_MAX).await?))
}

pub(super) async fn save(own: &Number, profile: &Profile, picture: Option<Vec<u8>>) -> Result<(), Fault> {
    let Profile { about, description, address, email, websites } = profile;
    let mut change = json!({ "messaging_product": "whatsapp", "description": description, "address": address, "websites": websites });
    // The specification does not allow these to be empty.
    for (field, text) in [("about", about), ("email", email)].into_iter().filter(|(_, text)| !text.is_empty())
    {
        change[field] = json!(text);
    }
    if let Some(picture) = picture {
        change["profile_picture_handle"] = json!(upload(own, picture).await?);
    }
    own.graph.post(&own.path(PROFILE), &change).await.map(drop)
}

/// By the Resumable Upload API, in one piece. Returns the image's handle.
async fn upload(own: &Number, picture: Vec<u8>) -> Result<String, Fault> {
    let media_type = if picture.starts_with(b"\x89PNG") { "image/png" } else { "image/jpeg" };
    let length = picture.len().to_string();
    let query =
        http::encoded([("file_name", "profile"), ("file_length", &length), ("file_type", media_type)]);
    let session =
        own.graph.post(&format!("{}/uploads?{query}", own.settings.app_id), &json!({})).await?["id"].text();
    let (request, headers) =
        (Request::post("/").header("file_offset", 0), http::authorization("OAuth", &own.graph.token)?);
    Ok(own.graph.send_with_headers(request, &session, headers, picture).await?["h"].text())
}
