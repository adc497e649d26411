-- The keys and jobs of the reporting API.

-- A revoked key stays, so that the audit log can name it.
CREATE TABLE report_key (
  id TEXT PRIMARY KEY,
  domain TEXT NOT NULL,
  name TEXT NOT NULL,
  hash TEXT NOT NULL, -- of its secret
  ending TEXT NOT NULL, -- the secret's last characters, by which a person tells it from another
  access TEXT NOT NULL, -- figures or customers
  queues TEXT NOT NULL, -- JSON; empty: all
  made_at BIGINT NOT NULL,
  used_at BIGINT, -- to the minute
  revoked_at BIGINT
);
CREATE UNIQUE INDEX report_key_by_hash ON report_key (hash);

-- The request for a data set's file. The file is written when it is fetched, and never stored.
CREATE TABLE report_job (
  id TEXT PRIMARY KEY,
  report_key TEXT NOT NULL,
  request TEXT NOT NULL, -- JSON
  made_at BIGINT NOT NULL
);
CREATE INDEX report_job_by_key ON report_job (report_key, made_at);
