-- `job` and `lease` take over the rows of `outbox` and `follower`.

CREATE TABLE job (
  id TEXT NOT NULL PRIMARY KEY,
  lane TEXT NOT NULL,
  account TEXT NOT NULL,
  domain TEXT NOT NULL,
  destination TEXT NOT NULL, -- a touchpoint
  thread TEXT NOT NULL,
  position BIGINT NOT NULL, -- within its thread and lane
  subject TEXT NOT NULL, -- a conversation
  kind TEXT NOT NULL,
  task TEXT NOT NULL,
  request_id TEXT NOT NULL,
  created_at BIGINT NOT NULL,
  due_at BIGINT NOT NULL, -- while it runs, the end of its lease
  attempts BIGINT NOT NULL DEFAULT 0,
  is_running BIGINT NOT NULL DEFAULT 0,
  may_be_sent BIGINT NOT NULL DEFAULT 0,
  cause TEXT NOT NULL DEFAULT '', -- of its last setback
  detail TEXT NOT NULL DEFAULT ''
);
CREATE INDEX job_by_due ON job (lane, due_at, account, destination);
CREATE INDEX job_by_thread ON job (thread, lane, position);

INSERT INTO job
  (id, lane, account, domain, destination, thread, position, subject, kind, task, request_id, created_at, due_at, attempts)
SELECT o.id, o.lane, COALESCE(d.account, ''), COALESCE(e.domain, c.domain), c.touchpoint, o.thread, o.position, c.id,
  CASE WHEN o.task LIKE '{"Start"%' THEN 'start' WHEN o.task LIKE '{"Deliver"%' THEN 'deliver'
    ELSE LOWER(REPLACE(o.task, '"', '')) END,
  o.task, o.request_id, o.created_at, o.due_at, o.attempts
FROM outbox o JOIN conversation c ON c.id = o.conversation
  LEFT JOIN domain d ON d.id = c.domain LEFT JOIN entrance e ON e.touchpoint = c.touchpoint;
DROP TABLE outbox;

-- A job that was given up.
CREATE TABLE failed_job (
  id TEXT NOT NULL PRIMARY KEY,
  lane TEXT NOT NULL,
  account TEXT NOT NULL,
  domain TEXT NOT NULL,
  destination TEXT NOT NULL,
  thread TEXT NOT NULL,
  subject TEXT NOT NULL,
  kind TEXT NOT NULL,
  task TEXT NOT NULL,
  request_id TEXT NOT NULL,
  attempts BIGINT NOT NULL,
  failed_at BIGINT NOT NULL,
  cause TEXT NOT NULL,
  detail TEXT NOT NULL
);
CREATE INDEX failed_job_by_domain ON failed_job (domain, id);
CREATE INDEX failed_job_by_thread ON failed_job (thread);

-- A source that one instance at a time works through, such as a domain's events.
CREATE TABLE lease (
  kind TEXT NOT NULL,
  subject TEXT NOT NULL,
  holder TEXT NOT NULL DEFAULT '',
  leased_until BIGINT NOT NULL DEFAULT 0,
  position TEXT NOT NULL DEFAULT '', -- its cursor
  lag_ms BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (kind, subject)
) WITHOUT ROWID;

INSERT INTO lease (kind, subject, position)
SELECT 'events', domain, '{"incarnation":' || incarnation || ',"next_event":' || next_event || '}' FROM follower;
DROP TABLE follower;

-- A replaced signing secret, wrapped. Webhooks carry its signature too, until it expires.
CREATE TABLE former_secret (touchpoint TEXT NOT NULL PRIMARY KEY, secret BLOB NOT NULL, expires_at BIGINT NOT NULL);
