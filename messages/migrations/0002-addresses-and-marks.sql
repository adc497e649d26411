-- Additions only: an instance of the former release keeps working until it is replaced.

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
