-- Saved reports and their schedules. They hold no data of customers.

-- A user's own report or dashboard.
CREATE TABLE saved_report (
  id TEXT PRIMARY KEY,
  domain TEXT NOT NULL,
  owner TEXT NOT NULL,
  name TEXT NOT NULL,
  is_shared BIGINT NOT NULL,
  -- Counts the saves, so that one does not undo another.
  revision BIGINT NOT NULL,
  -- JSON: the content, and the span and zone that it opens with.
  definition TEXT NOT NULL,
  changed_at BIGINT NOT NULL
);
CREATE INDEX saved_report_by_owner ON saved_report (domain, owner);

CREATE TABLE report_schedule (
  id TEXT PRIMARY KEY,
  domain TEXT NOT NULL,
  -- The user whose rights and language the mails have.
  owner TEXT NOT NULL,
  -- The id of a default or saved report.
  report TEXT NOT NULL,
  revision BIGINT NOT NULL,
  -- JSON: rhythm, hour, zone, filters, recipients and file.
  plan TEXT NOT NULL,
  -- The day of the next mail in the plan's zone, and its time. NULL while it is paused.
  due_on TEXT NOT NULL,
  due_at BIGINT
);
CREATE INDEX report_schedule_by_owner ON report_schedule (domain, owner);
CREATE INDEX report_schedule_by_time ON report_schedule (due_at);

-- A schedule's mail for one period. The newest few are kept.
CREATE TABLE report_mailing (
  schedule TEXT NOT NULL,
  -- The period's days, so that it is mailed once. A trial has an id of its own.
  occasion TEXT NOT NULL,
  is_trial BIGINT NOT NULL,
  first_day TEXT NOT NULL,
  last_day TEXT NOT NULL,
  zone TEXT NOT NULL,
  planned_at BIGINT NOT NULL,
  -- JSON: each recipient's address, with the state of that copy.
  copies TEXT NOT NULL,
  -- Only the newest attempt may write.
  attempts BIGINT NOT NULL DEFAULT 0,
  -- The time of the next attempt. NULL once no copy waits.
  due_at BIGINT,
  PRIMARY KEY (schedule, occasion)
);
CREATE INDEX report_mailing_by_time ON report_mailing (due_at);
