-- It changes with the row, so that Live reads only the rows that have changed.
ALTER TABLE fact_sum ADD COLUMN checksum BIGINT NOT NULL DEFAULT 0;
