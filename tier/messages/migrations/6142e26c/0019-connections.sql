-- Connections, for rules and flows alike. No release has had the former table.

DROP TABLE connection;

CREATE TABLE connection (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  name TEXT NOT NULL,
  service TEXT NOT NULL,
  settings TEXT NOT NULL,
  credentials BLOB NOT NULL, -- under the master key
  shows_records BIGINT NOT NULL, -- whether desks look for their contacts there
  paused_until BIGINT, -- the end of a rest that the service has asked for
  UNIQUE (domain, name)
);

-- The health of a connection, or of one action of a rule. It is written only when it changes.
CREATE TABLE automation_health (
  subject TEXT NOT NULL, -- the connection or rule
  position BIGINT NOT NULL, -- of the action; 0 for a connection
  succeeded_at BIGINT, -- to the minute
  failing_since BIGINT,
  failures_in_a_row BIGINT NOT NULL, -- counted only as far as it matters
  is_lasting BIGINT NOT NULL, -- administrators have a notice
  cause TEXT NOT NULL,
  detail TEXT NOT NULL,
  warned_at BIGINT, -- the time of the last mail to administrators
  PRIMARY KEY (subject, position)
) WITHOUT ROWID;
