-- Rules, the log of their runs, and what their watches keep.

CREATE TABLE rule (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  name TEXT NOT NULL,
  event TEXT NOT NULL, -- the word of its trigger
  content TEXT NOT NULL, -- the whole rule, with ids for its connections
  is_enabled BIGINT NOT NULL,
  is_manual BIGINT NOT NULL, -- agents may run it
  position BIGINT NOT NULL,
  revision BIGINT NOT NULL,
  armed_at BIGINT NOT NULL, -- when it was last enabled, or got another trigger: nothing earlier fires it
  changed_at BIGINT NOT NULL,
  changed_by TEXT NOT NULL
);
CREATE INDEX rule_by_event ON rule (domain, event, is_enabled);

-- One run of a rule, or of a flow's step. Ids sort by time.
CREATE TABLE firing (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  rule TEXT NOT NULL, -- or empty, for a flow's step
  flow TEXT NOT NULL,
  name TEXT NOT NULL, -- the rule's or the flow's, as it was
  event TEXT NOT NULL, -- the word of a trigger, `manual` or `flow`
  conversation TEXT NOT NULL, -- empty for a queue
  customer TEXT NOT NULL, -- the root contact, or the thread's key of consent; for the bound against loops
  occasion TEXT NOT NULL,
  fired_at BIGINT NOT NULL,
  fired_by TEXT NOT NULL, -- the name of the user who ran it by hand
  turn BIGINT, -- that of the flow's run that waits for it
  state TEXT NOT NULL, -- waiting while a deed does; then failed or unclear if one is, else done; or stopped
  cause TEXT NOT NULL, -- only without deeds
  detail BLOB NOT NULL, -- the error of its condition; sealed like a deed's BLOBs
  variables BLOB NOT NULL -- those of its flow's run
);
CREATE INDEX firing_by_domain ON firing (domain, id);
CREATE INDEX firing_by_state ON firing (domain, state, id);
CREATE INDEX firing_by_rule_and_state ON firing (rule, state, id);
CREATE INDEX firing_by_rule ON firing (rule, id);
CREATE INDEX firing_by_conversation ON firing (conversation, id);
CREATE INDEX firing_by_customer ON firing (customer, rule, fired_at);

-- One action of a firing. Its BLOBs are under the contact's key, and empty while there is nothing to keep.
CREATE TABLE deed (
  id TEXT NOT NULL PRIMARY KEY,
  firing TEXT NOT NULL,
  position BIGINT NOT NULL, -- from 0
  domain TEXT NOT NULL,
  rule TEXT NOT NULL,
  conversation TEXT NOT NULL,
  connection TEXT NOT NULL, -- empty for a tag, a priority or a note
  kind TEXT NOT NULL,
  action TEXT NOT NULL,
  state TEXT NOT NULL, -- waiting, done, failed or unclear
  cause TEXT NOT NULL DEFAULT '', -- of its last setback
  job TEXT NOT NULL DEFAULT '', -- while it waits; job.due_at is its next try
  waits_for TEXT NOT NULL DEFAULT '', -- an earlier deed of its firing
  edition BIGINT NOT NULL DEFAULT 0, -- counts the retries with a changed action
  tries BIGINT NOT NULL DEFAULT 0,
  queued_at BIGINT NOT NULL, -- when it was made, or last retried by hand
  ended_at BIGINT,
  detail BLOB NOT NULL, -- of its last setback: a service may quote the customer
  request BLOB NOT NULL,
  exchanges BLOB NOT NULL -- its last ones
);
CREATE UNIQUE INDEX deed_by_firing ON deed (firing, position);
CREATE INDEX deed_by_conversation ON deed (conversation);
CREATE INDEX deed_by_connection ON deed (connection, firing);
CREATE INDEX deed_by_rule ON deed (rule, connection, firing);
CREATE INDEX deed_by_state ON deed (connection, state, firing);

-- The number of a rule's firings in an hour since 1970.
CREATE TABLE rule_hour (
  rule TEXT NOT NULL,
  hour BIGINT NOT NULL,
  firings BIGINT NOT NULL,
  PRIMARY KEY (rule, hour)
) WITHOUT ROWID;

-- A conversation's ticket, case or thread in Slack.
CREATE TABLE outside_link (
  conversation TEXT NOT NULL,
  connection TEXT NOT NULL,
  place TEXT NOT NULL, -- tells the threads in several channels apart
  kind TEXT NOT NULL, -- that of its action
  id TEXT NOT NULL,
  url TEXT NOT NULL,
  made_at BIGINT NOT NULL,
  PRIMARY KEY (conversation, connection, place)
) WITHOUT ROWID;

-- A queue has passed a rule's threshold.
CREATE TABLE queue_alarm (
  rule TEXT NOT NULL,
  queue TEXT NOT NULL,
  raised_at BIGINT NOT NULL,
  has_fallen BIGINT NOT NULL, -- it has been below since
  PRIMARY KEY (rule, queue)
) WITHOUT ROWID;

ALTER TABLE conversation ADD COLUMN overdue_since BIGINT NOT NULL DEFAULT 0; -- the last wait that was overdue
ALTER TABLE conversation ADD COLUMN overdue_s BIGINT NOT NULL DEFAULT 0; -- the greatest limit that it has passed
CREATE INDEX conversation_by_wait ON conversation (domain, waits_since, overdue_since, overdue_s)
  WHERE waits_since IS NOT NULL;
ALTER TABLE conversation ADD COLUMN is_enquiry BIGINT NOT NULL DEFAULT 0; -- an agent's question to a queue; it fires no rule
ALTER TABLE conversation ADD COLUMN transfer_to TEXT NOT NULL DEFAULT ''; -- the queue, agent or domain of one under way
ALTER TABLE conversation ADD COLUMN given_priority BIGINT; -- an action's; the cluster gets it at each wait

ALTER TABLE job ADD COLUMN yields_at BIGINT; -- while it is held: from then on, later jobs pass it
ALTER TABLE job ADD COLUMN is_quiet BIGINT NOT NULL DEFAULT 0; -- its delays are reported elsewhere
