-- Flows, their versions and their runs.

CREATE TABLE flow (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  name TEXT NOT NULL,
  draft TEXT NOT NULL,
  revision BIGINT NOT NULL, -- counts the changes of the draft
  published TEXT NOT NULL DEFAULT '', -- the version that new runs take; all others are archived
  changed_at BIGINT NOT NULL,
  changed_by TEXT NOT NULL,
  UNIQUE (domain, name)
);

-- A version never changes.
CREATE TABLE flow_version (
  id TEXT NOT NULL PRIMARY KEY,
  flow TEXT NOT NULL,
  number BIGINT NOT NULL,
  content TEXT NOT NULL,
  bindings TEXT NOT NULL, -- the ids that its names had, so that a rename does not break it
  published_at BIGINT NOT NULL,
  published_by TEXT NOT NULL,
  UNIQUE (flow, number)
);

-- A server that look-ups ask, with its secret, wrapped.
CREATE TABLE connection (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  name TEXT NOT NULL,
  address TEXT NOT NULL,
  header TEXT NOT NULL,
  has_secret BIGINT NOT NULL,
  secret BLOB NOT NULL,
  UNIQUE (domain, name)
);

ALTER TABLE conversation ADD COLUMN has_run BIGINT NOT NULL DEFAULT 0;

CREATE TABLE run (
  conversation TEXT NOT NULL PRIMARY KEY,
  flow TEXT NOT NULL,
  version TEXT NOT NULL,
  sub_versions TEXT NOT NULL, -- those of its sub-flows, by name
  turn BIGINT NOT NULL,
  start TEXT NOT NULL, -- its last start at the cluster
  started_at BIGINT NOT NULL,
  due_at BIGINT,
  ended_at BIGINT,
  state BLOB NOT NULL
);
CREATE INDEX run_by_flow ON run (flow, started_at);
CREATE INDEX run_by_version ON run (version) WHERE ended_at IS NULL;
CREATE INDEX run_by_due ON run (due_at) WHERE due_at IS NOT NULL;

-- A fact: a run has left a step. The exit is empty where the run or its sub-flow ended.
CREATE TABLE passage (
  conversation TEXT NOT NULL,
  position BIGINT NOT NULL,
  domain TEXT NOT NULL,
  flow TEXT NOT NULL,
  step TEXT NOT NULL,
  exit TEXT NOT NULL,
  passed_at BIGINT NOT NULL,
  PRIMARY KEY (conversation, position)
) WITHOUT ROWID;
CREATE INDEX passage_by_flow ON passage (flow, passed_at);
CREATE INDEX passage_by_time ON passage (domain, passed_at);
