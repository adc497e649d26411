-- Channels that an outside provider carries. A fingerprint is a keyed hash.

ALTER TABLE entrance ADD COLUMN connector TEXT NOT NULL DEFAULT '';
UPDATE entrance SET connector = channel;

-- A connector's passwords and tokens, wrapped.
CREATE TABLE credential (touchpoint TEXT NOT NULL PRIMARY KEY, sealed BLOB NOT NULL);

ALTER TABLE thread ADD COLUMN last_change BIGINT NOT NULL DEFAULT 0; -- counts the changes of its messages
ALTER TABLE thread ADD COLUMN customer_at BIGINT; -- the sender's time of the customer's newest message
ALTER TABLE thread ADD COLUMN address TEXT NOT NULL DEFAULT ''; -- the key of its consent
CREATE INDEX thread_by_address ON thread (address) WHERE address <> '';

-- A provider's id of a message, for repeats, statuses and references.
CREATE TABLE provider_id (
  id TEXT NOT NULL PRIMARY KEY, -- the fingerprint of the touchpoint and that id
  thread TEXT NOT NULL,
  number BIGINT NOT NULL
) WITHOUT ROWID;
CREATE INDEX provider_id_by_message ON provider_id (thread, number);

-- The state of a message that has changed since it was stored.
CREATE TABLE delivery (
  thread TEXT NOT NULL,
  number BIGINT NOT NULL,
  change BIGINT NOT NULL, -- the thread's count at its last change
  state TEXT NOT NULL,
  cause TEXT NOT NULL,
  detail TEXT NOT NULL,
  PRIMARY KEY (thread, number)
) WITHOUT ROWID;

-- A status that came before the answer to its send.
CREATE TABLE early_status (
  id TEXT NOT NULL, -- as in provider_id
  state TEXT NOT NULL,
  cause TEXT NOT NULL,
  detail TEXT NOT NULL,
  came_at BIGINT NOT NULL,
  PRIMARY KEY (id, state)
) WITHOUT ROWID;

-- A customer's last wish about messages. It outlasts erasure.
CREATE TABLE consent (
  address TEXT NOT NULL PRIMARY KEY, -- the fingerprint of the account, the channel and the address
  is_allowed BIGINT NOT NULL,
  given_at BIGINT NOT NULL
) WITHOUT ROWID;

-- How a touchpoint's exchanges with the outside go, in one direction.
CREATE TABLE health (
  touchpoint TEXT NOT NULL,
  direction TEXT NOT NULL,
  successes BIGINT NOT NULL DEFAULT 0,
  failures BIGINT NOT NULL DEFAULT 0,
  succeeded_at BIGINT,
  failing_since BIGINT,
  failures_in_a_row BIGINT NOT NULL DEFAULT 0,
  is_lasting BIGINT NOT NULL DEFAULT 0,
  cause TEXT NOT NULL DEFAULT '',
  detail TEXT NOT NULL DEFAULT '',
  PRIMARY KEY (touchpoint, direction)
) WITHOUT ROWID;

-- Its last exchanges. Successes and failures each have a ring of slots, so that neither pushes the other out.
CREATE TABLE exchange (
  touchpoint TEXT NOT NULL,
  direction TEXT NOT NULL,
  has_failed BIGINT NOT NULL,
  slot BIGINT NOT NULL,
  made_at BIGINT NOT NULL,
  kind TEXT NOT NULL,
  cause TEXT NOT NULL,
  detail TEXT NOT NULL,
  PRIMARY KEY (touchpoint, direction, has_failed, slot)
) WITHOUT ROWID;
