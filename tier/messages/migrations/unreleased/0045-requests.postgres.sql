-- The kind, the note and the answer, encrypted with the master key. Their former columns stay empty.
ALTER TABLE leave_request ADD COLUMN private BYTEA NOT NULL DEFAULT '';
ALTER TABLE swap_request ADD COLUMN private BYTEA NOT NULL DEFAULT '';
