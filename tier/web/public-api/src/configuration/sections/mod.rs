//! The sections of a configuration. Their keys and their items' fields are released.

mod article_categories;
mod article_pictures;
mod articles;
mod bots;
mod case_views;
mod connections;
mod fields;
mod flows;
mod help_centre;
mod hours;
mod models;
mod pictures;
mod planning;
mod prompts;
mod queue_audio;
mod queues;
mod recording;
mod roles;
mod routing;
mod rules;
mod settings;
mod sla_policies;
mod speech;
mod statuses;
mod templates;
mod touchpoints;

use super::section::Section;
use messages::organisation::rights::Right::{self, *};

/// In the order in which they are saved. Most items refer only to those of earlier sections.
pub(super) static SECTIONS: &[Section] = &[
    Section::of::<fields::Field>(ManageAccount, "The account's custom fields."),
    Section::of::<roles::Role>(ManageRoles, "The account's own roles."),
    Section::of::<settings::Settings>(ManageSettings, "The settings of desks, tags, cases and retention."),
    Section::of::<statuses::Status>(ManageSettings, "The agents' statuses, in their order."),
    Section::of::<routing::Routing>(
        ManageRouting,
        "The workspace's routing settings, such as channel weights.",
    ),
    Section::of::<hours::Hours>(ManageRouting, "The schedules of opening hours."),
    Section::of::<queues::Queue>(ManageRouting, "The queues, with their targets and waiting rules."),
    Section::of::<sla_policies::SlaPolicy>(ManageRouting, "The SLA policies, in their order."),
    Section::of::<templates::Template>(ManageTemplates, "The reply templates."),
    Section::of::<connections::Connection>(ManageAutomations, "The connections to other systems."),
    Section::of::<models::Models>(ManageKnowledge, "The model servers, their uses, and what is masked."),
    Section::of::<speech::Settings>(ManageRouting, "The speech servers."),
    Section::of::<prompts::Prompt>(ManageFlows, "The prompts, with their audio."),
    Section::of::<pictures::Picture>(
        ManageTouchpoints,
        "The logos of touchpoints, and the pictures in flows.",
    ),
    Section::of::<bots::Bot>(ManageFlows, "The bots, with their answers and examples."),
    Section::of::<touchpoints::Touchpoint>(
        ManageTouchpoints,
        "The touchpoints, with their connectors' settings.",
    ),
    Section::of::<::flows::Flow>(ManageFlows, "The published flows."),
    Section::of::<rules::Rule>(ManageAutomations, "The rules and macros, in their order."),
    Section::of::<queue_audio::QueueAudio>(ManageRouting, "What waiting callers hear."),
    Section::of::<recording::Recording>(ManageRouting, "Which calls are recorded and transcribed."),
    Section::of::<case_views::SharedView>(Share, "The shared views of cases."),
    Section::of::<planning::Contract>(ManagePlanning, "The contracts for schedules."),
    Section::of::<planning::DayMark>(ManagePlanning, "The marked days of forecasts."),
    Section::of::<planning::Staffing>(ManagePlanning, "The settings of the staffing need."),
    Section::of::<article_categories::ArticleCategory>(PublishArticles, "The categories of articles."),
    Section::of::<articles::Article>(PublishArticles, "The articles."),
    Section::of::<article_pictures::ArticlePicture>(PublishArticles, "The pictures in articles."),
    Section::of::<help_centre::Settings>(ManageKnowledge, "The settings of the help centre."),
];

/// Each of these rights opens at least one section.
pub(crate) const RIGHTS: &[Right] = &[
    ManageRouting,
    ManageTouchpoints,
    ManageFlows,
    ManageTemplates,
    ManageAutomations,
    ManageSettings,
    ManageRoles,
    ManageAccount,
    PublishArticles,
    ManageKnowledge,
    ManagePlanning,
];

#[cfg(test)]
mod tests {
    use super::*;
    use web_catalogue::Kind;

    const PAGE: &str = include_str!("../../../../../../docs/reference/configuration-files.md");

    #[test]
    fn every_kind_travels_or_is_listed_as_left_out() {
        let (sections, left_out) = PAGE.split_once("## What is left out").unwrap();
        for kind in Kind::ALL {
            let travels = SECTIONS.iter().any(|section| section.kinds.contains(kind));
            let is_listed = left_out.contains(&format!("<!-- {} -->", kind.word()));
            assert!(
                travels != is_listed,
                "give {kind:?} a section, or else a row with its reason in docs/reference/configuration-files.md"
            );
        }
        for Section { key, .. } in SECTIONS {
            let is_listed =
                sections.contains(&format!("| `{key}.json`")) || sections.contains(&format!("| `{key}/*"));
            assert!(is_listed, "list the section {key} in docs/reference/configuration-files.md");
        }
    }
}
