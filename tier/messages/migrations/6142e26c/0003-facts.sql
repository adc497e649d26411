-- Facts for reports. They hold no personal data of customers, and outlast erasure. NULL is not known, or not yet.

-- A queue's measure of service. short_abandon_ms is NULL until it has been read from the cluster.
ALTER TABLE resource ADD COLUMN target_ms BIGINT;
ALTER TABLE resource ADD COLUMN target_percent BIGINT;
ALTER TABLE resource ADD COLUMN short_abandon_ms BIGINT;

ALTER TABLE leg ADD COLUMN channel TEXT NOT NULL DEFAULT '';
ALTER TABLE leg ADD COLUMN touchpoint TEXT NOT NULL DEFAULT '';
ALTER TABLE leg ADD COLUMN origin TEXT NOT NULL DEFAULT '';
ALTER TABLE leg ADD COLUMN priority BIGINT; -- at its beginning
ALTER TABLE leg ADD COLUMN target_ms BIGINT;
ALTER TABLE leg ADD COLUMN target_percent BIGINT;
ALTER TABLE leg ADD COLUMN short_abandon_ms BIGINT;
ALTER TABLE leg ADD COLUMN contact_ended_at BIGINT; -- the rest is wrap-up
ALTER TABLE leg ADD COLUMN has_gap BIGINT NOT NULL DEFAULT 0; -- events or messages may be missing
-- Set at its end.
ALTER TABLE leg ADD COLUMN first_reply_at BIGINT;
ALTER TABLE leg ADD COLUMN customer_messages BIGINT;
ALTER TABLE leg ADD COLUMN agent_messages BIGINT;
-- The time within its queue's opening hours: until the answer, the first reply, and the end.
ALTER TABLE leg ADD COLUMN business_wait_ms BIGINT;
ALTER TABLE leg ADD COLUMN business_reply_ms BIGINT;
ALTER TABLE leg ADD COLUMN business_ms BIGINT;

UPDATE leg SET channel = c.channel, touchpoint = c.touchpoint, origin = c.origin,
  has_gap = CASE WHEN leg.ended_at IS NULL THEN 1 ELSE 0 END
FROM conversation c WHERE c.id = leg.conversation;

CREATE TABLE offer (
  conversation TEXT NOT NULL,
  id TEXT NOT NULL, -- the cluster's
  part BIGINT NOT NULL,
  domain TEXT NOT NULL,
  queue TEXT NOT NULL,
  agent TEXT NOT NULL,
  is_from_colleague BIGINT NOT NULL, -- a consultation, or a transfer to this agent
  offered_at BIGINT NOT NULL,
  ended_at BIGINT,
  outcome TEXT NOT NULL DEFAULT '',
  reason TEXT NOT NULL DEFAULT '',
  PRIMARY KEY (conversation, id)
) WITHOUT ROWID;
CREATE INDEX offer_by_time ON offer (domain, offered_at);
CREATE INDEX offer_ringing ON offer (domain, id) WHERE ended_at IS NULL;

-- A span in which an agent's session and presence stayed the same.
CREATE TABLE presence (
  agent TEXT NOT NULL,
  number BIGINT NOT NULL,
  domain TEXT NOT NULL,
  online BIGINT NOT NULL,
  intent TEXT NOT NULL, -- available, draining or unavailable
  reason TEXT NOT NULL,
  began_at BIGINT NOT NULL,
  ended_at BIGINT,
  has_gap BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (agent, number)
) WITHOUT ROWID;
CREATE INDEX presence_by_end ON presence (domain, ended_at);

-- A span outside a queue's opening hours.
CREATE TABLE closure (
  queue TEXT NOT NULL,
  began_at BIGINT NOT NULL,
  domain TEXT NOT NULL,
  ended_at BIGINT,
  PRIMARY KEY (queue, began_at)
) WITHOUT ROWID;
INSERT INTO closure (queue, began_at, domain)
SELECT id, 0, domain FROM resource WHERE kind = 'queue' AND online = 0 AND deleted = 0;

-- A message that a customer, an agent or a bot wrote, without its text. Its queue and agent are those of its leg.
CREATE TABLE traffic (
  conversation TEXT NOT NULL,
  number BIGINT NOT NULL,
  part BIGINT NOT NULL,
  domain TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  channel TEXT NOT NULL,
  sent_at BIGINT NOT NULL,
  author TEXT NOT NULL,
  is_earlier BIGINT NOT NULL, -- an app brought it along from before the conversation
  has_file BIGINT NOT NULL,
  reply_ms BIGINT, -- of an agent's message: the age of the customer's oldest unanswered one
  PRIMARY KEY (conversation, number)
) WITHOUT ROWID;
INSERT INTO traffic (conversation, number, part, domain, touchpoint, channel, sent_at, author, is_earlier, has_file)
SELECT c.id, m.number, (SELECT COUNT(*) + 1 FROM leg WHERE conversation = c.id AND ended_at < m.sent_at),
  c.domain, c.touchpoint, c.channel, m.sent_at, m.author, CASE WHEN m.kind = 'earlier' THEN 1 ELSE 0 END,
  (SELECT COUNT(*) FROM file WHERE thread = m.thread AND number = m.number)
FROM message m JOIN conversation c ON c.id = m.conversation WHERE m.kind IN ('text', 'earlier');
CREATE INDEX traffic_by_time ON traffic (domain, sent_at);
