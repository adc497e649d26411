//! The connector for the chat widget. Its routes are in `tier/web/services/src/chat/`.

mod site;
mod topics;

pub use site::site;
pub use topics::Topic;

use crate::{Buttons, Capabilities, Channel, Connector, TEXT_MAX, Transport};
use outside::form::{self, Choice, Control, Field, Values};
use serde::{Deserialize, Serialize};
use store::validation::{self as limits, FIELDS_MAX, Fields};
use store::{Error, Result};

/// The connector for the chat widget.
pub static CONNECTOR: Connector = Connector {
    name: "chat",
    channel: Channel::Chat,
    capabilities: Capabilities {
        buttons: Buttons { count_max: 12, label_max: 160, text_max: TEXT_MAX },
        cards: crate::cards::CardLimits::per_message(10),
        sends_files_apart: true,
        repeats_are_safe: true,
        ..Capabilities::PLAIN
    },
    form: &[
        Field::new("widget.title", "title", Control::Text),
        Field::new("widget.color", "color", Control::Color { preset: "#0f766e" }),
        Field::new("widget.greeting", "greeting", Control::Textarea).hint("default_hint"),
        Field::new("shows_agent_pictures", "shows_agent_pictures", Control::Checkbox)
            .hint("shows_agent_pictures_hint"),
        Field::new("form", "form", Control::Rows { fields: QUESTION }).hint("form_hint"),
        Field::new("sites", "sites", Control::Lines).hint("sites_hint"),
        Field::new("widget.hours", "shows_hours", SWITCH),
        Field::new("widget.away", "away", Control::Textarea).hint("default_hint"),
        Field::new("shows_wait", "shows_wait", Control::Select { options: WAITS }),
        Field::new("widget.sound", "answer_sound", SWITCH),
        Field::new("widget.tab_title", "answer_title", SWITCH),
        Field::new("mail_minutes", "mail_minutes", Control::Number { min: 1, preset: None })
            .hint("mail_minutes_hint"),
        Field::new("identity_required", "identity_required", Control::Checkbox),
        Field::new("chats_per_minute", "chats_per_minute", Control::Number { min: 1, preset: None })
            .hint("default_hint"),
    ],
    transport: Transport::Widget,
    check,
    ..Connector::PLAIN
};

const MAIL_MINUTES_MAX: u16 = 1_440;
const PICTURE_ID_EXAMPLE: &str = "pic_0123456789";

/// An option of the widget that is on by default.
const SWITCH: Control =
    Control::Select { options: &[Choice::new("", "switch_on"), Choice::new("false", "switch_off")] };

const WAITS: &[Choice] = &[
    Choice::new("", "shows_wait_nothing"),
    Choice::new("place", "shows_wait_place"),
    Choice::new("time", "shows_wait_time"),
];

const QUESTION: &[Field] = &[
    Field::new("name", "field", Control::Text).required(),
    Field::new("label", "label", Control::Text),
    Field::new("options", "options", Control::Lines),
    Field::new("required", "required", Control::Checkbox),
];

/// The settings of a chat.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Settings {
    /// Hosts whose pages may show the widget.
    pub sites: Vec<String>,
    /// Defaults of the widget's options, such as `color` and `greeting`.
    pub widget: Fields,
    /// The id of the stored picture in the widget's header; optional.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub logo: String,
    /// Whether replies have their agent's picture or initials beside them.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub shows_agent_pictures: bool,
    /// What a visitor can choose from before typing.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub topics: Vec<Topic>,
    /// Whether the widget sends no first message until a topic is chosen.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub topic_required: bool,
    /// The pre-chat form.
    pub form: Vec<Question>,
    /// Whether anonymous visitors are rejected.
    pub identity_required: bool,
    /// The limit on new chats at each instance.
    pub chats_per_minute: Option<u32>,
    /// What a waiting visitor is shown.
    #[serde(skip_serializing_if = "WaitShown::is_nothing")]
    pub shows_wait: WaitShown,
    /// The minutes after which an unread reply is sent by e-mail. `None` means never.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mail_minutes: Option<u16>,
}

/// What a waiting visitor is shown.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum WaitShown {
    /// Neither the position nor the expected wait.
    #[default]
    #[serde(rename = "")]
    Nothing,
    /// The position in the queue.
    Place,
    /// The expected wait, or the position while the wait is unknown.
    Time,
}

impl WaitShown {
    fn is_nothing(&self) -> bool {
        *self == Self::Nothing
    }
}

/// A field of the form before a chat.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Question {
    /// The field's name. `name`, `email` and `phone` become suggestions for the contact.
    pub name: String,
    pub label: String,
    /// Its choices; without any it takes free text.
    pub options: Vec<String>,
    pub required: bool,
}

fn check(values: &Values) -> Result<Values> {
    let mut settings: Settings = form::read(values)?;
    limits::count("sites", settings.sites.len(), FIELDS_MAX)?;
    limits::count("form fields", settings.form.len(), FIELDS_MAX)?;
    limits::fields(&settings.widget)?;
    for question in &mut settings.form {
        question.name = limits::required("name of a form field", &question.name)?.to_lowercase();
    }
    let form_fields: Vec<&str> = settings.form.iter().map(|question| question.name.as_str()).collect();
    settings.topics = topics::checked(&settings.topics, &form_fields)?;
    // The picture need not exist, so that a configuration file from another installation still applies.
    if !settings.logo.is_empty() {
        settings.logo = form::identifier("logo", &settings.logo, PICTURE_ID_EXAMPLE)?;
    }
    if settings.chats_per_minute == Some(0) {
        return Err(Error::invalid(wording!("no_chats", "new chats per minute must be 1 or more")));
    }
    if settings.mail_minutes.is_some_and(|minutes| !(1..=MAIL_MINUTES_MAX).contains(&minutes)) {
        let max = MAIL_MINUTES_MAX;
        return Err(Error::invalid(wording!(
            "mail_minutes",
            "an unread reply is e-mailed after 1 to {max} minutes; leave it empty for no e-mail",
            max
        )));
    }
    settings.sites = settings.sites.iter().map(|typed| site(typed)).collect::<Result<_>>()?;
    Ok(form::write(&settings))
}
