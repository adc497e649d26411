-- New files are blobs. The rows of `file` stay readable.

CREATE TABLE blob (
  id TEXT NOT NULL PRIMARY KEY,
  chunks BIGINT NOT NULL,
  chunk_bytes BIGINT NOT NULL, -- before sealing; the last chunk may have fewer
  has_rows BIGINT NOT NULL, -- in `chunk`
  has_objects BIGINT NOT NULL, -- in the bucket, as ID/NUMBER
  expires_at BIGINT -- NULL while a record refers to it
);
CREATE INDEX blob_by_expiry ON blob (expires_at) WHERE expires_at IS NOT NULL;

CREATE TABLE chunk (blob TEXT NOT NULL, number BIGINT NOT NULL, bytes BLOB NOT NULL, PRIMARY KEY (blob, number));

-- A file of a message, with its blob's key under the contact's.
CREATE TABLE attachment (
  thread TEXT NOT NULL,
  number BIGINT NOT NULL,
  position BIGINT NOT NULL, -- from 0; its HTML has -1
  blob TEXT NOT NULL,
  wrapped_key BLOB NOT NULL,
  PRIMARY KEY (thread, number, position)
) WITHOUT ROWID;
