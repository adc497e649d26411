//! The table of operations. The routes, the OpenAPI file and the manual's reference all come from it.
//!
//! Everything here is released: add operations and optional fields, and change or remove none.

use super::configuration as files;
use super::method::Audit::{Always, EachReading, IfEnded, Never};
use super::method::Method;
use super::operation::Rights::{self, AllOf, AnyOf};
use super::operation::{Identified, Operation, Outcome, Output, Replay, Run, Schemas};
use super::resources::knowledge::{AUTHORS, articles, categories, published};
use super::resources::{
    audit_log, cases, changes, companies, configuration, contacts, conversation_messages, conversations,
    flow_files, imports, me, people, recordings, roles, teams,
};
use super::resources::{case_messages, case_opening, files as uploads, planning, reviews};
use messages::organisation::rights::Right::*;

/// The condition is a constant, so that only one of the two readers is compiled for each operation.
macro_rules! input {
    ($call:ident, $method:ident) => {
        if const { Method::$method.has_body() } { $call.body()? } else { $call.query()? }
    };
}

macro_rules! run {
    ($method:ident, $handler:path) => {{
        const RUN: Run = |call| {
            Box::pin(async move {
                let output = call.audited($handler(call, input!(call, $method)), |_| String::new()).await?;
                Ok(Outcome { result_id: String::new(), response: output.respond() })
            })
        };
        RUN
    }};
    ($method:ident, $handler:path, $read:path) => {{
        const RUN: Run = |call| {
            Box::pin(async move {
                let output = call.audited($handler(call, input!(call, $method)), Identified::id).await?;
                Ok(Outcome { result_id: output.id(), response: output.respond() })
            })
        };
        RUN
    }};
}

macro_rules! replay {
    () => {
        None
    };
    ($read:path) => {{
        const REPLAY: Replay = |call, id| Box::pin(async move { Ok($read(call, id).await?.respond()) });
        Some(REPLAY)
    }};
}

macro_rules! operations {
    ($($group:literal {$(
        $id:ident: $method:ident $path:literal $status:literal, $summary:literal,
        $rights:expr, $audit:expr => $handler:path $(, replay $read:path)?;
    )+})+) => {
        &[$($(Operation {
            id: stringify!($id),
            group: $group,
            summary: $summary,
            method: Method::$method,
            path: $path,
            status: $status,
            rights: $rights,
            audit: $audit,
            run: run!($method, $handler $(, $read)?),
            replay: replay!($($read)?),
            schemas: || Schemas::of($handler),
        }),+),+]
    };
}

const ANY_KEY: Rights = AllOf(&[]);
const READ_PEOPLE: Rights = AnyOf(&[ViewPeople, ManagePeople, ManageTeams]);
const READ_ROLES: Rights =
    AnyOf(&[ViewPeople, ManagePeople, ManageTeams, ManageRoles, ManageKeys, ManageSignIn]);
const READ_PLANNING: Rights = AnyOf(&[ViewPlanning, ManagePlanning]);
const READ_REVIEWS: Rights = AnyOf(&[ReviewQuality, DecideAppeals, ManageQuality]);
const READ_CONTACTS: Rights = AnyOf(&[SearchContacts, ViewContacts]);
const READ_CONVERSATIONS: Rights = AllOf(&[ViewConversations]);
/// A change answers with what it has changed, so it needs the right to read that too.
const CHANGE_CONVERSATIONS: Rights = AllOf(&[ViewConversations, ManageConversations]);
const IMPORT_CASES: Rights = AllOf(&[ViewConversations, ImportCases]);

const PERSON_FIELDS: &[&str] =
    &["email", "role", "further_roles", "supervised_queue_ids", "team_id", "queue_ids"];

