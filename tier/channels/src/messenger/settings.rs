//! The settings of a Page.

use crate::Line;
use crate::connector::line;
use crate::meta::{self, Api};
use outside::form::{self, Control, Field, Values};
use serde::{Deserialize, Serialize};
use store::{DAY_MS, Result};

const HUMAN_AGENT_WINDOW_MS: i64 = 7 * DAY_MS;

pub(super) const FORM: &[Field] = &[
    Field::new("page_id", "messenger.page_id", Control::Text).hint("messenger.page_id_hint").required(),
    meta::APP_ID_FIELD,
    meta::APP_SECRET_FIELD,
    Field::new(meta::TOKEN, "messenger.token", Control::Secret).hint("messenger.token_hint"),
    Field::new("human_agent", "messenger.human_agent", Control::Checkbox).hint("messenger.human_agent_hint"),
    line::RATE_FIELD,
    outside::rate_limits::CONNECTIONS_FIELD,
    line::SILENCE_FIELD,
    line::SERVER_FIELD,
    line::VERSION_FIELD,
    Field::new("sign_in_server", "messenger.sign_in_server", Control::Text).advanced(),
];

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Settings {
    pub(super) page_id: String,
    pub(super) app_id: String,
    /// Whether Meta lets the app's human agents reply for seven days.
    pub(super) human_agent: bool,
    per_second: u16,
    silence_hours: u16,
    pub(super) sign_in_server: String,
    #[serde(flatten)]
    pub(super) api: Api,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            page_id: String::new(),
            app_id: String::new(),
            human_agent: false,
            per_second: 35,
            silence_hours: 72,
            sign_in_server: "https://www.facebook.com".to_owned(),
            api: Api::default(),
        }
    }
}

pub(super) fn check(values: &Values) -> Result<Values> {
    let given: Settings = form::read(&form::filled(FORM, values))?;
    Ok(form::write(&Settings {
        page_id: form::identifier("Page ID", &given.page_id, "100000000000001")?,
        app_id: form::identifier("app ID", &given.app_id, "1517776481860111")?,
        sign_in_server: form::server(&given.sign_in_server)?,
        api: given.api.checked()?,
        ..given
    }))
}

pub(super) fn line(values: &Values) -> Line {
    let Settings { page_id, human_agent, per_second, silence_hours, .. } = form::stored(values);
    Line {
        link: format!("https://m.me/{page_id}"),
        addresses: vec![page_id],
        reply_window_ms: human_agent.then_some(HUMAN_AGENT_WINDOW_MS),
        throttle: Some(line::throttle(values, per_second)),
        silence_ms: line::silence_ms(silence_hours),
        ..Line::default()
    }
}
