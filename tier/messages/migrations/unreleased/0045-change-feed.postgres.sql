-- The triggers of the feed of changes. SQLite has the same ones.

CREATE FUNCTION add_pending_changes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT EXISTS (SELECT 1 FROM change_feed) THEN
    RETURN NULL;
  END IF;
  CASE TG_TABLE_NAME
  WHEN 'support_case' THEN
    INSERT INTO pending_change SELECT domain, 'case', COALESCE(NEW.id, OLD.id), txid_current()
    FROM change_feed WHERE domain IN (OLD.domain, NEW.domain) ON CONFLICT DO NOTHING;
  WHEN 'conversation' THEN
    INSERT INTO pending_change SELECT f.domain, r.kind, r.id, txid_current()
    FROM change_feed f,
      (VALUES ('conversation', COALESCE(NEW.id, OLD.id)), ('case', COALESCE(NEW.case_id, OLD.case_id))) r (kind, id)
    WHERE f.domain IN (OLD.domain, NEW.domain) ON CONFLICT DO NOTHING;
  WHEN 'thread' THEN
    INSERT INTO pending_change SELECT domain, 'conversation', c.id, txid_current()
    FROM change_feed JOIN conversation c USING (domain) WHERE c.id = NEW.conversation ON CONFLICT DO NOTHING;
  WHEN 'tag' THEN
    INSERT INTO pending_change SELECT domain, r.kind, r.id, txid_current()
    FROM change_feed JOIN conversation c USING (domain), LATERAL (VALUES ('conversation', c.id), ('case', c.case_id)) r (kind, id)
    WHERE c.id = COALESCE(NEW.conversation, OLD.conversation) ON CONFLICT DO NOTHING;
  WHEN 'contact' THEN
    -- If the trigger named these columns, the purge of erased data could not give them their types again.
    IF (OLD.name, OLD.link, OLD.properties, OLD.company, OLD.root)
      IS NOT DISTINCT FROM (NEW.name, NEW.link, NEW.properties, NEW.company, NEW.root) THEN
      RETURN NULL;
    END IF;
    INSERT INTO pending_change SELECT f.domain, 'contact', r.id, txid_current()
    FROM change_feed f, (VALUES (OLD.id), (OLD.root), (NEW.id), (NEW.root)) r (id)
    WHERE f.account = COALESCE(NEW.account, OLD.account) AND r.id IS NOT NULL ON CONFLICT DO NOTHING;
    IF OLD.root <> NEW.root THEN
      INSERT INTO pending_change SELECT domain, r.kind, r.id, txid_current()
      FROM change_feed JOIN conversation c USING (domain), LATERAL (VALUES ('conversation', c.id), ('case', c.case_id)) r (kind, id)
      WHERE c.contact = NEW.id ON CONFLICT DO NOTHING;
    END IF;
  WHEN 'address' THEN
    INSERT INTO pending_change SELECT domain, 'contact', root, txid_current()
    FROM change_feed JOIN contact c USING (account) WHERE c.id IN (OLD.contact, NEW.contact) ON CONFLICT DO NOTHING;
  WHEN 'company' THEN
    INSERT INTO pending_change SELECT domain, 'company', COALESCE(NEW.id, OLD.id), txid_current()
    FROM change_feed WHERE account = COALESCE(NEW.account, OLD.account) ON CONFLICT DO NOTHING;
  END CASE;
  RETURN NULL;
END $$;

CREATE TRIGGER change_feed AFTER INSERT OR DELETE OR UPDATE ON support_case
  FOR EACH ROW EXECUTE FUNCTION add_pending_changes();
CREATE TRIGGER change_feed AFTER INSERT OR DELETE
  OR UPDATE OF domain, contact, case_id, stage, queue, owner, agent, disposition, ended_at, ending, details ON conversation
  FOR EACH ROW EXECUTE FUNCTION add_pending_changes();
CREATE TRIGGER change_feed AFTER UPDATE OF last_number ON thread
  FOR EACH ROW WHEN (OLD.last_number <> NEW.last_number) EXECUTE FUNCTION add_pending_changes();
CREATE TRIGGER change_feed AFTER INSERT OR DELETE OR UPDATE ON tag
  FOR EACH ROW EXECUTE FUNCTION add_pending_changes();
CREATE TRIGGER change_feed AFTER INSERT OR DELETE OR UPDATE ON contact
  FOR EACH ROW EXECUTE FUNCTION add_pending_changes();
CREATE TRIGGER change_feed AFTER INSERT OR DELETE OR UPDATE ON address
  FOR EACH ROW EXECUTE FUNCTION add_pending_changes();
CREATE TRIGGER change_feed AFTER INSERT OR DELETE OR UPDATE OF name, fields ON company
  FOR EACH ROW EXECUTE FUNCTION add_pending_changes();
