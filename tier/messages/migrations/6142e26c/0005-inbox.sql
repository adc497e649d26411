-- The conversations in each queue's inbox, oldest first.
CREATE TABLE conversation_queue (
  queue TEXT NOT NULL,
  started_at BIGINT NOT NULL,
  conversation TEXT NOT NULL,
  channel TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  PRIMARY KEY (queue, started_at, conversation)
) WITHOUT ROWID;

-- Their number for each list of queues, so that one in several inboxes counts once.
CREATE TABLE inbox_count (
  domain TEXT NOT NULL,
  queues TEXT NOT NULL,
  channel TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  waiting BIGINT NOT NULL,
  PRIMARY KEY (domain, queues, channel, touchpoint)
) WITHOUT ROWID;

INSERT INTO inbox_count (domain, queues, channel, touchpoint, waiting)
SELECT domain, queues, channel, touchpoint, COUNT(*) FROM conversation
WHERE ended_at IS NULL AND stage = 'inbox' GROUP BY domain, queues, channel, touchpoint;
