-- A router with one queue. The agent that has been free longest gets the offer.
-- Stages are not indexed, so their updates stay in the page. There is no NOTIFY: it serialises commits.
CREATE TABLE free (turn bigserial PRIMARY KEY, agent bigint NOT NULL);
CREATE TABLE waiting (conversation bigint PRIMARY KEY);
CREATE TABLE conversations (id bigserial PRIMARY KEY, stage text NOT NULL, agent bigint NOT NULL) WITH (fillfactor = 70);
-- One row is both the event and the remembered answer.
CREATE TABLE record (
  sequence bigserial PRIMARY KEY, request uuid UNIQUE NOT NULL, at timestamptz NOT NULL DEFAULT now(),
  type text NOT NULL, conversation bigint NOT NULL, agent bigint NOT NULL
);

-- Answers (conversation, agent), or (0, 0) for a refusal.
CREATE FUNCTION command(p_name text, p_request uuid, INOUT p_conversation bigint, INOUT p_agent bigint)
LANGUAGE plpgsql AS $$
DECLARE
  known record;
  first_waiting bigint;
BEGIN
  SELECT conversation, agent INTO known FROM record WHERE request = p_request;
  IF FOUND THEN
    p_conversation := known.conversation;
    p_agent := known.agent;
    RETURN;
  END IF;

  IF p_name = 'start' THEN
    DELETE FROM free WHERE ctid = (SELECT ctid FROM free ORDER BY turn LIMIT 1 FOR UPDATE SKIP LOCKED)
      RETURNING agent INTO p_agent;
    p_agent := coalesce(p_agent, 0);
    INSERT INTO conversations (stage, agent) VALUES (CASE p_agent WHEN 0 THEN 'waiting' ELSE 'offered' END, p_agent)
      RETURNING id INTO p_conversation;
    IF p_agent = 0 THEN
      INSERT INTO waiting VALUES (p_conversation);
    END IF;
  ELSE
    UPDATE conversations SET stage = CASE p_name WHEN 'accept' THEN 'assigned' WHEN 'end' THEN 'wrapping' ELSE 'closed' END
      WHERE id = p_conversation AND agent = p_agent
        AND stage = CASE p_name WHEN 'accept' THEN 'offered' WHEN 'end' THEN 'assigned' ELSE 'wrapping' END;
    IF NOT FOUND THEN
      p_conversation := 0;
      p_agent := 0;
      RETURN;
    END IF;
  END IF;

  IF p_name = 'complete' THEN
    DELETE FROM waiting WHERE ctid = (SELECT ctid FROM waiting ORDER BY conversation LIMIT 1 FOR UPDATE SKIP LOCKED)
      RETURNING conversation INTO first_waiting;
    IF FOUND THEN
      UPDATE conversations SET stage = 'offered', agent = p_agent WHERE id = first_waiting;
    ELSE
      INSERT INTO free (agent) VALUES (p_agent);
    END IF;
  END IF;

  INSERT INTO record (request, type, conversation, agent) VALUES (p_request, p_name, p_conversation, p_agent);
END $$;
