-- Why an open case waits for its owner alone. `inbox_at` is the time at which that is looked at again.
ALTER TABLE support_case ADD COLUMN reservation TEXT NOT NULL DEFAULT '';
-- 1 if its owner was no agent of its queue on getting it.
ALTER TABLE support_case ADD COLUMN is_owner_outside BIGINT NOT NULL DEFAULT 0;
-- The queues, or the one agent, in whose inbox it is listed, as JSON.
ALTER TABLE support_case ADD COLUMN inboxes TEXT NOT NULL DEFAULT '[]';
-- Whether a message has failed since the last reply, and whether staff know of that.
ALTER TABLE support_case ADD COLUMN failure TEXT NOT NULL DEFAULT '';
-- The ids of users, as JSON.
ALTER TABLE support_case ADD COLUMN followers TEXT NOT NULL DEFAULT '[]';
-- Whether it is spam or deleted, and since when.
ALTER TABLE support_case ADD COLUMN removal TEXT NOT NULL DEFAULT '';
ALTER TABLE support_case ADD COLUMN removed_at BIGINT;

UPDATE support_case SET reservation = 'returning' WHERE inbox_at IS NOT NULL;
UPDATE support_case SET reservation = 'assigned', inbox_at = state_since, timer_at = state_since
WHERE state = 'open' AND is_waiting = 1 AND owner <> '' AND inbox_at IS NULL
  AND EXISTS (SELECT 1 FROM conversation c WHERE c.id = support_case.conversation AND c.stage = 'ended');
UPDATE support_case SET is_owner_outside = 1
WHERE state IN ('open', 'pending', 'on_hold') AND owner <> ''
  AND NOT EXISTS (SELECT 1 FROM resource r WHERE r.id = support_case.owner AND r.queues LIKE '%"' || support_case.queue || '"%');
UPDATE support_case SET inboxes = COALESCE((
    SELECT CASE
      WHEN support_case.reservation <> '' THEN '["' || support_case.owner || '"]'
      WHEN c.stage = 'inbox' THEN c.queues
      WHEN c.stage IN ('queued', 'offered') AND c.channel = 'email' AND c.origin <> 'external' THEN c.queues
      WHEN c.stage = 'ended' AND support_case.queue <> '' THEN '["' || support_case.queue || '"]'
    END FROM conversation c WHERE c.id = support_case.conversation), '[]')
WHERE state = 'open' AND is_waiting = 1;

-- Inboxes now list cases.
DROP TABLE conversation_queue;
DROP TABLE inbox_count;

-- The times of the last messages of both sides, also in the case's earlier conversations.
ALTER TABLE conversation ADD COLUMN customer_wrote_at BIGINT;
ALTER TABLE conversation ADD COLUMN replied_at BIGINT;
ALTER TABLE thread ADD COLUMN customer_wrote_at BIGINT;
ALTER TABLE thread ADD COLUMN replied_at BIGINT;
UPDATE conversation SET customer_wrote_at = COALESCE(waits_since, started_at),
  replied_at = CASE WHEN ending IN ('pending', 'on_hold') AND agent <> '' THEN ended_at END
WHERE owner = '' AND id IN (SELECT conversation FROM support_case WHERE state IN ('open', 'pending', 'on_hold'));
UPDATE thread SET customer_wrote_at = waits_since, replied_at = answered_at
WHERE id IN (SELECT thread FROM conversation WHERE owner <> '');

-- The search now covers a case's own subject and its fields.
UPDATE conversation SET is_indexed = 0 WHERE id IN (SELECT conversation FROM support_case WHERE LENGTH(content) > 0);

ALTER TABLE resource ADD COLUMN offline_since BIGINT;
-- The queue that gets the cases of this one when it is deleted.
ALTER TABLE resource ADD COLUMN successor TEXT NOT NULL DEFAULT '';

ALTER TABLE custom_field ADD COLUMN is_required BIGINT NOT NULL DEFAULT 0;

ALTER TABLE staff ADD COLUMN absent_from BIGINT;
ALTER TABLE staff ADD COLUMN absent_until BIGINT;
-- The agent who gets the user's cases during an absence.
ALTER TABLE staff ADD COLUMN deputy TEXT NOT NULL DEFAULT '';
-- The kinds of notices that the user has turned off, as JSON.
ALTER TABLE staff ADD COLUMN muted_notices TEXT NOT NULL DEFAULT '[]';

-- What a user is still to be told by e-mail.
CREATE TABLE staff_notice (
  staff TEXT NOT NULL,
  case_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  made_at BIGINT NOT NULL,
  due_at BIGINT NOT NULL,
  PRIMARY KEY (staff, case_id, kind)
);
CREATE INDEX staff_notice_by_time ON staff_notice (due_at);

CREATE TABLE case_draft (
  case_id TEXT NOT NULL,
  staff TEXT NOT NULL,
  contact TEXT NOT NULL, -- whose key encrypts the content
  content BLOB NOT NULL,
  saved_at BIGINT NOT NULL,
  PRIMARY KEY (case_id, staff)
);
CREATE INDEX case_draft_by_contact ON case_draft (contact);

-- A change of many cases, which runs in the background.
CREATE TABLE bulk_change (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  staff TEXT NOT NULL,
  action TEXT NOT NULL,
  total BIGINT NOT NULL,
  started_at BIGINT NOT NULL,
  due_at BIGINT -- absent once it has ended
);
CREATE INDEX bulk_change_by_time ON bulk_change (due_at) WHERE due_at IS NOT NULL;

-- Its cases that are still to be changed, and those that were refused.
CREATE TABLE bulk_case (
  bulk_change TEXT NOT NULL,
  number BIGINT NOT NULL,
  case_id TEXT NOT NULL,
  refusal TEXT NOT NULL DEFAULT '',
  PRIMARY KEY (bulk_change, number)
);

-- 1 if its conversation is not the first of a case, or is the consultation of a colleague.
ALTER TABLE leg ADD COLUMN continues_case BIGINT NOT NULL DEFAULT 0;
UPDATE leg SET continues_case = 1
WHERE conversation IN (SELECT id FROM conversation WHERE case_id <> '' AND case_id <> id OR is_enquiry = 1);

-- A fact: the unsolved cases of a queue and channel at the start of an hour.
CREATE TABLE backlog_hour (
  domain TEXT NOT NULL,
  began_at BIGINT NOT NULL,
  id TEXT NOT NULL,
  queue TEXT NOT NULL,
  channel TEXT NOT NULL,
  unsolved BIGINT NOT NULL,
  overdue BIGINT NOT NULL,
  PRIMARY KEY (domain, began_at, id)
);
