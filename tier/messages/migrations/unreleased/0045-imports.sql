-- What an import has brought from another system. The row outlasts its record, so that no later import brings back a
-- contact that was erased.
CREATE TABLE imported_record (
  scope TEXT NOT NULL, -- the domain of a case, or the account of a contact or company
  kind TEXT NOT NULL,
  source_id TEXT NOT NULL, -- a fingerprint of its id there
  id TEXT NOT NULL,
  last_values TEXT NOT NULL, -- fingerprints, as JSON, that tell a change there from a change here
  PRIMARY KEY (scope, kind, source_id)
) WITHOUT ROWID;
CREATE INDEX imported_record_by_company ON imported_record (id) WHERE kind = 'company';