/// A request belongs to the first path that matches, so `/contacts/search` stands before `/contacts/{contact_id}`.
pub(super) static OPERATIONS: &[Operation] = operations! {
    "Keys" {
        get_me: Get "/me" 200, "Get the key's own workspace, role and rights",
            ANY_KEY, Never => me::get;
    }
    "Audit" {
        list_audit_log: Get "/audit-log" 200, "Follow the account's audit log from a cursor",
            AllOf(&[ViewAuditLog]), Never => audit_log::list;
    }
    "People" {
        list_people: Get "/people" 200, "List people",
            READ_PEOPLE, Never => people::list;
        create_person: Post "/people" 201, "Create a person",
            AllOf(&[ManagePeople]), Always("people/save", PERSON_FIELDS) => people::create, replay people::read;
        get_person: Get "/people/{person_id}" 200, "Get a person",
            READ_PEOPLE, Never => people::get;
        update_person: Patch "/people/{person_id}" 200, "Change or disable a person",
            AllOf(&[ManagePeople]), Always("people/save", PERSON_FIELDS) => people::update;
        list_roles: Get "/roles" 200, "List roles",
            READ_ROLES, Never => roles::list;
    }
    "Teams" {
        list_teams: Get "/teams" 200, "List teams",
            READ_PEOPLE, Never => teams::list;
        create_team: Post "/teams" 201, "Create a team",
            AllOf(&[ManageTeams]), Always("teams/save", &["name", "lead_ids"]) => teams::create, replay teams::read;
        get_team: Get "/teams/{team_id}" 200, "Get a team",
            READ_PEOPLE, Never => teams::get;
        update_team: Patch "/teams/{team_id}" 200, "Change a team",
            AllOf(&[ManageTeams]), Always("teams/save", &["name", "lead_ids"]) => teams::update;
        delete_team: Delete "/teams/{team_id}" 204, "Delete a team, and keep its members",
            AllOf(&[ManageTeams]), Always("teams/delete", &[]) => teams::delete;
    }
    "Contacts" {
        list_contacts: Get "/contacts" 200, "List contacts, or look one up by an address",
            AllOf(&[ViewContacts]), Never => contacts::list;
        create_contact: Post "/contacts" 201, "Create a contact",
            AllOf(&[ManageContacts]), Always("contacts/create", &["company_id"])
            => contacts::create, replay contacts::read;
        search_contacts: Get "/contacts/search" 200, "Search for contacts",
            READ_CONTACTS, Never => contacts::search;
        get_contact: Get "/contacts/{contact_id}" 200, "Get a contact, or the one that it was merged into",
            READ_CONTACTS, Never => contacts::get;
        update_contact: Patch "/contacts/{contact_id}" 200, "Change a contact",
            AllOf(&[ManageContacts]), Always("contacts/update", &["company_id"]) => contacts::update;
        erase_contact: Delete "/contacts/{contact_id}" 204, "Permanently erase a contact with its conversations and cases",
            AllOf(&[ManageCustomerData]), Always("contacts/erase", &[]) => contacts::erase;
        change_contact_addresses: Post "/contacts/{contact_id}/addresses" 200, "Add and remove a contact's addresses",
            AllOf(&[ManageContacts]), Always("contacts/update", &[])
            => contacts::change_addresses, replay contacts::read;
        merge_contact: Post "/contacts/{contact_id}/merge" 200, "Merge a contact into another",
            AllOf(&[ManageContacts]), Always("contacts/merge", &["into_contact_id"])
            => contacts::merge, replay contacts::read;
        export_contact: Get "/contacts/{contact_id}/export" 200, "Download all that is stored about a contact, as a ZIP file",
            AllOf(&[ManageCustomerData]), Always("download/person", &[]) => contacts::export;
    }
    "Companies" {
        list_companies: Get "/companies" 200, "List companies",
            READ_CONTACTS, Never => companies::list;
        create_company: Post "/companies" 201, "Create a company",
            AllOf(&[ManageContacts]), Always("companies/save", &["name"])
            => companies::create, replay companies::read;
        get_company: Get "/companies/{company_id}" 200, "Get a company",
            READ_CONTACTS, Never => companies::get;
        update_company: Patch "/companies/{company_id}" 200, "Change a company",
            AllOf(&[ManageContacts]), Always("companies/save", &["name"]) => companies::update;
        delete_company: Delete "/companies/{company_id}" 204, "Delete a company, and keep its contacts and cases",
            AllOf(&[ManageCustomerData]), Always("companies/delete", &[]) => companies::delete;
    }
    "Conversations" {
        list_conversations: Get "/conversations" 200, "List live or ended conversations",
            READ_CONVERSATIONS, Never => conversations::list;
        get_conversation: Get "/conversations/{conversation_id}" 200, "Get a conversation",
            READ_CONVERSATIONS, Never => conversations::get;
        change_conversation_tags: Post "/conversations/{conversation_id}/tags" 200, "Add and remove a conversation's tags",
            CHANGE_CONVERSATIONS, Always("conversations/tag", &[])
            => conversations::change_tags, replay conversations::read;
        list_messages: Get "/conversations/{conversation_id}/messages" 200, "List a conversation's messages",
            READ_CONVERSATIONS, IfEnded("conversations/read") => conversation_messages::list;
        create_message: Post "/conversations/{conversation_id}/messages" 201, "Add a note, or reply to the customer",
            CHANGE_CONVERSATIONS, Always("conversations/send", &["kind"])
            => conversation_messages::create, replay conversation_messages::read;
        get_message_file: Get "/conversations/{conversation_id}/messages/{number}/files/{position}" 200,
            "Download a message's file",
            READ_CONVERSATIONS, IfEnded("download/file") => conversation_messages::file;
        get_message_html: Get "/conversations/{conversation_id}/messages/{number}/html" 200,
            "Download a message's HTML, which is not cleaned",
            READ_CONVERSATIONS, IfEnded("download/file") => conversation_messages::html;
        redact_message: Post "/conversations/{conversation_id}/messages/{number}/redact" 200,
            "Permanently remove a passage or a whole message",
            CHANGE_CONVERSATIONS, Always("conversations/redact", &[])
            => conversation_messages::redact, replay conversation_messages::read;
        list_recordings: Get "/conversations/{conversation_id}/recordings" 200, "List a call's recordings",
            READ_CONVERSATIONS, Never => recordings::list;
        get_recording_audio: Get "/conversations/{conversation_id}/recordings/{recording_id}/audio" 200,
            "Download a recording as a WAV file",
            AllOf(&[ViewConversations, PlayRecordings]), EachReading("download/recording") => recordings::audio;
        update_recording: Patch "/conversations/{conversation_id}/recording" 204,
            "Pause or resume a live call's recording, and wait until that has taken effect",
            CHANGE_CONVERSATIONS, Always("recordings/update", &["is_paused"]) => recordings::update;
    }
    "Cases" {
        list_cases: Get "/cases" 200, "List cases",
            READ_CONVERSATIONS, Never => cases::list;
        create_case: Post "/cases" 201, "Open a case for a customer, and route it",
            CHANGE_CONVERSATIONS, Always("cases/create", &["touchpoint_id"]) => case_opening::open, replay cases::read;
        import_case: Post "/cases/import" 200, "Import a case from another system",
            IMPORT_CASES, Always("cases/import", &["touchpoint_id"])
            => imports::cases::import_one, replay cases::read;
        get_case: Get "/cases/{case_id}" 200, "Get a case, or the one that it was merged into",
            READ_CONVERSATIONS, Never => cases::get;
        update_case: Patch "/cases/{case_id}" 200, "Change, assign or solve a case",
            CHANGE_CONVERSATIONS, Always("cases/update", &["state", "agent_id", "queue_id"]) => cases::update;
        list_case_conversations: Get "/cases/{case_id}/conversations" 200, "List a case's conversations",
            READ_CONVERSATIONS, Never => cases::conversations;
        create_case_message: Post "/cases/{case_id}/messages" 201, "Add a note, or reply in an unsolved case",
            CHANGE_CONVERSATIONS, Always("conversations/send", &["kind"])
            => case_messages::create, replay case_messages::read;
        merge_case: Post "/cases/{case_id}/merge" 200, "Merge a case into another",
            CHANGE_CONVERSATIONS, Always("cases/merge", &["into_case_id"]) => cases::merge, replay cases::read;
    }
    "Uploads" {
        upload_file: Upload "/files" 201, "Upload a file for a message",
            AnyOf(&[ManageConversations, ImportCases]), Never => uploads::describe;
    }
    "Planning" {
        list_shifts: Get "/shifts" 200, "List published shifts",
            READ_PLANNING, Never => planning::shifts;
        list_leave_requests: Get "/leave-requests" 200, "List leave",
            READ_PLANNING, Never => planning::leave;
    }
    "Quality" {
        list_reviews: Get "/reviews" 200, "List quality reviews",
            READ_REVIEWS, Never => reviews::list;
        get_review: Get "/reviews/{review_id}" 200, "Get a review with its answers and texts",
            READ_REVIEWS, Never => reviews::get;
    }
    "Changes" {
        list_changes: Get "/changes" 200, "Follow companies, contacts, cases and conversations from a cursor",
            AnyOf(&[ViewConversations, ViewContacts]), Never => changes::list;
    }
    "Imports" {
        get_import_summary: Get "/imports" 200, "Count what imports have brought",
            IMPORT_CASES, Never => imports::summary;
        import_companies: Post "/imports/companies" 200, "Import companies from another system",
            AllOf(&[ManageContacts]), Always("companies/import", &[]) => imports::customers::import_companies;
        import_contacts: Post "/imports/contacts" 200, "Import contacts from another system",
            AllOf(&[ManageContacts]), Always("contacts/import", &[]) => imports::customers::import_contacts;
        import_cases: Post "/imports/cases" 200, "Import cases from another system, each with all of its values",
            IMPORT_CASES, Always("cases/import", &[]) => imports::cases::import_several;
        set_case_numbers: Put "/imports/case-numbers" 200, "Let new cases have higher numbers than imported ones",
            IMPORT_CASES, Always("cases/reserve-numbers", &[]) => imports::set_case_numbers;
    }
    "Knowledge" {
        search_articles: Get "/articles/search" 200, "Search the published articles",
            ANY_KEY, Never => published::search;
        get_published_article: Get "/articles/{article_id}/published" 200, "Get an article as its readers see it",
            ANY_KEY, Never => published::get;
        get_article_picture: Get "/articles/{article_id}/pictures/{picture_id}" 200,
            "Download a published article's picture",
            ANY_KEY, Never => published::picture;
        list_articles: Get "/articles" 200, "List all articles, without their texts",
            AnyOf(AUTHORS), Never => articles::list;
        create_article: Post "/articles" 201, "Create an article",
            AnyOf(AUTHORS), Always("knowledge/articles/create", &["title", "audience"])
            => articles::create, replay articles::read;
        get_article: Get "/articles/{article_id}" 200, "Get an article with its latest texts",
            AnyOf(AUTHORS), Never => articles::get;
        update_article: Patch "/articles/{article_id}" 200, "Change, translate, publish or withdraw an article",
            AnyOf(AUTHORS), Always("knowledge/articles/save", &["language", "audience"]) => articles::update;
        delete_article: Delete "/articles/{article_id}" 204, "Delete an article",
            AllOf(&[PublishArticles]), Always("knowledge/articles/delete", &[]) => articles::delete;
        list_article_categories: Get "/article-categories" 200, "List the categories of articles",
            AnyOf(AUTHORS), Never => categories::list;
        create_article_category: Post "/article-categories" 201, "Create a category",
            AllOf(&[PublishArticles]), Always("knowledge/categories/save", &["name"])
            => categories::create, replay categories::read;
        get_article_category: Get "/article-categories/{category_id}" 200, "Get a category",
            AnyOf(AUTHORS), Never => categories::get;
        update_article_category: Patch "/article-categories/{category_id}" 200, "Change a category",
            AllOf(&[PublishArticles]), Always("knowledge/categories/save", &["name"]) => categories::update;
        delete_article_category: Delete "/article-categories/{category_id}" 204, "Delete a category, and keep its articles",
            AllOf(&[PublishArticles]), Always("knowledge/categories/delete", &[]) => categories::delete;
    }
    "Configuration" {
        list_queues: Get "/queues" 200, "List queues",
            ANY_KEY, Never => configuration::queues;
        list_touchpoints: Get "/touchpoints" 200, "List touchpoints",
            ANY_KEY, Never => configuration::touchpoints;
        list_statuses: Get "/statuses" 200, "List the workspace's own statuses for agents",
            ANY_KEY, Never => configuration::statuses;
        list_fields: Get "/fields" 200, "List custom fields",
            ANY_KEY, Never => configuration::fields;
        list_tags: Get "/tags" 200, "List tags",
            ANY_KEY, Never => configuration::tags;
    }
    "Files" {
        export_configuration: Get "/configuration" 200, "Get the workspace's whole configuration",
            AnyOf(files::RIGHTS), Always("configuration/export", &[]) => files::export;
        plan_configuration: Post "/configuration/plan" 200, "Check a configuration, and list what it would change",
            AnyOf(files::RIGHTS), Never => files::plan;
        replay_configuration: Post "/configuration/replays" 202, "Start to replay last week with a configuration's changes",
            READ_PLANNING, Always("planning/what-if/start", &[])
            => files::replays::start, replay files::replays::read_started;
        get_configuration_replay: Get "/configuration/replays/{replay_id}" 200, "Get the result of such a replay",
            READ_PLANNING, Never => files::replays::get;
        apply_configuration: Patch "/configuration" 200, "Change some or all of the configuration",
            AnyOf(files::RIGHTS), Always("configuration/apply", &[]) => files::apply;
        export_flow: Get "/flows/file" 200, "Get a flow's published version or its draft",
            AllOf(&[ManageFlows]), Never => flow_files::export;
        import_flow: Put "/flows/file" 200, "Save a flow as a draft, and optionally publish it",
            AllOf(&[ManageFlows]), Always("flows/import", &[]) => flow_files::import;
    }
};
