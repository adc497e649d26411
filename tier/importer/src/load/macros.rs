//! Macros become rules that agents run. One that needs something which the workspace lacks is left out whole.

use super::Mapping;
use super::item::{Item, Stored};
use crate::Result;
use crate::api_client::Refusable;
use crate::records::{CaseState, LeftOut, Macro, MacroEffect, Thing};
use crate::run::Run;
use crate::state::Fingerprint;
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The server's limits, which a dry run has to foresee.
const RULES_MAX: usize = 100;
const TEXT_MAX: usize = 4_000;
const NAME_MAX: usize = 80;

/// As a configuration file has it.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
enum Action<'a> {
    Fields { fields: BTreeMap<&'a String, String> },
    Tag { add: Vec<&'a String>, remove: &'a [String] },
    Priority { priority: u8 },
    Note { text: &'a str },
    Reply { text: &'a str },
    Assign { queue: &'a str, agent: &'a str },
    State { state: CaseState, reminder_s: u32 },
}

pub(crate) async fn load(run: &Run<'_>, macros: &[Macro], mapping: &Mapping, tags: &[String]) -> Result {
    let present: Vec<Value> = run.workspace.section("rules").await?;
    let mut count = present.len();
    let mut names = BTreeSet::new();
    for Macro { id, name: title, effect, remarks } in macros {
        let actions = match actions(effect, mapping, tags) {
            Ok(actions) => actions,
            Err(reason) => {
                run.leave_out(&LeftOut::new(Thing::Macro, id, title, reason))?;
                continue;
            }
        };
        let mut name = format!("{title:.NAME_MAX$}").trim_end().to_owned();
        if !names.insert(name.to_lowercase()) {
            name = format!("{title:.0$} ({id})", NAME_MAX.saturating_sub(id.len() + 3));
        }
        let name = run.remembered_key(Thing::Macro, id).unwrap_or(name);
        let own = present.iter().find(|rule| rule["name"] == name);
        let wanted = json!({
            "name": name,
            "trigger": { "kind": "manual" },
            "condition": "",
            "actions": actions,
            "is_enabled": true,
            "is_manual": true,
        });
        let item = Item {
            thing: Thing::Macro,
            id,
            name: title,
            target: format!("the macro '{name}'"),
            wanted: Fingerprint::of(&wanted),
            present: own.map(|own| Stored::new(&name, own)),
            obstacle: (count >= RULES_MAX).then(|| format!("a workspace has at most {RULES_MAX} rules")),
        };
        let write =
            async || Ok(run.workspace.apply("rules", [&wanted]).await?.map(|()| Stored::new(&name, &wanted)));
        if run.bring(item, write).await? {
            count += usize::from(own.is_none());
            remarks.iter().try_for_each(|remark| run.remark(Thing::Macro, id, title, remark))?;
        }
    }
    Ok(())
}

/// The text comes before a new owner or state, which end the conversation.
fn actions<'a>(
    effect: &'a MacroEffect,
    mapping: &'a Mapping,
    tags: &'a [String],
) -> Refusable<Vec<Action<'a>>> {
    let mut actions = Vec::new();
    let mut fields = BTreeMap::new();
    for (id, value) in &effect.values {
        let name = mapping.fields.name_of(id).ok_or("it sets a field that is not imported")?;
        fields.insert(name, value.replace('{', "{{"));
    }
    if !fields.is_empty() {
        actions.push(Action::Fields { fields });
    }
    let listed = |tag: &String| {
        let own = tags.iter().find(|own| own.to_lowercase() == tag.to_lowercase());
        own.ok_or_else(|| format!("its tag '{tag}' is not in the workspace's list"))
    };
    let add = effect.added_tags.iter().map(listed).collect::<Refusable<Vec<_>>>()?;
    if add.len() + effect.removed_tags.len() > 0 {
        actions.push(Action::Tag { add, remove: &effect.removed_tags });
    }
    actions.extend(effect.priority.map(|priority| Action::Priority { priority }));
    if let Some(text) = &effect.text {
        if text.chars().count() > TEXT_MAX {
            return Err(format!("its text has more than {TEXT_MAX} characters"));
        }
        actions.push(if effect.is_note { Action::Note { text } } else { Action::Reply { text } });
    }
    let queue = match &effect.group_id {
        Some(id) => mapping.queues.get(id).ok_or("its group is not imported")?.name.as_str(),
        None => "",
    };
    let agent = match &effect.agent_id {
        Some(id) => mapping.people.get(id).ok_or("its agent is not imported")?.email.as_str(),
        None => "",
    };
    if !queue.is_empty() || !agent.is_empty() {
        actions.push(Action::Assign { queue, agent });
    }
    actions.extend(effect.state.map(|state| Action::State { state, reminder_s: 0 }));
    if actions.is_empty() { Err("it does nothing".to_owned()) } else { Ok(actions) }
}
