//! The references in each stored type that configuration files have too.
//!
//! The patterns here have no `..`, so a new field does not compile until it is considered.

use crate::Kind;
use crate::reference::Effect::{Broken, Refused};
use crate::reference::{Effect, References};
use flows::action::{Action, Reassign, SetFields, Tag};
use flows::rule::{QUEUE_NAMES, Rule, TOUCHPOINT_NAMES, Trigger};
use messages::cases::lists::CaseFilter;
use messages::cases::policy::Conditions;
use messages::customers::custom_fields::Entity;
use messages::touchpoints::touchpoint_configs::{self, Route};
use messages::voice::prompts::queue_audio;
use proto::v1::{self, rule::Then, touchpoint_settings::Mode};
use serde_json::Value;

/// The start of the names of a case view's columns that show a custom field.
const FIELD_COLUMN: &str = "field.";

/// A queue's waiting rules and opening hours.
pub fn of_queue<'a>(policy: Option<&'a mut v1::Policy>, hours: Option<&'a mut v1::Hours>) -> References<'a> {
    let mut found = References::default();
    found.ids(Kind::Hours, Refused, hours.map(|hours| &mut hours.schedule));
    for rule in policy.into_iter().flat_map(|policy| &mut policy.rules) {
        found.ids(Kind::Queue, Refused, rule.when.iter_mut().map(|condition| &mut condition.of));
        match &mut rule.then {
            Some(Then::AddQueue(queue) | Then::MoveTo(queue)) => found.ids(Kind::Queue, Refused, [queue]),
            Some(Then::SendTo(touchpoint)) => found.ids(Kind::Touchpoint, Broken, [touchpoint]),
            Some(Then::Ask(criteria)) => add_criteria(&mut found, criteria, Refused),
            _ => {}
        }
    }
    found
}

/// Skills are left out, because nothing deletes one: it exists while an agent has it.
fn add_criteria<'a>(found: &mut References<'a>, criteria: &'a mut v1::Criteria, on_queues: Effect) {
    for v1::Step { agents, widen, required: _, preferred: _, lasts_ms: _, last_agent: _ } in
        &mut criteria.steps
    {
        found.ids(Kind::Agent, Broken, agents);
        found.ids(Kind::Queue, on_queues, widen);
    }
}

/// A touchpoint's routing in the cluster, and its settings in the store.
pub fn of_touchpoint<'a>(
    routing: &'a mut v1::TouchpointSettings,
    criteria: Option<&'a mut v1::Criteria>,
    settings: Option<&'a mut touchpoint_configs::Settings>,
) -> References<'a> {
    let mut found = References::default();
    if let Some(criteria) = criteria {
        add_criteria(&mut found, criteria, Broken);
    }
    match &mut routing.mode {
        Some(Mode::Simplified(mode)) => found.ids(Kind::Queue, Refused, &mut mode.queues),
        Some(Mode::ToQueue(mode)) => found.ids(Kind::Queue, Refused, &mut mode.queues),
        Some(Mode::Dedicated(mode)) => {
            found.ids(Kind::Agent, Refused, [&mut mode.agent]);
            found.ids(Kind::Queue, Refused, &mut mode.fallback_queue);
        }
        None => {}
    }
    if let Some(touchpoint_configs::Settings {
        flow,
        routes,
        own,
        country: _,
        file_mib: _,
        file_types: _,
        rating: _,
    }) = settings
    {
        found.ids(Kind::Flow, Refused, [flow]);
        for Route { queue, field: _, value: _, priority: _, skill: _ } in routes {
            found.ids(Kind::Queue, Broken, [queue]);
        }
        for (name, value) in own {
            match (name.as_str(), value) {
                ("logo", Value::String(logo)) => found.ids(Kind::Picture, Refused, [logo]),
                ("numbers", Value::Array(numbers)) => {
                    for number in numbers {
                        if let Some(Value::String(queue)) = number.get_mut("queue") {
                            found.ids(Kind::Queue, Broken, [queue]);
                        }
                    }
                }
                _ => {}
            }
        }
    }
    found
}

/// The pictures of a flow. It names all other things by name, and a published one is bound to their ids.
pub fn of_flow(flow: &mut flows::Flow) -> References<'_> {
    let mut found = References::default();
    for step in &mut flow.steps {
        if let flows::format::StepKind::Message(message) = &mut step.kind {
            found.ids(Kind::Picture, Refused, message.cards.iter_mut().map(|card| &mut card.picture));
        }
    }
    found
}

pub fn of_bot<'a>(settings: &bots::Settings) -> References<'a> {
    let mut found = References::default();
    found.names(Kind::Queue, Broken, &settings.queues);
    found
}

