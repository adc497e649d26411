-- An address that was given for a contact and is not attached to it.
-- With a `normal` form another contact has it, which suggests a merge. Without one it is unreadable.
CREATE TABLE unattached_address (
  contact TEXT NOT NULL,
  kind TEXT NOT NULL,
  typed TEXT NOT NULL,
  normal TEXT NOT NULL,
  PRIMARY KEY (contact, kind, typed)
) WITHOUT ROWID;

-- A user's id at an identity provider, from the first single sign-on.
CREATE TABLE provider_subject (
  staff TEXT NOT NULL,
  issuer TEXT NOT NULL,
  subject TEXT NOT NULL,
  PRIMARY KEY (staff, issuer)
) WITHOUT ROWID;
CREATE UNIQUE INDEX provider_subject_by_subject ON provider_subject (issuer, subject);

-- Facts about the store itself, such as the time of a restore.
CREATE TABLE mark (name TEXT NOT NULL PRIMARY KEY, made_at BIGINT NOT NULL, detail TEXT NOT NULL DEFAULT '');

-- Hashes of the name and addresses that the company last gave.
ALTER TABLE contact ADD COLUMN vouched TEXT NOT NULL DEFAULT '{}';
-- The answers of a visitor's form, for search.
ALTER TABLE contact ADD COLUMN unverified_name TEXT NOT NULL DEFAULT '';
ALTER TABLE contact ADD COLUMN unverified_addresses TEXT NOT NULL DEFAULT '[]';

-- The company or an agent. An agent's word opens no past of a contact. Earlier merges may be an agent's.
ALTER TABLE contact ADD COLUMN merged_by TEXT NOT NULL DEFAULT 'agent';
ALTER TABLE address ADD COLUMN attached_by TEXT NOT NULL DEFAULT 'company';
-- A hash of the address that led to the contact, if an agent attached that address.
ALTER TABLE thread ADD COLUMN agent_address TEXT NOT NULL DEFAULT '';

ALTER TABLE resource ADD COLUMN paused BIGINT NOT NULL DEFAULT 0;
ALTER TABLE resource ADD COLUMN dedicated_agent TEXT NOT NULL DEFAULT '';
