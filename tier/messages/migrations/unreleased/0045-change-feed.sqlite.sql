-- The triggers of the feed of changes. PostgreSQL has the same ones.

CREATE TRIGGER support_case_insert AFTER INSERT ON support_case BEGIN
  INSERT INTO pending_change SELECT domain, 'case', NEW.id, 0
  FROM change_feed WHERE domain = NEW.domain ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER support_case_update AFTER UPDATE ON support_case BEGIN
  INSERT INTO pending_change SELECT domain, 'case', NEW.id, 0
  FROM change_feed WHERE domain IN (OLD.domain, NEW.domain) ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER support_case_delete AFTER DELETE ON support_case BEGIN
  INSERT INTO pending_change SELECT domain, 'case', OLD.id, 0
  FROM change_feed WHERE domain = OLD.domain ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER conversation_insert AFTER INSERT ON conversation BEGIN
  INSERT INTO pending_change SELECT domain, 'conversation', NEW.id, 0
  FROM change_feed WHERE domain = NEW.domain ON CONFLICT DO NOTHING;
  INSERT INTO pending_change SELECT domain, 'case', NEW.case_id, 0
  FROM change_feed WHERE domain = NEW.domain ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER conversation_update AFTER UPDATE OF domain, contact, case_id, stage, queue, owner, agent, disposition, ended_at, ending, details ON conversation BEGIN
  INSERT INTO pending_change SELECT domain, 'conversation', NEW.id, 0
  FROM change_feed WHERE domain IN (OLD.domain, NEW.domain) ON CONFLICT DO NOTHING;
  INSERT INTO pending_change SELECT domain, 'case', NEW.case_id, 0
  FROM change_feed WHERE domain IN (OLD.domain, NEW.domain) ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER conversation_delete AFTER DELETE ON conversation BEGIN
  INSERT INTO pending_change SELECT domain, 'conversation', OLD.id, 0
  FROM change_feed WHERE domain = OLD.domain ON CONFLICT DO NOTHING;
  INSERT INTO pending_change SELECT domain, 'case', OLD.case_id, 0
  FROM change_feed WHERE domain = OLD.domain ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER thread_update AFTER UPDATE OF last_number ON thread
  WHEN OLD.last_number <> NEW.last_number BEGIN
  INSERT INTO pending_change SELECT domain, 'conversation', c.id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.id = NEW.conversation ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER tag_insert AFTER INSERT ON tag BEGIN
  INSERT INTO pending_change SELECT domain, 'conversation', c.id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.id = NEW.conversation ON CONFLICT DO NOTHING;
  INSERT INTO pending_change SELECT domain, 'case', c.case_id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.id = NEW.conversation ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER tag_update AFTER UPDATE ON tag BEGIN
  INSERT INTO pending_change SELECT domain, 'conversation', c.id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.id = NEW.conversation ON CONFLICT DO NOTHING;
  INSERT INTO pending_change SELECT domain, 'case', c.case_id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.id = NEW.conversation ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER tag_delete AFTER DELETE ON tag BEGIN
  INSERT INTO pending_change SELECT domain, 'conversation', c.id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.id = OLD.conversation ON CONFLICT DO NOTHING;
  INSERT INTO pending_change SELECT domain, 'case', c.case_id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.id = OLD.conversation ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER contact_insert AFTER INSERT ON contact BEGIN
  INSERT INTO pending_change SELECT domain, 'contact', contact, 0
  FROM change_feed, (SELECT NEW.id AS contact UNION SELECT NEW.root) WHERE account = NEW.account ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER contact_update AFTER UPDATE OF name, link, properties, company, root ON contact BEGIN
  INSERT INTO pending_change SELECT domain, 'contact', contact, 0
  FROM change_feed, (SELECT NEW.id AS contact UNION SELECT NEW.root UNION SELECT OLD.root) WHERE account = NEW.account ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER contact_delete AFTER DELETE ON contact BEGIN
  INSERT INTO pending_change SELECT domain, 'contact', contact, 0
  FROM change_feed, (SELECT OLD.id AS contact UNION SELECT OLD.root) WHERE account = OLD.account ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER contact_merge AFTER UPDATE OF root ON contact
  WHEN OLD.root <> NEW.root BEGIN
  INSERT INTO pending_change SELECT domain, 'conversation', c.id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.contact = NEW.id ON CONFLICT DO NOTHING;
  INSERT INTO pending_change SELECT domain, 'case', c.case_id, 0
  FROM change_feed JOIN conversation c USING (domain) WHERE c.contact = NEW.id ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER address_insert AFTER INSERT ON address BEGIN
  INSERT INTO pending_change SELECT domain, 'contact', root, 0
  FROM change_feed JOIN contact c USING (account) WHERE c.id = NEW.contact ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER address_update AFTER UPDATE ON address BEGIN
  INSERT INTO pending_change SELECT domain, 'contact', root, 0
  FROM change_feed JOIN contact c USING (account) WHERE c.id IN (OLD.contact, NEW.contact) ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER address_delete AFTER DELETE ON address BEGIN
  INSERT INTO pending_change SELECT domain, 'contact', root, 0
  FROM change_feed JOIN contact c USING (account) WHERE c.id = OLD.contact ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER company_insert AFTER INSERT ON company BEGIN
  INSERT INTO pending_change SELECT domain, 'company', NEW.id, 0
  FROM change_feed WHERE account = NEW.account ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER company_update AFTER UPDATE OF name, fields ON company BEGIN
  INSERT INTO pending_change SELECT domain, 'company', NEW.id, 0
  FROM change_feed WHERE account = NEW.account ON CONFLICT DO NOTHING;
END;
CREATE TRIGGER company_delete AFTER DELETE ON company BEGIN
  INSERT INTO pending_change SELECT domain, 'company', OLD.id, 0
  FROM change_feed WHERE account = OLD.account ON CONFLICT DO NOTHING;
END;
