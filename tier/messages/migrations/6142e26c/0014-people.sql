-- The language of a user's mails: that of the last sign-in, or the one that an administrator chose. Empty: not known.
ALTER TABLE staff ADD COLUMN language TEXT NOT NULL DEFAULT '';
ALTER TABLE staff ADD COLUMN invited_at BIGINT;
ALTER TABLE staff ADD COLUMN signed_in_at BIGINT;

CREATE INDEX audit_by_actor ON audit (account, actor, id);

-- The best trace that an earlier release has left of a sign-in.
UPDATE staff SET signed_in_at = COALESCE(
  (SELECT MAX(s.created_at) FROM session s WHERE s.staff = staff.id),
  (SELECT MAX(a.made_at) FROM audit a WHERE a.account = staff.account AND a.actor = staff.email AND a.outcome = 'OK'),
  (SELECT d.claimed_at FROM desk d WHERE d.agent = staff.agent)
);

CREATE INDEX link_by_staff ON link (staff);
