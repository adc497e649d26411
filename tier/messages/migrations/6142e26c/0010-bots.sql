-- Virtual agents, and the questions that they could not answer.

CREATE TABLE bot (
  id TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  name TEXT NOT NULL,
  revision TEXT NOT NULL, -- a new id with each change, so none comes twice after a restore
  settings TEXT NOT NULL, -- JSON
  answer_count BIGINT NOT NULL,
  example_count BIGINT NOT NULL,
  failure TEXT NOT NULL DEFAULT 'null', -- JSON: the last one
  failed_at BIGINT,
  is_failing BIGINT NOT NULL DEFAULT 0, -- 1 until a turn succeeds
  knowledge TEXT NOT NULL -- JSON: answers and examples
);
CREATE UNIQUE INDEX bot_by_name ON bot (domain, name);

-- The key of a bot's server, or the secret that signs its webhooks.
CREATE TABLE bot_secret (bot TEXT NOT NULL PRIMARY KEY, sealed BLOB NOT NULL);

-- A customer's message. Its text stays in the message, and so goes with it.
CREATE TABLE unanswered (
  thread TEXT NOT NULL,
  number BIGINT NOT NULL,
  bot TEXT NOT NULL,
  asked_at BIGINT NOT NULL,
  PRIMARY KEY (thread, number, bot)
) WITHOUT ROWID;
CREATE INDEX unanswered_by_bot ON unanswered (bot, asked_at);
