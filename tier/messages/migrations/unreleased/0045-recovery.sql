-- The time of each writer's last commit. An instance that misses one knows that the database has gone back in time.
CREATE TABLE last_commit (
    writer TEXT NOT NULL PRIMARY KEY,
    committed_at BIGINT NOT NULL
) WITHOUT ROWID;

-- 1 if the conversation only stands in for one that a restore has lost.
ALTER TABLE conversation ADD COLUMN is_lost BIGINT NOT NULL DEFAULT 0;

-- A published version that is too large to show.
ALTER TABLE article_translation ADD COLUMN oversized_version BIGINT NOT NULL DEFAULT -1;

-- Side conversations stayed with the former contact when a case's customer was changed. The new one has the same key.
UPDATE conversation SET first_contact = contact, contact = (SELECT contact FROM support_case WHERE id = conversation.case_id)
WHERE is_side = 1 AND case_id <> id AND contact = (SELECT first_contact FROM conversation main WHERE main.id = conversation.case_id)
  AND EXISTS (SELECT 1 FROM support_case k JOIN conversation main ON main.id = k.id AND main.contact = k.contact WHERE k.id = conversation.case_id);
UPDATE thread SET contact = (SELECT contact FROM conversation WHERE id = thread.conversation), version = version + 1
WHERE id IN (SELECT thread FROM conversation WHERE is_side = 1 AND case_id <> id AND first_contact <> '');
