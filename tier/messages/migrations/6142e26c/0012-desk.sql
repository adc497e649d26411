-- An agent's day: waiting customers, snoozes, tags, mentions, blocks, and the search for words.

ALTER TABLE conversation ADD COLUMN waits_since BIGINT; -- the customer's first message that has no answer
ALTER TABLE conversation ADD COLUMN answered_at BIGINT; -- the last answer, while the customer has been silent since
ALTER TABLE conversation ADD COLUMN warned_at BIGINT; -- the warning about that silence
ALTER TABLE conversation ADD COLUMN snoozed_until BIGINT;
CREATE INDEX conversation_by_snooze ON conversation (snoozed_until) WHERE snoozed_until IS NOT NULL;

UPDATE conversation SET waits_since = (
  SELECT MIN(m.sent_at) FROM message m
  WHERE m.thread = conversation.thread AND m.conversation = conversation.id AND m.author = 'customer' AND m.kind = 'text'
    AND NOT EXISTS (SELECT 1 FROM message later
      WHERE later.thread = m.thread AND later.number > m.number AND later.author = 'agent' AND later.kind = 'text'))
WHERE ended_at IS NULL AND stage NOT IN ('flow', 'wrapping');

CREATE TABLE tag (conversation TEXT NOT NULL, name TEXT NOT NULL, PRIMARY KEY (conversation, name)) WITHOUT ROWID;

-- A note that names a user.
CREATE TABLE mention (
  staff TEXT NOT NULL,
  thread TEXT NOT NULL,
  number BIGINT NOT NULL,
  conversation TEXT NOT NULL,
  made_at BIGINT NOT NULL,
  is_seen BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (thread, number, staff)
) WITHOUT ROWID;
CREATE INDEX mention_by_staff ON mention (staff, made_at);

CREATE TABLE block (
  contact TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  made_at BIGINT NOT NULL,
  made_by TEXT NOT NULL,
  ends_at BIGINT
);

-- A word occurs in a conversation.
CREATE TABLE word (
  hash BIGINT NOT NULL, -- keyed, of the account, the word, and whether it is in the subject
  conversation TEXT NOT NULL,
  PRIMARY KEY (hash, conversation)
) WITHOUT ROWID;
CREATE INDEX word_by_conversation ON word (conversation);

ALTER TABLE conversation ADD COLUMN is_indexed BIGINT NOT NULL DEFAULT 0;
ALTER TABLE conversation ADD COLUMN indexed_number BIGINT NOT NULL DEFAULT 0; -- 0: its words are written anew
CREATE INDEX conversation_to_index ON conversation (id) WHERE is_indexed = 0;

ALTER TABLE account ADD COLUMN searches_messages BIGINT NOT NULL DEFAULT 0;
ALTER TABLE account ADD COLUMN reindex_below TEXT NOT NULL DEFAULT ''; -- older conversations await a change of that
