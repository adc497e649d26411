-- The SIP messages of a call that has ended, without secrets, names or customers' numbers. A call that another instance
-- has continued may have several rows.
CREATE TABLE sip_trace (
    touchpoint TEXT NOT NULL,
    id TEXT NOT NULL,
    call_id TEXT NOT NULL,
    began_at BIGINT NOT NULL,
    is_incoming BIGINT NOT NULL,
    is_answered BIGINT NOT NULL,
    status BIGINT, -- of the final response to its INVITE
    content TEXT NOT NULL,
    PRIMARY KEY (touchpoint, id)
);
