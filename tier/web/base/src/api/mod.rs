//! The parts that the requests and responses of pages share. `pages/api.d.ts` is generated from these types.

#[cfg(debug_assertions)]
pub mod typescript;

use crate::{Problem, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use messages::Store;
use messages::base::limits::{self, FILES_MAX};
use messages::content::message::Draft;
use messages::content::uploads::Upload;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;

/// Requests, whose missing fields have their defaults.
#[macro_export]
macro_rules! requests {
    ($($request:item)*) => {$(
        #[derive(Default, serde::Deserialize, ts_rs::TS)]
        #[serde(default)]
        $request
    )*};
}

/// Declares the types of responses.
#[macro_export]
macro_rules! answers {
    ($($answer:item)*) => {$(
        #[derive(serde::Serialize, ts_rs::TS)]
        $answer
    )*};
}

pub use {answers, requests};

/// A request or a response without fields.
#[derive(Default, serde::Serialize, serde::Deserialize, ts_rs::TS)]
pub struct Nothing {}

/// The one record that a request is about, or has created.
#[derive(Default, serde::Serialize, serde::Deserialize, ts_rs::TS)]
pub struct Id<T = String> {
    #[serde(default)]
    pub id: T,
}

requests! {
    /// A file within its message's request.
    pub struct InlineFile {
        name: String,
        /// In base64.
        pub data: Option<String>,
    }
}

answers! {
    /// A stored file that waits for its message.
    pub struct Uploaded {
        /// For the message's `uploads`, within an hour.
        pub upload: String,
    }

    /// A stored message.
    pub struct Sent {
        pub number: i64,
    }
}

/// A message as a page sends it.
pub struct Written {
    /// The page repeats it on retries.
    pub id: String,
    pub text: String,
    pub file: Option<InlineFile>,
    pub uploads: Vec<String>,
}

impl Written {
    /// Stores its inline file, so call it outside any transaction.
    pub async fn draft(self, store: &Store, touchpoint_config: &TouchpointConfig) -> Result<Draft> {
        limits::count("files", self.uploads.len(), FILES_MAX)?;
        let uploads =
            self.uploads.iter().map(|token| Upload::from_token(store, &touchpoint_config.touchpoint, token));
        let mut uploads = uploads.collect::<messages::Result<Vec<_>>>()?;
        if let Some(InlineFile { name, data: Some(data) }) = self.file {
            let bytes = BASE64_STANDARD
                .decode(data)
                .map_err(|_| Problem::invalid("the file's data is not base64"))?;
            uploads.push(Upload::of(store, &touchpoint_config.settings.file_rules(), &name, &bytes).await?);
        }
        Ok(Draft::new(&self.id, &self.text, uploads)?)
    }
}
