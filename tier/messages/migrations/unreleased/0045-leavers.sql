-- The id of the user who created the key. It is empty for older keys: an e-mail address can pass to another person.
ALTER TABLE api_key ADD COLUMN creator TEXT NOT NULL DEFAULT '';
ALTER TABLE report_key ADD COLUMN creator TEXT NOT NULL DEFAULT '';

-- The last request of the identity provider that was to deactivate a user, and was refused in whole or in part.
CREATE TABLE refused_deactivation (
  staff TEXT NOT NULL PRIMARY KEY,
  account TEXT NOT NULL,
  is_shut_out BIGINT NOT NULL, -- the user was disabled all the same
  reason TEXT NOT NULL,
  detail TEXT NOT NULL,
  refused_at BIGINT NOT NULL
);

-- 1 while `displayName` is not the provider's, but comes from a user who was added manually.
ALTER TABLE scim_user ADD COLUMN is_name_made_up BIGINT NOT NULL DEFAULT 0;

-- The index of the addresses in the attribute `emails`.
CREATE TABLE scim_email (
  staff TEXT NOT NULL,
  place BIGINT NOT NULL,
  account TEXT NOT NULL,
  hash TEXT NOT NULL, -- of the address in lower case; empty if the list has become shorter
  PRIMARY KEY (staff, place)
);
CREATE INDEX scim_email_by_hash ON scim_email (hash, account);
