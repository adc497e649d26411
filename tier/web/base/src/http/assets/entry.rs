//! The pages that run scripts, and the files that each starts with.

use strum::{Display, EnumString};
use texts::Language;

/// A kind of page. Its name is part of the addresses of its stylesheet and its bundles.
#[derive(Clone, Copy, Display, EnumString)]
#[strum(serialize_all = "kebab-case")]
pub enum Entry {
    Staff,
    SignIn,
    Wallboard,
    Widget,
    WidgetPreview,
    ExampleSplitScreen,
    ExampleSite,
    ExampleMailbox,
    ExamplePhone,
    ExampleCall,
    ExampleSheet,
}

impl Entry {
    pub fn module(self) -> &'static str {
        match self {
            Self::Staff => "shell/main.js",
            Self::SignIn => "shell/sign-in.js",
            Self::Wallboard => "live/television.js",
            Self::Widget => "widget/main.js",
            Self::WidgetPreview => "widget/preview.js",
            Self::ExampleSplitScreen => "example/split.js",
            Self::ExampleSite => "example/site.js",
            Self::ExampleMailbox => "example/mailbox.js",
            Self::ExamplePhone => "example/phone.js",
            Self::ExampleCall => "example/call.js",
            Self::ExampleSheet => "example/sheet.js",
        }
    }

    /// The files of `styles/` that its stylesheet joins, without `.css`.
    pub(super) fn styles(self) -> &'static [&'static str] {
        match self {
            Self::Staff => {
                &["base", "thread", "shell", "shell/top-bar", "channels", "shell/skeleton", "desk", "mail"]
            }
            Self::SignIn => &["base", "shell", "tables"],
            Self::Wallboard => &["base", "live"],
            Self::Widget | Self::WidgetPreview => &["base", "thread", "widget"],
            Self::ExampleSplitScreen
            | Self::ExampleSite
            | Self::ExampleMailbox
            | Self::ExamplePhone
            | Self::ExampleCall => &["base", "thread", "example"],
            Self::ExampleSheet => &["base", "example"],
        }
    }

    pub(crate) fn is_widget(self) -> bool {
        matches!(self, Self::Widget | Self::WidgetPreview)
    }

    pub fn languages(self) -> &'static [&'static str] {
        if self.is_widget() { Language::WIDGET_CODES } else { Language::STAFF_CODES }
    }

    /// The files of `texts/LANGUAGE/` that `lib/text.js` loads at the start, without `.js`.
    pub(super) fn texts(self) -> &'static [&'static str] {
        if self.is_widget() { &["widget"] } else { &["common", "desk", "refusals", "nouns"] }
    }

    /// It lies in `styles/`, so that the addresses within the joined files stay right.
    pub(crate) fn stylesheet_name(self) -> String {
        format!("styles/{self}.joined.css")
    }

    pub(super) fn of_stylesheet(name: &str) -> Option<Self> {
        name.strip_prefix("styles/")?.strip_suffix(".joined.css")?.parse().ok()
    }

    pub(crate) fn bundle_name(self, language: &str, module: &str) -> String {
        format!("bundles/{self}/{language}/{module}")
    }

    /// The page, the language and the module in a bundle's name.
    pub(super) fn of_bundle(name: &str) -> Option<(Self, &str, &str)> {
        let (entry, rest) = name.strip_prefix("bundles/")?.split_once('/')?;
        let (language, module) = rest.split_once('/')?;
        let entry: Self = entry.parse().ok()?;
        entry.languages().contains(&language).then_some((entry, language, module))
    }
}
