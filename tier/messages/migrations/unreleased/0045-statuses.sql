-- It rises within a domain with each change of an agent, so that instances read only what has changed.
ALTER TABLE resource ADD COLUMN status_version BIGINT NOT NULL DEFAULT 0;
CREATE INDEX resource_by_status_version ON resource (domain, status_version);
