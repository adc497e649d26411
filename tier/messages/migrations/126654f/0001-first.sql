-- Times are Unix milliseconds, flags are 0 or 1, lists are JSON. An absent text is empty; only times are NULL.
-- BLOB columns are sealed. src/schema.rs adapts the types for PostgreSQL.

-- The key of visitors' tickets, wrapped. The master key that opens it is the one in use.
CREATE TABLE key_check (id BIGINT NOT NULL PRIMARY KEY, sealed BLOB NOT NULL);

CREATE TABLE account (id TEXT NOT NULL PRIMARY KEY, name TEXT NOT NULL, last_visitor BIGINT NOT NULL DEFAULT 0);

CREATE TABLE domain (
  id TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  name TEXT NOT NULL,
  settings TEXT NOT NULL DEFAULT '{}'
);

-- The position in a domain's events, and the instance that follows them.
CREATE TABLE follower (
  domain TEXT NOT NULL PRIMARY KEY,
  instance TEXT NOT NULL DEFAULT '',
  leased_until BIGINT NOT NULL DEFAULT 0,
  incarnation BIGINT NOT NULL DEFAULT 0,
  next_event BIGINT NOT NULL DEFAULT 0,
  lag_ms BIGINT NOT NULL DEFAULT 0
);

-- A copy of the cluster's queues, agents and touchpoints. Deleted ones keep their names for the history.
CREATE TABLE resource (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  kind TEXT NOT NULL,
  name TEXT NOT NULL,
  queues TEXT NOT NULL,
  dispositions TEXT NOT NULL,
  disposition_required BIGINT NOT NULL,
  presence TEXT NOT NULL,
  online BIGINT NOT NULL, -- an agent has a session, a queue is within its hours
  deleted BIGINT NOT NULL
);
CREATE INDEX resource_by_domain ON resource (domain, kind, id);

-- A way in: the chat widget or the app of a touchpoint.
CREATE TABLE entrance (
  touchpoint TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  domain TEXT NOT NULL,
  channel TEXT NOT NULL,
  public_key TEXT NOT NULL UNIQUE,
  api_key_hash TEXT NOT NULL UNIQUE,
  secret BLOB NOT NULL,
  settings TEXT NOT NULL,
  last_position BIGINT NOT NULL DEFAULT 0
);

CREATE TABLE contact (
  id TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  visitor BIGINT NOT NULL, -- shown while the name is empty
  name TEXT NOT NULL,
  link TEXT NOT NULL DEFAULT '',
  properties BLOB NOT NULL,
  merged_into TEXT NOT NULL DEFAULT '',
  root TEXT NOT NULL, -- the end of the chain of merges, or the contact itself
  wrapped_key BLOB NOT NULL
);
CREATE INDEX contact_by_root ON contact (root);

CREATE TABLE address (
  account TEXT NOT NULL,
  kind TEXT NOT NULL,
  normal TEXT NOT NULL,
  typed TEXT NOT NULL,
  contact TEXT NOT NULL,
  PRIMARY KEY (account, kind, normal)
) WITHOUT ROWID;
CREATE INDEX address_by_contact ON address (contact);

-- The search index of root contacts. `words` repeats the name, for queries of several words.
CREATE TABLE term (
  account TEXT NOT NULL,
  term TEXT NOT NULL,
  contact TEXT NOT NULL,
  words TEXT NOT NULL,
  PRIMARY KEY (account, term, contact, words)
) WITHOUT ROWID;
CREATE INDEX term_by_contact ON term (contact);

CREATE TABLE thread (
  id TEXT NOT NULL PRIMARY KEY,
  handle TEXT NOT NULL UNIQUE, -- a hash of the touchpoint and the customer's name for the thread
  touchpoint TEXT NOT NULL,
  contact TEXT NOT NULL,
  details BLOB NOT NULL,
  last_number BIGINT NOT NULL DEFAULT 0,
  delivered_number BIGINT NOT NULL DEFAULT 0,
  read_number BIGINT NOT NULL DEFAULT 0,
  conversation TEXT NOT NULL DEFAULT '', -- the latest
  open BIGINT NOT NULL DEFAULT 0 -- that conversation takes the customer's messages
);
CREATE INDEX thread_by_contact ON thread (contact);

