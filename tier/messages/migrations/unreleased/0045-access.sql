-- The id of the user or key. `actor` is the user's e-mail address of that time. Entries of earlier releases have only that.
ALTER TABLE audit ADD COLUMN actor_id TEXT NOT NULL DEFAULT '';
ALTER TABLE audit ADD COLUMN client TEXT NOT NULL DEFAULT ''; -- the IP address
ALTER TABLE audit ADD COLUMN changes TEXT NOT NULL DEFAULT '{}'; -- JSON
ALTER TABLE audit ADD COLUMN position BIGINT NOT NULL DEFAULT 0; -- in the REST API's list; 0 until that has reached it

ALTER TABLE account ADD COLUMN idle_minutes BIGINT; -- NULL: no limit
ALTER TABLE account ADD COLUMN longest_hours BIGINT NOT NULL DEFAULT 168;
ALTER TABLE account ADD COLUMN networks TEXT NOT NULL DEFAULT '[]'; -- JSON; empty: all
ALTER TABLE api_key ADD COLUMN networks TEXT NOT NULL DEFAULT '[]';
ALTER TABLE report_key ADD COLUMN networks TEXT NOT NULL DEFAULT '[]';

ALTER TABLE session ADD COLUMN client TEXT NOT NULL DEFAULT ''; -- the IP address of the sign-in
ALTER TABLE session ADD COLUMN active_at BIGINT NOT NULL DEFAULT 0; -- kept up only while the account limits idle time
ALTER TABLE session ADD COLUMN kept_until BIGINT NOT NULL DEFAULT 0; -- it lasts until then, even beyond the limits
