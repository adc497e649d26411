-- Numbers and Pages, and the webhooks that come for them.

-- A touchpoint's number, or its id at its provider.
CREATE TABLE line (
  address TEXT NOT NULL,
  channel TEXT NOT NULL,
  account TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  PRIMARY KEY (address, channel)
) WITHOUT ROWID;
CREATE INDEX line_by_touchpoint ON line (touchpoint);

-- A webhook that was answered, until a job has worked on it.
CREATE TABLE arrival (
  id TEXT NOT NULL PRIMARY KEY,
  touchpoint TEXT NOT NULL,
  query TEXT NOT NULL,
  came_at BIGINT NOT NULL,
  body BLOB NOT NULL
);

-- A provider's id without a message: that of an erased one, or of another event. Its repeat changes nothing.
CREATE TABLE past_id (id TEXT NOT NULL PRIMARY KEY, kept_since BIGINT NOT NULL) WITHOUT ROWID; -- as in provider_id

-- The time up to which a touchpoint or a thread has used its provider's rate.
CREATE TABLE pace (id TEXT NOT NULL PRIMARY KEY, used_until_us BIGINT NOT NULL) WITHOUT ROWID;

ALTER TABLE entrance ADD COLUMN checked_at BIGINT; -- the last trial of its credentials that no user asked for
ALTER TABLE entrance ADD COLUMN connected_by TEXT NOT NULL DEFAULT ''; -- the name of the user who last gave credentials
ALTER TABLE entrance ADD COLUMN connected_at BIGINT;

ALTER TABLE delivery ADD COLUMN left_at BIGINT; -- the beginning of its last attempt
ALTER TABLE health ADD COLUMN awaited_since BIGINT; -- the first send that no webhook has followed
