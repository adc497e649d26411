//! The sections of a configuration. Their keys and their items' fields are released.

mod article_categories;
mod articles;
mod bots;
mod connections;
mod fields;
mod flows;
mod help_centre;
mod hours;
mod models;
mod queues;
mod roles;
mod routing;
mod rules;
mod settings;
mod sla_policies;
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
    Section::of::<bots::Bot>(ManageFlows, "The bots, with their answers and examples."),
    Section::of::<touchpoints::Touchpoint>(
        ManageTouchpoints,
        "The touchpoints, with their connectors' settings.",
    ),
    Section::of::<::flows::Flow>(ManageFlows, "The published flows."),
    Section::of::<rules::Rule>(ManageAutomations, "The rules and macros, in their order."),
    Section::of::<article_categories::ArticleCategory>(PublishArticles, "The categories of articles."),
    Section::of::<articles::Article>(PublishArticles, "The articles, without their pictures."),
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
];
