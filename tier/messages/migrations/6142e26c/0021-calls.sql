-- Whether it has a row in `call`.
ALTER TABLE conversation ADD COLUMN is_call BIGINT NOT NULL DEFAULT 0;
CREATE INDEX conversation_by_former ON conversation (continues) WHERE continues <> '';

-- A voice conversation that the tier carries. The customer's number is sealed in its thread's details.
CREATE TABLE call (
  conversation TEXT NOT NULL PRIMARY KEY,
  touchpoint TEXT NOT NULL,
  holder TEXT NOT NULL, -- the switchboard that has its parties; empty: none
  begun_by TEXT NOT NULL, -- the agent of an outbound call
  has_new_contact BIGINT NOT NULL DEFAULT 0, -- no contact had its caller's number
  direction TEXT NOT NULL,
  state TEXT NOT NULL DEFAULT 'waiting',
  offers TEXT NOT NULL DEFAULT '[]', -- the ids of the live ones
  is_booked BIGINT NOT NULL DEFAULT 0, -- its customer has hung up, and is to be called back
  attempts BIGINT NOT NULL DEFAULT 0, -- to call back, that have failed
  is_held BIGINT NOT NULL DEFAULT 0, -- as its owner wants it
  counted_until BIGINT, -- its legs have its talk and hold up to this time
  answered_at BIGINT,
  ended_at BIGINT,
  outcome TEXT NOT NULL DEFAULT '',
  ended_by TEXT NOT NULL DEFAULT 'system'
);
CREATE INDEX call_live ON call (touchpoint, holder) WHERE ended_at IS NULL;
CREATE INDEX call_by_agent ON call (begun_by) WHERE ended_at IS NULL;

-- Of a call's leg: the time for which its agent talked to the customer, and had the customer on hold.
ALTER TABLE leg ADD COLUMN talk_ms BIGINT;
ALTER TABLE leg ADD COLUMN hold_ms BIGINT;

-- Sums gain series for those two, and are made anew.
DELETE FROM fact_sum;
DELETE FROM sum_state;

-- The extension or number at which a user's agent is rung, as it is dialled and as it was typed.
ALTER TABLE staff ADD COLUMN phone TEXT NOT NULL DEFAULT '';
ALTER TABLE staff ADD COLUMN typed_phone TEXT NOT NULL DEFAULT '';
