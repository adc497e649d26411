//! The parts that the requests and answers of pages share. `pages/api.d.ts` is generated from these types.

use crate::{Problem, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::message::Draft;

/// Requests, whose missing fields have their defaults.
macro_rules! requests {
    ($($request:item)*) => {$(
        #[derive(Default, serde::Deserialize, ts_rs::TS)]
        #[serde(default)]
        $request
    )*};
}

/// Answers.
macro_rules! answers {
    ($($answer:item)*) => {$(
        #[derive(serde::Serialize, ts_rs::TS)]
        $answer
    )*};
}

pub(crate) use {answers, requests};

/// A request or an answer without fields.
#[derive(Default, serde::Serialize, serde::Deserialize, ts_rs::TS)]
pub(crate) struct Nothing {}

/// The one record that a call is about, or has made.
#[derive(Default, serde::Serialize, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
pub(crate) struct Id {
    pub(crate) id: String,
}

requests! {
    /// A message's file.
    pub(crate) struct Upload {
        name: String,
        /// In base64.
        data: Option<String>,
    }
}

answers! {
    /// A stored message.
    pub(crate) struct Sent {
        pub(crate) number: i64,
    }
}

/// A message as a page sends it. The page repeats its `id` on retries.
pub(crate) fn draft(id: &str, text: &str, file: Option<Upload>) -> Result<Draft> {
    let Upload { name, data } = file.unwrap_or_default();
    let bytes = data.map(|data| BASE64_STANDARD.decode(data)).transpose();
    let bytes = bytes.map_err(|_| Problem::invalid("the file's data is not base64"))?;
    Ok(Draft::new(id, text, bytes.map(|bytes| (name.as_str(), bytes)))?)
}
