//! The store's tables. Each migration is in the folder of the release that first had it, and is then never edited.

use crate::customers::backfill;
use crate::maintenance::restore_mark;
use crate::organisation::provisioning::scim_users;
use crate::staff::request_texts;
use crate::thread_cache::upkeep::ThreadCache;
use store::cache::Cached;
use store::schema::{Migration, Schema, Script, Wrapped};
use store::sql::Dialect;
use store::sql::citus::DistributedTable;

/// The tables of the message store.
pub static SCHEMA: Schema = Schema {
    migrations: &[
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/126654f/0001-first.sql"))],
            backfills: &[],
            oldest_reader: 1,
        },
        Migration {
            scripts: &[
                // In the order in which running instances take them: their writes then drain, and seldom deadlock.
                Script::Only(Dialect::Postgres, "LOCK TABLE follower, thread"),
                Script::Both(include_str!("../../migrations/6142e26c/0002-addresses-and-marks.sql")),
            ],
            backfills: backfill::BACKFILLS,
            oldest_reader: 2,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0003-facts.sql"))],
            backfills: &[],
            oldest_reader: 3,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0004-jobs-and-leases.sql"))],
            backfills: &[],
            oldest_reader: 4,
        },
        Migration {
            scripts: &[
                Script::Both(include_str!("../../migrations/6142e26c/0005-inbox.sql")),
                Script::Only(
                    Dialect::Sqlite,
                    include_str!("../../migrations/6142e26c/0005-inbox.sqlite.sql"),
                ),
                Script::Only(
                    Dialect::Postgres,
                    include_str!("../../migrations/6142e26c/0005-inbox.postgres.sql"),
                ),
            ],
            backfills: &[],
            oldest_reader: 5,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0006-files.sql"))],
            backfills: &[],
            oldest_reader: 6,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0007-channels.sql"))],
            backfills: &[],
            oldest_reader: 7,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0008-letters.sql"))],
            backfills: &[],
            oldest_reader: 8,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0009-lines.sql"))],
            backfills: &[],
            oldest_reader: 9,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0010-bots.sql"))],
            backfills: &[],
            oldest_reader: 10,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0011-flows.sql"))],
            backfills: &[],
            oldest_reader: 11,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0012-desk.sql"))],
            backfills: &[],
            oldest_reader: 12,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0013-customers.sql"))],
            backfills: &[],
            oldest_reader: 13,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0014-people.sql"))],
            backfills: &[],
            oldest_reader: 14,
        },
        Migration {
            scripts: &[
                Script::Both(include_str!("../../migrations/6142e26c/0015-sums.sql")),
                Script::Only(
                    Dialect::Postgres,
                    include_str!("../../migrations/6142e26c/0015-sums.postgres.sql"),
                ),
            ],
            backfills: &[],
            oldest_reader: 15,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0016-library.sql"))],
            backfills: &[],
            oldest_reader: 16,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0017-reporting.sql"))],
            backfills: &[],
            oldest_reader: 17,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0018-live.sql"))],
            backfills: &[],
            oldest_reader: 18,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0019-connections.sql"))],
            backfills: &[],
            oldest_reader: 19,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0020-automations.sql"))],
            backfills: &[],
            oldest_reader: 20,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/6142e26c/0021-calls.sql"))],
            backfills: &[],
            oldest_reader: 21,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0022-identity.sql"))],
            backfills: &[],
            oldest_reader: 22,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0023-set-aside.sql"))],
            backfills: &[],
            oldest_reader: 23,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0024-replays.sql"))],
            backfills: crate::base::error_texts::BACKFILLS,
            oldest_reader: 24,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0025-daily-limits.sql"))],
            backfills: &[],
            oldest_reader: 25,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0026-spellings.sql"))],
            backfills: &[],
            oldest_reader: 26,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0027-providers.sql"))],
            backfills: crate::touchpoints::rate_limits::BACKFILLS,
            oldest_reader: 27,
        },
        Migration {
            scripts: &[
                Script::Only(
                    Dialect::Sqlite,
                    include_str!("../../migrations/64c82415/0028-call-dialogs/sqlite.sql"),
                ),
                Script::Only(
                    Dialect::Postgres,
                    include_str!("../../migrations/64c82415/0028-call-dialogs/postgres.sql"),
                ),
                Script::Both(include_str!("../../migrations/64c82415/0028-call-dialogs/both.sql")),
            ],
            backfills: &[],
            oldest_reader: 27,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0029-caches.sql"))],
            backfills: &[],
            oldest_reader: 29,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0030-sum-calendar.sql"))],
            backfills: &[],
            oldest_reader: 30,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0031-cases.sql"))],
            backfills: &[],
            oldest_reader: 31,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0032-organisation.sql"))],
            backfills: &[],
            oldest_reader: 32,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0033-provisioning.sql"))],
            backfills: &[],
            oldest_reader: 33,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0034-api-requests.sql"))],
            backfills: &[],
            oldest_reader: 34,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0035-quality.sql"))],
            backfills: &[],
            oldest_reader: 35,
        },
        Migration {
            scripts: &[
                Script::Both(include_str!("../../migrations/64c82415/0036-quality-scores.sql")),
                Script::Only(
                    Dialect::Postgres,
                    include_str!("../../migrations/64c82415/0036-quality-scores.postgres.sql"),
                ),
            ],
            backfills: &[],
            oldest_reader: 36,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0037-channel-targets.sql"))],
            backfills: &[],
            oldest_reader: 37,
        },
        Migration {
            scripts: &[Script::Both(include_str!(
                "../../migrations/64c82415/0038-pictures-and-wallboards.sql"
            ))],
            backfills: &[],
            oldest_reader: 38,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0039-planning.sql"))],
            backfills: &[],
            oldest_reader: 39,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0040-forecasts.sql"))],
            backfills: &[],
            oldest_reader: 40,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0041-schedules.sql"))],
            backfills: &[],
            oldest_reader: 41,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0042-knowledge.sql"))],
            backfills: &[],
            oldest_reader: 42,
        },
        Migration {
            scripts: &[Script::Both(include_str!("../../migrations/64c82415/0043-assistance.sql"))],
            backfills: &[],
            oldest_reader: 43,
        },
        Migration {
            scripts: &[
                Script::Both(include_str!("../../migrations/64c82415/0044-call-audio/rooms.sql")),
                Script::Both(include_str!("../../migrations/64c82415/0044-call-audio/browser-phones.sql")),
                Script::Both(include_str!("../../migrations/64c82415/0044-call-audio/conferences.sql")),
                Script::Both(include_str!("../../migrations/64c82415/0044-call-audio/prompts.sql")),
                Script::Both(include_str!("../../migrations/64c82415/0044-call-audio/recordings.sql")),
            ],
            backfills: &[],
            oldest_reader: 44,
        },
        Migration {
            scripts: &[
                Script::Both(include_str!("../../migrations/unreleased/0045-recovery.sql")),
                Script::Only(
                    Dialect::Sqlite,
                    include_str!("../../migrations/unreleased/0045-requests.sqlite.sql"),
                ),
                Script::Only(
                    Dialect::Postgres,
                    include_str!("../../migrations/unreleased/0045-requests.postgres.sql"),
                ),
                Script::Both(include_str!("../../migrations/unreleased/0045-cases.sql")),
                Script::Only(
                    Dialect::Sqlite,
                    include_str!("../../migrations/unreleased/0045-cases.sqlite.sql"),
                ),
                Script::Only(
                    Dialect::Postgres,
                    include_str!("../../migrations/unreleased/0045-cases.postgres.sql"),
                ),
                Script::Both(include_str!("../../migrations/unreleased/0045-access.sql")),
                Script::Both(include_str!("../../migrations/unreleased/0045-call-audio.sql")),
                Script::Both(include_str!("../../migrations/unreleased/0045-statuses.sql")),
                Script::Both(include_str!("../../migrations/unreleased/0045-checksums.sql")),
                Script::Both(include_str!("../../migrations/unreleased/0045-sip-traces.sql")),
                Script::Both(include_str!("../../migrations/unreleased/0045-leavers.sql")),
                Script::Both(include_str!("../../migrations/unreleased/0045-imports.sql")),
                Script::Both(include_str!("../../migrations/unreleased/0045-change-feed.sql")),
                Script::Only(
                    Dialect::Sqlite,
                    include_str!("../../migrations/unreleased/0045-change-feed.sqlite.sql"),
                ),
                Script::Only(
                    Dialect::Postgres,
                    include_str!("../../migrations/unreleased/0045-change-feed.postgres.sql"),
                ),
            ],
            backfills: &[request_texts::ENCRYPT_LEAVE, request_texts::ENCRYPT_SWAPS, scim_users::BACKFILL],
            oldest_reader: 45,
        },
    ],
    indexes: super::indexes::ALL,
    wrapped: &[
        Wrapped { table: "contact", id: "id", column: "wrapped_key" },
        Wrapped { table: "company", id: "id", column: "wrapped_key" },
        Wrapped { table: "entrance", id: "touchpoint", column: "secret" },
        Wrapped { table: "former_secret", id: "touchpoint", column: "secret" },
        Wrapped { table: "credential", id: "touchpoint", column: "sealed" },
        Wrapped { table: "bot_secret", id: "bot", column: "sealed" },
        Wrapped { table: "connection", id: "id", column: "credentials" },
        Wrapped { table: "set_aside", id: "id", column: "content" },
        Wrapped { table: "second_factor", id: "staff", column: "secret" },
        Wrapped { table: "model_setting", id: "domain", column: "server_keys" },
        Wrapped { table: "speech_setting", id: "domain", column: "server_keys" },
        Wrapped { table: "leave_request", id: "id", column: "private" },
        Wrapped { table: "swap_request", id: "id", column: "private" },
    ],
    bulky_tables: &[
        "file",
        "chunk",
        "picture",
        "configuration_version",
        "planning_job",
        "article_picture",
        "article_translation",
        "article_version",
        "prompt_audio",
    ],
    distributed: &[
        DistributedTable { name: "message", key: "thread" },
        DistributedTable { name: "delivery", key: "thread" },
        DistributedTable { name: "attachment", key: "thread" },
        DistributedTable { name: "chunk", key: "blob" },
        DistributedTable { name: "traffic", key: "conversation" },
        DistributedTable { name: "word", key: "conversation" },
    ],
    cached: Cached {
        settings_tables: &[
            "account",
            "api_key",
            "closure",
            "company",
            "company_domain",
            "consent",
            "credential",
            "custom_field",
            "custom_role",
            "domain",
            "entrance",
            "flow",
            "flow_version",
            "help_centre",
            "key_check",
            "knowledge_base",
            "line",
            "model_setting",
            "prompt",
            "queue_audio",
            "recording_setting",
            "report_key",
            "resource",
            "rule",
            "schedule",
            "session",
            "signature",
            "sla_policy",
            "speech_setting",
            "staff",
            "team",
            "wallboard_link",
        ],
        rows: ThreadCache::create,
    },
    mark_restored: |tx, at| Box::pin(restore_mark::write(tx, at)),
};
