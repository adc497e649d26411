-- Ratings, and the mail about an unread answer.

-- The question after a conversation. It keeps a customer from being asked too often.
CREATE TABLE rating_request (
  conversation TEXT NOT NULL PRIMARY KEY,
  thread TEXT NOT NULL,
  contact TEXT NOT NULL,
  address TEXT NOT NULL, -- the thread's key of consent: an unproven sender is a new contact in each thread
  asked_at BIGINT NOT NULL,
  is_answered BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX rating_request_by_thread ON rating_request (thread, asked_at);
CREATE INDEX rating_request_by_contact ON rating_request (contact, asked_at);
CREATE INDEX rating_request_by_address ON rating_request (address, asked_at);

-- A fact: the score alone. The comment is a sealed message.
CREATE TABLE rating (
  conversation TEXT NOT NULL PRIMARY KEY,
  domain TEXT NOT NULL,
  agent TEXT NOT NULL, -- the last owner
  queue TEXT NOT NULL,
  touchpoint TEXT NOT NULL,
  channel TEXT NOT NULL,
  score BIGINT NOT NULL, -- from 1 to 5
  rated_at BIGINT NOT NULL
);
CREATE INDEX rating_by_time ON rating (domain, rated_at);

-- No mail will carry the answers up to this number.
ALTER TABLE thread ADD COLUMN mailed_number BIGINT NOT NULL DEFAULT 0;
