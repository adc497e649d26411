//! The columns and cells of lists.

use crate::{Dimension, Language};
use schemars::JsonSchema;
use serde::Serialize;
use texts::Text;
use ts_rs::TS;

words! {
    /// The kind of a column's cells, as the variants of [`Cell`].
    #[derive(TS, strum::VariantArray)]
    #[ts(rename = "ReportColumnKind")]
    pub enum Kind {
        Text = "text",
        Word = "word",
        Count = "count",
        Ms = "ms",
        Time = "time",
        Flag = "flag",
        Link = "link",
    }
}

/// A value in a list. Its JSON has no tag, because the column gives its kind.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, TS)]
#[serde(untagged)]
#[ts(rename = "ReportCell")]
pub enum Cell {
    /// Not known.
    Empty,
    /// Always treated as text, even if it looks like a number or a formula.
    Text(String),
    /// A fixed word, which its column's dimension names.
    Word(String),
    /// A whole number.
    Count(i64),
    /// Milliseconds.
    Ms(i64),
    /// Unix milliseconds.
    Time(i64),
    /// Yes or no.
    Flag(bool),
    /// A path of the staff's pages, from the first slash.
    Link(String),
}

impl Cell {
    pub(super) fn text(text: &str) -> Self {
        if text.is_empty() { Self::Empty } else { Self::Text(text.to_owned()) }
    }

    pub(super) fn word(word: &str) -> Self {
        if word.is_empty() { Self::Empty } else { Self::Word(word.to_owned()) }
    }

    /// Part 0 means that the conversation has no leg.
    pub(super) fn leg_id(conversation: &str, part: i64) -> Self {
        if part == 0 { Self::Empty } else { Self::Text(format!("{conversation}:{part}")) }
    }

    pub(super) fn count(count: Option<i64>) -> Self {
        count.map_or(Self::Empty, Self::Count)
    }

    pub(super) fn ms(ms: Option<i64>) -> Self {
        ms.map_or(Self::Empty, Self::Ms)
    }

    pub(super) fn time(at: Option<i64>) -> Self {
        at.map_or(Self::Empty, Self::Time)
    }

    pub(super) fn flag(flag: Option<bool>) -> Self {
        flag.map_or(Self::Empty, Self::Flag)
    }
}

/// A column of a list, with its title and meaning.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, TS, JsonSchema)]
#[ts(rename = "ReportColumn")]
#[schemars(inline)]
pub struct ColumnEntry {
    /// Its name for programs.
    pub id: &'static str,
    /// The title that screens and files show.
    pub title: &'static str,
    /// Its meaning.
    pub about: &'static str,
    /// The kind of its cells.
    pub kind: Kind,
    /// For a column of the kind `word`, the dimension that names its values.
    pub dimension: Option<Dimension>,
    /// Whether it holds a customer's data.
    pub is_personal: bool,
    /// Whether it is one of the few that a screen shows at first.
    pub is_brief: bool,
}

/// A column of a list of `Subject`.
pub(super) struct Column<Subject> {
    pub(super) id: &'static str,
    pub(super) kind: Kind,
    pub(super) is_personal: bool,
    pub(super) is_brief: bool,
    pub(super) title: Text,
    pub(super) about: Text,
    pub(super) cell: fn(&Subject) -> Cell,
}

/// Each entry has the ID, the kind (with `personal` and `brief` where they apply) and the expression for a row's cell.
/// The catalogues of texts have the title and the meaning, as `PREFIX.ID.title` and `PREFIX.ID.about`.
macro_rules! columns {
    ($prefix:literal, $row:ident: $subject:ty; $($id:literal, $kind:ident $($mark:ident)*, $cell:expr;)*) => {
        &[$(Column {
            id: $id,
            kind: Kind::$kind,
            is_personal: false,
            is_brief: false,
            title: texts::text!($prefix, ".", $id, ".title"),
            about: texts::text!($prefix, ".", $id, ".about"),
            cell: |$row: &$subject| $cell,
        }$(.$mark())*),*]
    };
}
pub(super) use columns;

impl<Subject> Column<Subject> {
    pub(super) const fn personal(self) -> Self {
        Self { is_personal: true, ..self }
    }

    pub(super) const fn brief(self) -> Self {
        Self { is_brief: true, ..self }
    }

    pub(super) fn entry(&self, language: Language) -> ColumnEntry {
        let Self { id, kind, is_personal, is_brief, title, about, .. } = *self;
        let (title, about) = (title.in_language(language), about.in_language(language));
        let dimension = Dimension::from_word(id).filter(|_| kind == Kind::Word);
        ColumnEntry { id, title, about, kind, dimension, is_personal, is_brief }
    }
}
