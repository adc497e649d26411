-- The kind, the note and the answer, encrypted with the master key. Their former columns stay empty.
ALTER TABLE leave_request ADD COLUMN private BLOB NOT NULL DEFAULT X'';
ALTER TABLE swap_request ADD COLUMN private BLOB NOT NULL DEFAULT X'';
