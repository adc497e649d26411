//! Finds what a request changes, for the audit log, by reading the things that it names before and after it.

use crate::Kind;
use crate::mentions::Mentions;
use crate::thing::Thing;
use crate::things::{automations, cases, knowledge, organisation, routing};
use crate::workspace::Workspace;
use messages::accounts::audit::changes::{Changes, Target};
use serde_json::Value;
use std::collections::BTreeMap;
use web_base::{Caller, Result};

/// The fields of requests that carry secrets, or maps of them.
const SECRET_FIELDS: [&str; 4] = ["credentials", "keys", "key", "password"];

impl Kind {
    /// The starts of the names of the actions that change a thing of this kind.
    fn changed_by(self) -> &'static [&'static str] {
        match self {
            Self::Touchpoint => &[
                "entrances/save",
                "Admin/CreateTouchpoint",
                "Admin/UpdateTouchpoint",
                "Admin/DeleteTouchpoint",
            ],
            Self::Flow => &["flows/"],
            Self::Queue => &[
                "queues/",
                "Admin/CreateQueue",
                "Admin/ChangeQueue",
                "Admin/DeleteQueue",
                "Supervisor/PauseQueue",
            ],
            Self::Hours => &["Admin/SetSchedule"],
            Self::Bot => &["bots/"],
            Self::Rule => &["rules/"],
            Self::Connection => &["connections/"],
            Self::Template => &["templates/"],
            Self::Picture => &["pictures/upload"],
            Self::Settings => &["settings/save"],
            Self::Status => &["statuses/save"],
            Self::SlaPolicy => &["sla-policies/"],
            Self::CaseView => &["cases/save-view", "cases/delete-view"],
            Self::Field => &["fields/"],
            Self::Company => &["companies/"],
            Self::Prompt => &["prompts/"],
            Self::QueueAudio => &["queue-audio/"],
            Self::Recording => &["recordings/save-settings"],
            Self::Speech => &["speech/save"],
            Self::HelpCentre => &["knowledge/help-centre/save"],
            Self::Models => &["knowledge/settings/save"],
            Self::Article => &["knowledge/articles/"],
            Self::ArticleCategory => &["knowledge/categories/"],
            Self::Person => &[
                "people/save",
                "people/delete",
                "people/set-role",
                "people/add-role",
                "people/remove-role",
                "people/set-team",
                "people/disable",
                "people/enable",
                "users/save",
            ],
            Self::Agent => &[
                "people/save",
                "people/delete",
                "people/join",
                "people/leave",
                "people/set-skills",
                "people/set-capacity",
                "agents/",
                "Admin/CreateAgent",
                "Admin/UpdateAgent",
                "Admin/DeleteAgent",
                "Supervisor/SetSkills",
            ],
            Self::Team => &["teams/"],
            Self::Role => &["roles/"],
            Self::GroupMapping => &["provisioning/save-mapping", "provisioning/delete-mapping"],
            Self::ApiKey => &["api-keys/"],
            Self::Scorecard => &["quality/scorecards/"],
            Self::SavedReport => &["reports/save", "reports/delete"],
            Self::ReportSchedule => &["reports/schedule", "reports/unschedule", "reports/send-now"],
            Self::ReportKey => &["report-keys/"],
            Self::WallboardLink => &["wallboard-links/"],
            Self::Contract => &["planning/contracts/"],
            Self::MarkedDay => &["planning/marked-days/"],
            Self::Staffing => &["planning/staffing/save-settings"],
            // These are among the settings of a queue, a workspace and a field.
            Self::Disposition | Self::Tag | Self::FieldChoice => &[],
        }
    }

    /// Its things with their settings. Where those are costly to read, only the things that are mentioned.
    async fn read_settings(self, workspace: Workspace<'_>, mentions: &Mentions) -> Result<Vec<Thing>> {
        match self {
            Self::Touchpoint => routing::touchpoint_settings(workspace).await,
            Self::Queue => routing::queue_settings(workspace).await,
            Self::Hours => routing::hours_settings(workspace).await,
            Self::Flow => automations::flow_settings(workspace, mentions).await,
            Self::Bot => automations::bot_settings(workspace, mentions).await,
            Self::Company => cases::company_settings(workspace, mentions).await,
            Self::Article => knowledge::article_settings(workspace, mentions).await,
            Self::Person => organisation::person_settings(workspace, mentions).await,
            Self::Agent => organisation::agent_settings(workspace, mentions).await,
            _ => self.read(workspace).await,
        }
    }
}

