-- The sums of facts, and the facts that reports need beside legs. NULL is not known, or not yet.

ALTER TABLE resource ADD COLUMN capacity BIGINT; -- an agent's points
ALTER TABLE presence ADD COLUMN capacity BIGINT;

ALTER TABLE leg ADD COLUMN points BIGINT; -- of its agent's capacity, when it was accepted
-- Its handling, with each moment divided by the legs that its agent had then. While it is open, up to shared_until.
ALTER TABLE leg ADD COLUMN shared_ms BIGINT;
ALTER TABLE leg ADD COLUMN shared_until BIGINT;
-- Of a conversation's last leg: the time since the conversation's start, and its part within this queue's hours.
ALTER TABLE leg ADD COLUMN resolution_ms BIGINT;
ALTER TABLE leg ADD COLUMN business_resolution_ms BIGINT;

-- The legs and spans that overlap an hour: short ones are found by their time, the others here.
CREATE INDEX leg_open ON leg (domain, agent) WHERE ended_at IS NULL AND answered_at IS NOT NULL;
CREATE INDEX leg_long ON leg (domain, ended_at, answered_at) WHERE ended_at - waiting_at > 3600000;
CREATE INDEX presence_long ON presence (domain, ended_at, began_at) WHERE ended_at - began_at > 86400000;

-- Of a leg's first reply: the leg's business time so far. A message does not write its leg, whose row another thread's may lock.
ALTER TABLE traffic ADD COLUMN business_ms BIGINT;
ALTER TABLE traffic ADD COLUMN has_provider BIGINT NOT NULL DEFAULT 0; -- a provider carries it to the customer
ALTER TABLE traffic ADD COLUMN failure TEXT NOT NULL DEFAULT ''; -- the cause, while its delivery has failed
UPDATE traffic SET has_provider = 1, failure = CASE WHEN d.state = 'failed' THEN d.cause ELSE '' END
FROM delivery d JOIN message m ON m.thread = d.thread AND m.number = d.number
WHERE traffic.conversation = m.conversation AND traffic.number = m.number
  AND d.state <> 'received' AND m.author <> 'customer';

-- A tag of a conversation. Unlike `tag`, it outlasts erasure.
CREATE TABLE tagging (
  conversation TEXT NOT NULL,
  name TEXT NOT NULL,
  domain TEXT NOT NULL,
  tagged_at BIGINT NOT NULL,
  PRIMARY KEY (conversation, name)
) WITHOUT ROWID;
INSERT INTO tagging (conversation, name, domain, tagged_at)
SELECT c.id, tag.name, c.domain, c.started_at FROM tag JOIN conversation c ON c.id = tag.conversation;
CREATE INDEX tagging_by_time ON tagging (domain, tagged_at);

-- A customer was asked for a rating. Unlike `rating_request`, it outlasts erasure.
CREATE TABLE survey (
  conversation TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  agent TEXT NOT NULL, -- the last owner
  queue TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  channel TEXT NOT NULL,
  asked_at BIGINT NOT NULL
) WITHOUT ROWID;
INSERT INTO survey (conversation, domain, agent, queue, touchpoint, channel, asked_at)
SELECT c.id, c.domain, c.agent, c.queue, c.touchpoint, c.channel, r.asked_at
FROM rating_request r JOIN conversation c ON c.id = r.conversation;
CREATE INDEX survey_by_time ON survey (domain, asked_at);

-- A run of a flow. Unlike `run`, it outlasts erasure. Its queue is that of the conversation's first leg.
CREATE TABLE journey (
  conversation TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  flow TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  channel TEXT NOT NULL,
  began_at BIGINT NOT NULL,
  ended_at BIGINT,
  outcome TEXT NOT NULL DEFAULT '' -- assigned, closed, fallback, left or unknown
) WITHOUT ROWID;
INSERT INTO journey (conversation, domain, flow, touchpoint, channel, began_at, ended_at, outcome)
SELECT c.id, c.domain, r.flow, c.touchpoint, c.channel, r.started_at, r.ended_at,
  CASE WHEN r.ended_at IS NULL THEN '' ELSE 'unknown' END
FROM run r JOIN conversation c ON c.id = r.conversation;
CREATE INDEX journey_by_time ON journey (domain, began_at);

-- A run's stay at a bot's step, once it is over.
CREATE TABLE bot_talk (
  conversation TEXT NOT NULL,
  position BIGINT NOT NULL, -- as in passage
  domain TEXT NOT NULL,
  flow TEXT NOT NULL, -- the run's main flow
  bot TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  channel TEXT NOT NULL,
  began_at BIGINT NOT NULL,
  ended_at BIGINT NOT NULL,
  outcome TEXT NOT NULL, -- solved, handed_over, left or failed
  PRIMARY KEY (conversation, position)
) WITHOUT ROWID;
CREATE INDEX bot_talk_by_time ON bot_talk (domain, began_at);

-- Facts of this time have changed, and their sums are due. Writers only add rows, so none waits for another.
CREATE TABLE fact_change (
  domain TEXT NOT NULL,
  id TEXT NOT NULL,
  fact TEXT NOT NULL, -- a table's name
  first_at BIGINT NOT NULL,
  last_at BIGINT NOT NULL,
  is_bulk BIGINT NOT NULL DEFAULT 0, -- answers about that time are incomplete meanwhile
  PRIMARY KEY (domain, id)
) WITHOUT ROWID;

-- The sums of one kind of fact in an hour or a day of UTC, by some dimensions. The bytes are not sealed: they hold no more
-- than facts do. reports/src/sums/layout.rs describes them.
CREATE TABLE fact_sum (
  domain TEXT NOT NULL,
  fact TEXT NOT NULL,
  cut BIGINT NOT NULL, -- its number among the fact's cuts, which tells span and dimensions
  began_at BIGINT NOT NULL,
  format BIGINT NOT NULL,
  cells BLOB NOT NULL,
  spreads BLOB NOT NULL,
  PRIMARY KEY (domain, fact, cut, began_at)
);

-- The progress of a domain's sums. Without its row they are built anew.
CREATE TABLE sum_state (
  domain TEXT NOT NULL PRIMARY KEY,
  format BIGINT NOT NULL,
  as_of BIGINT NOT NULL,
  turn BIGINT NOT NULL -- counts the writes, so that of two writers the one with older facts fails
);
