INSERT INTO conversation_queue (queue, started_at, conversation, channel, touchpoint)
SELECT DISTINCT listed.value, c.started_at, c.id, c.channel, c.touchpoint
FROM conversation c, json_array_elements_text(CAST(c.queues AS json)) listed (value) WHERE c.ended_at IS NULL AND c.stage = 'inbox';