/// The things that a request may change, as they are before it.
pub struct Snapshot {
    mentions: Mentions,
    /// A kind that could not be read is missing.
    before: BTreeMap<Kind, Vec<Thing>>,
    /// The request's fields that give a secret.
    secrets: Vec<String>,
    is_incomplete: bool,
}

impl Snapshot {
    /// It cannot fail, so that an outage of the cluster holds up no change in the store.
    pub async fn take(caller: &Caller, action: &str, request: &Value, id: &str) -> Self {
        let is_changed = |kind: &&Kind| kind.changed_by().iter().any(|start| action.starts_with(start));
        let mut snapshot = Self {
            mentions: Mentions::default(),
            before: BTreeMap::new(),
            secrets: Vec::new(),
            is_incomplete: false,
        };
        let kinds: Vec<Kind> = Kind::ALL.iter().filter(is_changed).copied().collect();
        if !kinds.is_empty() {
            snapshot.mentions.add(request);
            snapshot.mentions.add(&id.into());
            snapshot.secrets = given_secrets(request);
        }
        for kind in kinds {
            if let Some(things) = snapshot.read(caller, kind).await {
                snapshot.before.insert(kind, things);
            }
        }
        snapshot
    }

    /// Whether the request can change nothing that the catalogue knows.
    pub fn is_empty(&self) -> bool {
        self.before.is_empty()
    }

    /// The name of the one thing whose id the request has. It cannot be looked up once the thing is deleted.
    pub fn name(&self) -> Option<&str> {
        let mut named = self
            .before
            .values()
            .flatten()
            .filter(|thing| !thing.name.is_empty() && self.mentions.has_id(thing));
        named.next().filter(|_| named.next().is_none()).map(|thing| thing.name.as_str())
    }

    /// What has changed since, with what the handler has noted itself. `result_id` names a thing that was created.
    pub async fn changes(mut self, caller: &Caller, result_id: &Value) -> Changes {
        let mut changes = caller.take_changes();
        self.mentions.add(result_id);
        for (kind, before) in std::mem::take(&mut self.before) {
            let Some(after) = self.read(caller, kind).await else { continue };
            let mut pairs: BTreeMap<&str, [Option<&Thing>; 2]> = BTreeMap::new();
            for (side, things) in [&before, &after].into_iter().enumerate() {
                for thing in things.iter().filter(|thing| thing.has_settings()) {
                    pairs.entry(&thing.id).or_default()[side] = Some(thing);
                }
            }
            for pair in pairs.into_values() {
                let Some(thing) = pair.iter().flatten().rfind(|thing| self.mentions.cover(thing)) else {
                    continue;
                };
                let target = Target { kind: kind.word(), id: &thing.id, name: &thing.name };
                let [old, new] =
                    pair.map(|side| side.map(|thing| thing.settings.clone()).unwrap_or_default());
                changes.compare(target, old, new);
                if self.mentions.has_id(thing) && kind != Kind::Agent {
                    self.secrets.drain(..).for_each(|field| changes.add_secret(target, &field));
                }
            }
        }
        changes.is_incomplete |= self.is_incomplete;
        changes
    }

    async fn read(&mut self, caller: &Caller, kind: Kind) -> Option<Vec<Thing>> {
        let things =
            Box::pin(kind.read_settings(Workspace::of(caller, &caller.domain), &self.mentions)).await;
        if let Err(problem) = &things {
            tracing::warn!(kind = kind.word(), %problem, "an entry of the audit log lacks old and new values");
            self.is_incomplete = true;
        }
        things.ok()
    }
}

fn given_secrets(request: &Value) -> Vec<String> {
    let is_given = |value: &Value| value.as_str().is_some_and(|secret| !secret.is_empty());
    let mut fields = Vec::new();
    for field in SECRET_FIELDS {
        fields.extend(is_given(&request[field]).then(|| field.to_owned()));
        let parts = request[field].as_object().into_iter().flatten().filter(|(_, value)| is_given(value));
        fields.extend(parts.map(|(name, _)| format!("{field}.{name}")));
    }
    fields
}