pub fn of_rule<'a>(trigger: &'a mut Trigger, condition: &str, actions: &'a mut [Action]) -> References<'a> {
    let mut found = References::default();
    match trigger {
        Trigger::Queue { queues, .. } => found.ids(Kind::Queue, Broken, queues),
        Trigger::FieldChanged { field } => found.field(Entity::Case, field, ""),
        _ => {}
    }
    let compared = [
        (Kind::Queue, QUEUE_NAMES),
        (Kind::Touchpoint, TOUCHPOINT_NAMES),
        (Kind::Tag, &["conversation.tags"]),
        (Kind::Disposition, &["disposition"]),
    ];
    for (kind, names) in compared {
        found.names(kind, Broken, &Rule::values_compared_with(condition, names));
    }
    for (entity, map) in [(Entity::Case, "case.fields"), (Entity::Company, "company.fields")] {
        for name in Rule::keys_read_from(condition, map) {
            found.field(entity, &name, "");
        }
    }
    actions.iter_mut().for_each(|action| add_action(&mut found, action));
    found
}

fn add_action<'a>(found: &mut References<'a>, action: &'a mut Action) {
    // A placeholder is filled in when the rule runs.
    let is_fixed = |text: &str| !text.contains('{');
    match action {
        Action::Assign(Reassign { queue, agent }) => {
            found.ids(Kind::Queue, Broken, Some(queue).filter(|queue| is_fixed(queue)));
            found.ids(Kind::Agent, Broken, Some(agent).filter(|agent| is_fixed(agent)));
        }
        Action::Tag(Tag { add, remove: _ }) => {
            found.names(Kind::Tag, Broken, add.iter().filter(|tag| is_fixed(tag)))
        }
        Action::Fields(SetFields { fields }) => {
            for (name, value) in fields {
                found.field(Entity::Case, name, if is_fixed(value) { value } else { "" });
            }
        }
        Action::Ticket(_) | Action::Case(_) | Action::Slack(_) | Action::Mail(_) | Action::Call(_) => {
            found.ids(Kind::Connection, Refused, action.connection_mut());
        }
        Action::Priority(_) | Action::Note(_) | Action::Reply(_) | Action::State(_) => {}
    }
}

pub fn of_sla_policy<'a>(conditions: &'a mut Conditions, schedule: &'a mut String) -> References<'a> {
    let Conditions { queues, companies, case_fields, company_fields, channels: _, priority_min: _ } =
        conditions;
    let mut found = References::default();
    found.ids(Kind::Queue, Broken, queues);
    found.ids(Kind::Hours, Broken, [schedule]);
    found.ids(Kind::Company, Broken, companies);
    found.fields(Entity::Case, case_fields);
    found.fields(Entity::Company, company_fields);
    found
}

pub fn of_case_view<'a>(filter: &'a mut CaseFilter, columns: &[String]) -> References<'a> {
    let CaseFilter {
        queues,
        owners,
        teams,
        company,
        tag,
        fields,
        states: _,
        is_mine: _,
        is_waiting: _,
        is_in_inbox: _,
        is_followed: _,
        removal: _,
        channels: _,
        touchpoints,
        created_within_days: _,
        older_than_days: _,
        created_from: _,
        created_until: _,
        last_message_by: _,
        silent_for_hours: _,
        priority_min: _,
        due_within_minutes: _,
        contact: _,
        search: _,
    } = filter;
    let mut found = References::default();
    found.ids(Kind::Queue, Broken, queues);
    found.ids(Kind::Agent, Broken, owners);
    found.ids(Kind::Touchpoint, Broken, touchpoints);
    found.ids(Kind::Team, Broken, teams);
    found.ids(Kind::Company, Broken, [company]);
    found.names(Kind::Tag, Broken, [&*tag]);
    found.fields(Entity::Case, fields);
    for name in columns.iter().filter_map(|column| column.strip_prefix(FIELD_COLUMN)) {
        found.field(Entity::Case, name, "");
    }
    found
}

/// A queue's audio, or with an empty `queue` the workspace's default.
pub fn of_queue_audio<'a>(queue: &'a mut String, settings: &queue_audio::Settings) -> References<'a> {
    let queue_audio::Settings {
        music,
        message,
        interval_s: _,
        says_position: _,
        says_wait: _,
        callback_key: _,
        callback_after_s: _,
        languages: _,
    } = settings;
    let mut found = References::default();
    found.ids(Kind::Queue, Effect::Deleted, [queue]);
    found.names(Kind::Prompt, Refused, [music, message]);
    found
}

/// The announcement is needed only while some calls are recorded.
pub fn of_recording<'a>(queues: &'a mut [String], announcement: &str, records_any: bool) -> References<'a> {
    let mut found = References::default();
    found.ids(Kind::Queue, Broken, queues);
    found.add(Kind::Prompt, if records_any { Refused } else { Broken }, "", announcement);
    found
}

/// A single id.
pub fn of_id(kind: Kind, effect: Effect, id: &mut String) -> References<'_> {
    of_ids(kind, effect, [id])
}

pub fn of_ids<'a>(
    kind: Kind,
    effect: Effect,
    ids: impl IntoIterator<Item = &'a mut String>,
) -> References<'a> {
    let mut found = References::default();
    found.ids(kind, effect, ids);
    found
}
