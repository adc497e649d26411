//! The kinds of configured things.

use serde::{Deserialize, Serialize};

/// A kind of thing that an administrator sets up. Contacts, cases and the texts of articles are not among them.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    ts_rs::TS,
    strum::VariantArray,
    strum::IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
#[ts(rename = "ConfiguredKind")]
pub enum Kind {
    Touchpoint,
    Flow,
    Queue,
    Disposition,
    Hours,
    Bot,
    Rule,
    Connection,
    Template,
    Picture,
    Settings,
    Tag,
    Status,
    SlaPolicy,
    CaseView,
    Field,
    FieldChoice,
    Company,
    Prompt,
    QueueAudio,
    Recording,
    Speech,
    HelpCentre,
    Models,
    Article,
    ArticleCategory,
    Person,
    Agent,
    Team,
    Role,
    GroupMapping,
    ApiKey,
    Scorecard,
    SavedReport,
    ReportSchedule,
    ReportKey,
    WallboardLink,
    Contract,
    MarkedDay,
    Staffing,
}

impl Kind {
    pub const ALL: &[Self] = <Self as strum::VariantArray>::VARIANTS;

    /// Its name in JSON.
    pub fn word(self) -> &'static str {
        self.into()
    }

    /// Its name in an English sentence.
    pub fn noun(self) -> String {
        match self {
            Self::Hours => "schedule of opening hours".to_owned(),
            Self::Flow => "published flow".to_owned(),
            Self::SlaPolicy => "SLA policy".to_owned(),
            Self::ApiKey => "API key".to_owned(),
            Self::ArticleCategory => "category".to_owned(),
            Self::FieldChoice => "choice".to_owned(),
            Self::Recording | Self::Speech | Self::Staffing => format!("{} setting", self.word()),
            Self::Models => "model setting".to_owned(),
            _ => self.word().replace('_', " "),
        }
    }

    /// Whether the things of other workspaces can use one.
    pub(crate) fn is_used_across_workspaces(self) -> bool {
        use Kind::*;
        matches!(self, Touchpoint | Field | FieldChoice | Company | Person | Role)
    }
}
