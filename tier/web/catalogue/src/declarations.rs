//! What the catalogue knows of each kind.

use crate::Kind;
use crate::thing::Thing;
use crate::things::{
    automations, calls, cases, desks, fields, knowledge, organisation, planning, reporting, routing,
};
use crate::workspace::Workspace;
use futures::future::BoxFuture;
use messages::organisation::rights::Right::{self, *};
use web_base::{Caller, Result};

pub struct Declaration {
    /// A caller needs one of these to see a thing's name, or to ask what uses it.
    pub rights: &'static [Right],
    /// The kinds that its references lead to.
    pub uses: &'static [Kind],
    read: for<'a> fn(Workspace<'a>) -> BoxFuture<'a, Result<Vec<Thing>>>,
}

macro_rules! declare {
    ($($kind:ident: $read:path, rights $rights:tt, uses [$($used:ident),*];)+) => {
        impl Kind {
            pub fn declaration(self) -> Declaration {
                match self {$(
                    Self::$kind => Declaration {
                        rights: &$rights,
                        uses: &[$(Self::$used),*],
                        read: |workspace| Box::pin($read(workspace)),
                    },
                )+}
            }
        }
    };
}

declare! {
    Touchpoint: routing::touchpoints, rights [ManageTouchpoints], uses [Queue, Agent, Flow, Picture];
    Flow: automations::flows, rights [ManageFlows], uses [Queue, Agent, Bot, Connection, Flow, Tag, Touchpoint, Prompt];
    Queue: routing::queues, rights [ManageRouting], uses [Queue, Hours, Agent, Touchpoint];
    Disposition: routing::dispositions, rights [ManageRouting], uses [];
    Hours: routing::hours, rights [ManageRouting], uses [];
    Bot: automations::bots, rights [ManageFlows], uses [Queue];
    Rule: automations::rules, rights [ManageAutomations],
        uses [Queue, Agent, Touchpoint, Connection, Tag, Disposition, Field, FieldChoice];
    Connection: automations::connections, rights [ManageAutomations], uses [];
    Template: desks::templates, rights [ManageTemplates], uses [];
    Picture: desks::pictures, rights [ManageFlows, ManageTouchpoints], uses [];
    Settings: desks::settings, rights [ManageSettings], uses [];
    Tag: desks::tags, rights [ManageSettings], uses [];
    Status: desks::statuses, rights [ManageSettings], uses [];
    SlaPolicy: cases::policies, rights [ManageRouting], uses [Queue, Hours, Company, Field, FieldChoice];
    CaseView: cases::views, rights [UseDesk, ViewConversations], uses [Queue, Agent, Team, Company, Tag, Field, FieldChoice];
    Field: fields::fields, rights [ManageAccount], uses [];
    FieldChoice: fields::choices, rights [ManageAccount], uses [];
    Company: cases::companies, rights [ManageCustomerData], uses [];
    Prompt: calls::prompts, rights [ManageFlows, ManageRouting], uses [];
    QueueAudio: calls::queue_audio, rights [ManageRouting], uses [Queue, Prompt];
    Recording: calls::recording, rights [ManageRouting], uses [Queue, Prompt];
    Speech: calls::speech, rights [ManageRouting], uses [];
    HelpCentre: knowledge::help_centre, rights [ManageKnowledge], uses [Touchpoint];
    Models: knowledge::models, rights [ManageKnowledge], uses [Queue];
    Article: knowledge::articles, rights [WriteArticles, PublishArticles], uses [ArticleCategory];
    ArticleCategory: knowledge::categories, rights [PublishArticles], uses [];
    Person: organisation::people, rights [ManagePeople, ManageTeams], uses [Role, Queue, Team];
    Agent: organisation::agents, rights [ManagePeople, ManageTeams], uses [Queue, Contract];
    Team: organisation::teams, rights [ManageTeams], uses [Person];
    Role: organisation::roles, rights [ManageRoles], uses [];
    GroupMapping: organisation::mappings, rights [ManageSignIn], uses [Role, Queue, Team];
    ApiKey: organisation::api_keys, rights [ManageKeys], uses [Role, Queue, Team];
    Scorecard: reporting::scorecards, rights [ManageQuality], uses [];
    SavedReport: reporting::saved_reports, rights [ViewOwnReports, ViewReports],
        uses [Queue, Agent, Team, Touchpoint, Tag, Flow, Bot, Company, SlaPolicy, FieldChoice];
    ReportSchedule: reporting::schedules, rights [ViewOwnReports, ViewReports],
        uses [SavedReport, Person, Queue, Agent, Team, Touchpoint, Tag, Flow, Bot, Company, SlaPolicy, FieldChoice];
    ReportKey: reporting::keys, rights [ManageKeys], uses [Queue];
    WallboardLink: reporting::wallboard_links, rights [Share, ManageKeys], uses [Person, Queue, Team];
    Contract: planning::contracts, rights [ManagePlanning], uses [];
    MarkedDay: planning::marked_days, rights [ManagePlanning], uses [Queue];
    Staffing: planning::staffing, rights [ManagePlanning], uses [Queue];
}

impl Kind {
    /// A workspace's things of this kind, with those of its account.
    pub async fn read(self, workspace: Workspace<'_>) -> Result<Vec<Thing>> {
        let Declaration { read, uses, .. } = self.declaration();
        let things = read(workspace).await?;
        for reference in things.iter().flat_map(|thing| &thing.references) {
            debug_assert!(uses.contains(&reference.kind), "add {:?} to what {self:?} uses", reference.kind);
        }
        Ok(things)
    }
}

impl Thing {
    pub(crate) fn is_private_to_another(&self, caller: &Caller) -> bool {
        !self.owner.is_empty() && self.owner != caller.user.id
    }

    pub(crate) fn is_visible_to(&self, caller: &Caller) -> bool {
        !self.is_private_to_another(caller)
            && self.kind.declaration().rights.iter().any(|right| caller.has(*right))
    }
}
