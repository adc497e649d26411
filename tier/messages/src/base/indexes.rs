//! The indexes of large tables that were added after 64c82415. They are built while the store is in use.

use store::schema::Index;

const fn of_cases(name: &'static str, definition: &'static str) -> Index {
    Index { name, table: "support_case", definition }
}

pub(super) const ALL: &[Index] = &[
    of_cases(
        "support_case_by_inbox",
        "(domain, inboxes, priority DESC, (COALESCE(due_at, 9223372036854775807)), created_at, number) \
        WHERE inboxes <> '[]'",
    ),
    of_cases(
        "support_case_unsolved_by_queue",
        "(queue, state) WHERE state IN ('open', 'pending', 'on_hold')",
    ),
    of_cases("support_case_finished_by_owner", "(owner, state_since) WHERE state IN ('solved', 'closed')"),
    of_cases("support_case_finished_by_queue", "(queue, state_since) WHERE state IN ('solved', 'closed')"),
    of_cases("support_case_removed", "(domain, removed_at) WHERE removal <> ''"),
    of_cases("support_case_removed_by_owner", "(owner, removal) WHERE removal <> ''"),
    of_cases("support_case_removed_by_queue", "(queue, removal) WHERE removal <> ''"),
    of_cases("support_case_by_closing", "(domain, closes_at) WHERE closes_at IS NOT NULL"),
    Index { name: "audit_by_time", table: "audit", definition: "(account, made_at, id)" },
    Index { name: "audit_by_actor_id", table: "audit", definition: "(account, actor_id, made_at, id)" },
    Index { name: "audit_by_position", table: "audit", definition: "(account, position, id)" },
];
