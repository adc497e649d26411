//! The rights that roles are made of. Their words are released: stored roles and programs name them.

/// The narrowest scope for which a right can be held. In a narrower one it has no effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "RightLevel")]
pub enum Level {
    /// It is the same for any scope within a domain.
    General,
    /// It can be limited to queues or teams.
    Limited,
    /// It needs a whole domain.
    Domain,
    /// It needs the whole account.
    Account,
}

macro_rules! rights {
    ($($level:ident { $($(#[$about:meta])* $right:ident = $word:literal,)+ })+) => {
        words! {
            /// Something that a role allows.
            #[derive(Hash, ts_rs::TS)]
            pub enum Right { $($($(#[$about])* $right = $word),+),+ }
        }

        impl Right {
            /// Every right, in the order in which screens list them.
            pub const ALL: &[Self] = &[$($(Self::$right),+),+];

            /// The narrowest scope for which it can be held.
            #[must_use]
            pub const fn level(self) -> Level {
                match self {
                    $($(Self::$right)|+ => Level::$level),+
                }
            }
        }
    };
}

rights! {
    General {
        /// Take and answer conversations, and work on the cases of one's own queues.
        UseDesk = "desk.use",
        /// Find contacts and companies by name or address.
        SearchContacts = "contacts.search",
        /// Create contacts, and change those that one is serving.
        EditContacts = "contacts.edit",
        /// List all contacts. Held for a whole domain, it also opens their fields.
        ViewContacts = "contacts.view",
        /// Change companies and lift blocks. Held for a whole domain, it also allows changing any contact.
        ManageContacts = "contacts.manage",
        /// See the reports of one's own work.
        ViewOwnReports = "reports.view_own",
        /// Share reports, views of cases and wallboards, and e-mail reports to colleagues.
        Share = "reports.share",
    }
    Limited {
        /// See the live view and the backlog.
        ViewLive = "live.view",
        /// Read other people's conversations and cases, live and past.
        ViewConversations = "conversations.view",
        /// Download the history as a file.
        ExportConversations = "conversations.export",
        /// Transfer, end and change other people's conversations and cases.
        ManageConversations = "conversations.manage",
        /// Listen to other people's live calls, whisper to their agents, and join them.
        MonitorCalls = "calls.monitor",
        /// Play the recordings of other people's calls.
        PlayRecordings = "recordings.play",
        /// Read and search the transcripts of other people's calls.
        ReadTranscripts = "recordings.read_transcripts",
        /// Set agents' statuses, move agents between queues, and pause queues.
        ManageAgents = "agents.manage",
        /// See the reports of other people's work.
        ViewReports = "reports.view",
        /// See the list of people.
        ViewPeople = "people.view",
        /// Draw samples, review conversations, take part in calibrations, and see reviews with their transcripts.
        ReviewQuality = "quality.review",
        /// See reviews with their transcripts, and decide agents' appeals.
        DecideAppeals = "quality.decide_appeals",
        /// See forecasts and plans, and try changes on past days.
        ViewPlanning = "planning.view",
        /// Change forecasts and plans.
        ManagePlanning = "planning.manage",
    }
    Domain {
        /// Read, release and delete the messages that were set aside.
        ManageSetAside = "set_aside.manage",
        /// Add, change and disable people.
        ManagePeople = "people.manage",
        /// Change teams and their leads.
        ManageTeams = "teams.manage",
        /// Change queues, opening hours, routing rules and SLA policies.
        ManageRouting = "routing.manage",
        /// Change touchpoints and their credentials.
        ManageTouchpoints = "touchpoints.manage",
        /// Change flows and bots.
        ManageFlows = "flows.manage",
        /// Change reply templates.
        ManageTemplates = "templates.manage",
        /// Write and import drafts of articles, and see how articles are used.
        WriteArticles = "knowledge.write",
        /// Review, publish and delete articles, and decide who may read them.
        PublishArticles = "knowledge.publish",
        /// Change the help centre, and the models that read customers' messages.
        ManageKnowledge = "knowledge.manage",
        /// Change rules and connections, which read conversations and send them to other systems.
        ManageAutomations = "automations.manage",
        /// Change other people's shared reports and schedules, and e-mail reports to any address.
        ManageReports = "reports.manage",
        /// Change the domain's settings, statuses and daily limits, and handle failed jobs.
        ManageSettings = "settings.manage",
        /// Change scorecards, run calibrations, and see and delete any review.
        ManageQuality = "quality.manage",
        /// Import cases from another system.
        ImportCases = "cases.import",
        /// Create and revoke API keys.
        ManageKeys = "api_keys.manage",
    }
    Account {
        /// Import, export and erase customers' data.
        ManageCustomerData = "customer_data.manage",
        /// Change roles.
        ManageRoles = "roles.manage",
        /// Decide how people sign in, and what the identity provider's groups give them.
        ManageSignIn = "sign_in.manage",
        /// Create, change and deactivate any user by SCIM.
        Provision = "people.provision",
        /// Read the audit log.
        ViewAuditLog = "audit_log.view",
        /// Add domains, and change fields and the search in messages.
        ManageAccount = "account.manage",
    }
}

const _: () = assert!(Right::ALL.len() <= u64::BITS as usize, "a set has one bit for each right");

/// A set of rights.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RightSet(u64);

impl RightSet {
    /// Whether it has a right.
    #[must_use]
    pub fn has(self, right: Right) -> bool {
        self.0 >> right as u32 & 1 == 1
    }

    /// Its rights, in the order of [`Right::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Right> {
        Right::ALL.iter().copied().filter(move |right| self.has(*right))
    }

    /// Those of its rights that have an effect in a scope of this level.
    #[must_use]
    pub fn up_to(self, level: Level) -> Self {
        self.iter().filter(|right| right.level() <= level).collect()
    }
}

impl FromIterator<Right> for RightSet {
    fn from_iter<I: IntoIterator<Item = Right>>(rights: I) -> Self {
        Self(rights.into_iter().fold(0, |bits, right| bits | 1 << right as u32))
    }
}
