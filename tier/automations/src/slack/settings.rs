//! The settings of a Slack workspace.

use crate::connection::Service;
use crate::{settings_input, text};
use outside::form::{self, Choice, Control, Credentials, Field, Values};
use serde::{Deserialize, Serialize};
use store::{Error, Result, validation as limits};

const ADDRESS: &str = "https://slack.com";
const WAYS: &[Choice] = &[Choice::new("bot", "slack.by_bot"), Choice::new("webhook", "slack.by_webhook")];

pub(crate) const FORM: &[Field] = &[
    Field::new("way", "slack.way", Control::Select { options: WAYS }).hint("slack.way_hint"),
    Field::new("webhook", "slack.webhook", Control::Secret)
        .hint("slack.webhook_hint")
        .when("way", &["webhook"])
        .required(),
    Field::new("token", "slack.token", Control::Secret)
        .hint("slack.token_hint")
        .when("way", &["bot"])
        .required(),
    Field::new("channel", "slack.channel", Control::Text).hint("slack.channel_hint").when("way", &["bot"]),
    Field::new("address", "slack.address", Control::Server)
        .hint("slack.address_hint")
        .when("way", &["bot"])
        .advanced(),
];

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum PostingMethod {
    #[default]
    Bot,
    Webhook,
}

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Settings {
    pub(super) way: PostingMethod,
    pub(super) address: String,
    /// The default channel, for actions that name none. May be empty.
    pub(super) channel: String,
}

pub(crate) fn check(values: &Values) -> Result<Values> {
    let given: Settings = form::read(&form::filled(FORM, values))?;
    // A webhook URL or a workspace's page that was pasted here by mistake is not stored.
    let is_usual =
        given.address.trim().is_empty() || settings_input::host(&given.address).ends_with(".slack.com");
    let address = if is_usual { ADDRESS.to_owned() } else { settings_input::base(&given.address)? };
    Ok(form::write(&Settings {
        way: given.way,
        address: address.trim_end_matches("/api").to_owned(),
        channel: channel(&limits::name("channel", &given.channel)?),
    }))
}

/// Validates the credentials. The errors never quote them.
pub(crate) fn check_credentials(credentials: &Credentials) -> Result {
    if credentials.get("webhook").is_some_and(|address| access::http::target(address).is_err()) {
        return Err(Error::invalid(wording!(
            "no_slack_webhook",
            "the webhook is not a URL: it looks like https://hooks.slack.com/services/T000/B000/XXXX"
        )));
    }
    if credentials
        .get("token")
        .is_some_and(|token| token.contains("://") || token.contains(char::is_whitespace))
    {
        return Err(Error::invalid(wording!(
            "no_slack_token",
            "this is not a bot token: it starts with xoxb-, and is under OAuth & Permissions in the Slack app"
        )));
    }
    Ok(())
}

/// `#support` for a name however it is typed, and `C0123456789` for an id or a channel's link. Empty for none.
pub(super) fn channel(given: &str) -> String {
    let given = text::line(given);
    let is_id = |word: &&str| {
        let is_capital = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit();
        word.len() >= 9 && word.starts_with(['C', 'G', 'D', 'U']) && word.chars().all(is_capital)
    };
    match (given.split(['/', '?']).find(is_id), given.trim_start_matches(['#', ' '])) {
        (Some(id), _) => id.to_owned(),
        (None, "") => String::new(),
        (None, name) => format!("#{}", name.to_lowercase().replace(' ', "-")),
    }
}

/// The name that an id without digits could also be: `CUSTOMERS` looks like an id, but may mean `#customers`.
pub(super) fn as_name(channel: &str) -> Option<String> {
    channel.chars().all(|c| c.is_ascii_uppercase()).then(|| format!("#{}", channel.to_lowercase()))
}

/// Whether a connection is a Slack bot without a default channel, so that each action must name one.
#[must_use]
pub fn lacks_channel(service: Service, values: &Values) -> bool {
    let is_lacking = |settings: Settings| settings.way == PostingMethod::Bot && settings.channel.is_empty();
    service == Service::Slack && form::read(values).is_ok_and(is_lacking)
}
