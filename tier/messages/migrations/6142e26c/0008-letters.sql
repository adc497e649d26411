-- A user's signature for letters, as HTML.
CREATE TABLE signature (staff TEXT NOT NULL PRIMARY KEY, html TEXT NOT NULL);

-- The automatic replies of the last day, so that two machines cannot answer each other for ever.
CREATE TABLE auto_reply (
  address TEXT NOT NULL, -- as in consent
  sent_at BIGINT NOT NULL,
  id TEXT NOT NULL,
  PRIMARY KEY (address, sent_at, id)
) WITHOUT ROWID;
