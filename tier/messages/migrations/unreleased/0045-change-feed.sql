-- A domain whose changes a program follows.
CREATE TABLE change_feed (
  domain TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  id TEXT NOT NULL, -- a feed that has ended and started again has another
  read_at BIGINT NOT NULL,
  last_position BIGINT NOT NULL DEFAULT 0,
  expired_position BIGINT NOT NULL DEFAULT 0, -- changes up to this one may have been deleted
  closed_until BIGINT NOT NULL -- the cases that have closed by themselves until then are listed
);

-- Triggers add these rows. No two running transactions have the same `writer`, so none waits for another.
CREATE TABLE pending_change (
  domain TEXT NOT NULL,
  kind TEXT NOT NULL,
  id TEXT NOT NULL,
  writer BIGINT NOT NULL,
  PRIMARY KEY (domain, kind, id, writer)
) WITHOUT ROWID;

-- The last change of each record, in the order in which readers have found them committed.
CREATE TABLE listed_change (
  domain TEXT NOT NULL,
  kind TEXT NOT NULL,
  id TEXT NOT NULL,
  position BIGINT NOT NULL,
  listed_at BIGINT NOT NULL,
  PRIMARY KEY (domain, kind, id)
) WITHOUT ROWID;
CREATE INDEX listed_change_by_position ON listed_change (domain, position);