CREATE TABLE conversation (
  id TEXT NOT NULL PRIMARY KEY,
  thread TEXT NOT NULL,
  contact TEXT NOT NULL,
  domain TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  channel TEXT NOT NULL,
  origin TEXT NOT NULL, -- inbound, outbound, or external: started at the cluster by another service
  routing TEXT NOT NULL DEFAULT '', -- the cluster's id
  hop BIGINT NOT NULL DEFAULT 0, -- its transfers when it got that id
  continues TEXT NOT NULL,
  details BLOB NOT NULL, -- the thread's, as they were during this conversation
  stage TEXT NOT NULL DEFAULT 'starting',
  owner TEXT NOT NULL DEFAULT '',
  agent TEXT NOT NULL DEFAULT '', -- the present or last owner
  queue TEXT NOT NULL DEFAULT '',
  queues TEXT NOT NULL DEFAULT '[]',
  priority BIGINT NOT NULL DEFAULT 0,
  started_at BIGINT NOT NULL,
  wrap_up_until BIGINT,
  ended_at BIGINT,
  ending TEXT NOT NULL DEFAULT '',
  disposition TEXT NOT NULL DEFAULT '',
  last_text BIGINT NOT NULL DEFAULT 0, -- the number of the message that lists show
  idle_due BIGINT,
  idle BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX conversation_by_routing ON conversation (routing) WHERE ended_at IS NULL;
CREATE INDEX conversation_by_owner ON conversation (owner) WHERE ended_at IS NULL;
CREATE INDEX conversation_by_age ON conversation (domain, started_at, id) WHERE ended_at IS NULL;
CREATE INDEX conversation_by_end ON conversation (domain, ended_at, id) WHERE ended_at IS NOT NULL;
CREATE INDEX conversation_by_contact ON conversation (contact);
CREATE INDEX conversation_by_idle_due ON conversation (idle_due) WHERE idle_due IS NOT NULL;

-- One wait and the work of one agent. A transfer begins the next leg.
CREATE TABLE leg (
  conversation TEXT NOT NULL,
  part BIGINT NOT NULL,
  domain TEXT NOT NULL,
  queue TEXT NOT NULL,
  agent TEXT NOT NULL DEFAULT '',
  waiting_at BIGINT NOT NULL,
  offered_at BIGINT,
  answered_at BIGINT,
  ended_at BIGINT,
  outcome TEXT NOT NULL DEFAULT '',
  disposition TEXT NOT NULL DEFAULT '',
  PRIMARY KEY (conversation, part)
) WITHOUT ROWID;
CREATE INDEX leg_by_time ON leg (domain, waiting_at);

CREATE TABLE message (
  thread TEXT NOT NULL,
  number BIGINT NOT NULL,
  conversation TEXT NOT NULL,
  sent_at BIGINT NOT NULL,
  author TEXT NOT NULL, -- customer, agent, bot or system
  kind TEXT NOT NULL, -- text, earlier, notice; note and event are hidden from customers
  sender_id TEXT NOT NULL, -- a repeated one adds nothing
  body BLOB NOT NULL,
  PRIMARY KEY (thread, number)
) WITHOUT ROWID;
CREATE UNIQUE INDEX message_by_sender_id ON message (thread, author, sender_id) WHERE sender_id <> '';

CREATE TABLE file (thread TEXT NOT NULL, number BIGINT NOT NULL, bytes BLOB NOT NULL, PRIMARY KEY (thread, number));

CREATE TABLE seen (
  conversation TEXT NOT NULL,
  agent TEXT NOT NULL,
  number BIGINT NOT NULL,
  PRIMARY KEY (conversation, agent)
) WITHOUT ROWID;

-- The messages for an app, in the order of their commits.
CREATE TABLE feed (
  touchpoint TEXT NOT NULL,
  position BIGINT NOT NULL,
  thread TEXT NOT NULL,
  number BIGINT NOT NULL,
  PRIMARY KEY (touchpoint, position)
) WITHOUT ROWID;
CREATE INDEX feed_by_message ON feed (thread, number);

CREATE TABLE outbox (
  id TEXT NOT NULL PRIMARY KEY,
  lane TEXT NOT NULL,
  thread TEXT NOT NULL,
  position BIGINT NOT NULL,
  conversation TEXT NOT NULL,
  task TEXT NOT NULL,
  request_id TEXT NOT NULL,
  created_at BIGINT NOT NULL,
  due_at BIGINT NOT NULL,
  attempts BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX outbox_by_due ON outbox (lane, due_at);
CREATE INDEX outbox_by_thread ON outbox (thread, lane, position);

CREATE TABLE template (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  collection TEXT NOT NULL,
  name TEXT NOT NULL,
  texts TEXT NOT NULL,
  UNIQUE (domain, collection, name)
);

CREATE TABLE staff (
  id TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  email TEXT NOT NULL UNIQUE,
  name TEXT NOT NULL,
  role TEXT NOT NULL,
  agent TEXT NOT NULL,
  domains TEXT NOT NULL,
  queues TEXT NOT NULL,
  disabled BIGINT NOT NULL,
  password_hash TEXT NOT NULL DEFAULT ''
);
CREATE UNIQUE INDEX staff_by_agent ON staff (agent) WHERE agent <> '';

CREATE TABLE session (
  id TEXT NOT NULL PRIMARY KEY, -- the hash of the cookie
  staff TEXT NOT NULL,
  browser TEXT NOT NULL,
  created_at BIGINT NOT NULL,
  expires_at BIGINT NOT NULL
);
CREATE INDEX session_by_staff ON session (staff);

-- A link that signs a user in, or sets up an account: then `staff` is the account's id, or empty for any.
CREATE TABLE link (id TEXT NOT NULL PRIMARY KEY, staff TEXT NOT NULL, uses BIGINT NOT NULL, expires_at BIGINT NOT NULL);

-- The browser window that is an agent's desk. `socket` is empty once it has left.
CREATE TABLE desk (agent TEXT NOT NULL PRIMARY KEY, window_id TEXT NOT NULL, socket TEXT NOT NULL, claimed_at BIGINT NOT NULL);

-- Administrative acts. `outcome` is empty until it is known.
CREATE TABLE audit (
  id TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  made_at BIGINT NOT NULL,
  actor TEXT NOT NULL,
  action TEXT NOT NULL,
  subject TEXT NOT NULL,
  outcome TEXT NOT NULL DEFAULT ''
);
CREATE INDEX audit_by_account ON audit (account, id);

-- Wrong passwords in a row, by a hash of the e-mail address and the client's address.
CREATE TABLE guess (id TEXT NOT NULL PRIMARY KEY, failures BIGINT NOT NULL, failed_at BIGINT NOT NULL);
