-- Views for BI tools: docs/reference/report-views.md. They have no data of customers.

CREATE VIEW bi_leg AS
SELECT l.domain AS domain_id, l.conversation AS conversation_id, l.part,
  NULLIF(l.queue, '') AS queue_id, q.name AS queue, NULLIF(l.agent, '') AS agent_id, a.name AS agent,
  NULLIF(l.touchpoint, '') AS touchpoint_id, t.name AS touchpoint,
  NULLIF(l.channel, '') AS channel, NULLIF(l.origin, '') AS direction, l.priority,
  NULLIF(l.outcome, '') AS outcome, NULLIF(l.disposition, '') AS disposition,
  to_timestamp(l.waiting_at / 1000.0) AS queued_at,
  to_timestamp(l.answered_at / 1000.0) AS answered_at,
  to_timestamp(l.ended_at / 1000.0) AS ended_at,
  own.wait_ms,
  l.ended_at - l.answered_at AS handling_ms,
  CASE WHEN l.ended_at IS NOT NULL THEN l.shared_ms END AS shared_handling_ms,
  CASE WHEN l.answered_at IS NOT NULL THEN l.ended_at - l.contact_ended_at END AS wrap_up_ms,
  CASE WHEN own.wait_ms IS NOT NULL THEN l.first_reply_at - l.waiting_at END AS first_reply_ms,
  CASE WHEN l.answered_at IS NOT NULL THEN l.resolution_ms END AS resolution_ms,
  CASE WHEN own.wait_ms IS NULL THEN NULL WHEN l.answered_at IS NULL THEN l.business_ms
    ELSE l.business_wait_ms END AS business_wait_ms,
  CASE WHEN own.wait_ms IS NOT NULL THEN l.business_reply_ms END AS business_first_reply_ms,
  l.target_ms,
  CASE WHEN l.answered_at IS NOT NULL THEN own.wait_ms <= l.target_ms
    WHEN l.outcome = 'abandoned' AND l.target_ms IS NOT NULL AND own.wait_ms >= COALESCE(l.short_abandon_ms, 0) THEN FALSE
    END AS is_in_time,
  l.customer_messages, l.agent_messages, l.has_gap = 1 AS has_gap
FROM leg l
CROSS JOIN LATERAL (
  SELECT CASE WHEN l.origin <> 'outbound' OR l.part > 1 THEN COALESCE(l.answered_at, l.ended_at) - l.waiting_at END AS wait_ms
) own
LEFT JOIN resource q ON q.id = l.queue LEFT JOIN resource a ON a.id = l.agent LEFT JOIN resource t ON t.id = l.touchpoint;

CREATE VIEW bi_tag AS
SELECT domain AS domain_id, conversation AS conversation_id, name AS tag FROM tagging;

CREATE VIEW bi_offer AS
SELECT o.domain AS domain_id, o.conversation AS conversation_id, o.part,
  NULLIF(o.queue, '') AS queue_id, q.name AS queue, o.agent AS agent_id, a.name AS agent,
  to_timestamp(o.offered_at / 1000.0) AS offered_at, o.ended_at - o.offered_at AS ringing_ms,
  NULLIF(o.outcome, '') AS outcome, NULLIF(o.reason, '') AS reason
FROM offer o LEFT JOIN resource q ON q.id = o.queue LEFT JOIN resource a ON a.id = o.agent;

CREATE VIEW bi_presence AS
SELECT p.domain AS domain_id, p.agent AS agent_id, a.name AS agent, p.intent AS presence, NULLIF(p.reason, '') AS reason,
  p.capacity, to_timestamp(p.began_at / 1000.0) AS began_at, to_timestamp(p.ended_at / 1000.0) AS ended_at,
  p.ended_at - p.began_at AS duration_ms
FROM presence p LEFT JOIN resource a ON a.id = p.agent WHERE p.online = 1;

CREATE VIEW bi_message AS
SELECT m.domain AS domain_id, m.conversation AS conversation_id, m.part, m.number, m.touchpoint AS touchpoint_id,
  m.channel, m.author, to_timestamp(m.sent_at / 1000.0) AS sent_at, m.is_earlier = 1 AS is_earlier,
  m.has_file = 1 AS has_file, m.reply_ms, m.has_provider = 1 AS has_provider, NULLIF(m.failure, '') AS failure
FROM traffic m;

CREATE VIEW bi_rating AS
SELECT COALESCE(s.domain, r.domain) AS domain_id, conversation AS conversation_id,
  NULLIF(COALESCE(r.queue, s.queue), '') AS queue_id, NULLIF(COALESCE(r.agent, s.agent), '') AS agent_id,
  COALESCE(r.channel, s.channel) AS channel, to_timestamp(s.asked_at / 1000.0) AS asked_at,
  to_timestamp(r.rated_at / 1000.0) AS rated_at, r.score
FROM survey s FULL JOIN rating r USING (conversation);

CREATE VIEW bi_run AS
SELECT j.domain AS domain_id, j.conversation AS conversation_id, j.flow AS flow_id, f.name AS flow,
  j.touchpoint AS touchpoint_id, j.channel, to_timestamp(j.began_at / 1000.0) AS began_at,
  to_timestamp(j.ended_at / 1000.0) AS ended_at, NULLIF(j.outcome, '') AS outcome
FROM journey j LEFT JOIN flow f ON f.id = j.flow;

CREATE VIEW bi_bot_talk AS
SELECT t.domain AS domain_id, t.conversation AS conversation_id, t.flow AS flow_id, t.bot AS bot_id, b.name AS bot,
  t.channel, to_timestamp(t.began_at / 1000.0) AS began_at, t.ended_at - t.began_at AS duration_ms, t.outcome
FROM bot_talk t LEFT JOIN bot b ON b.id = t.bot;
