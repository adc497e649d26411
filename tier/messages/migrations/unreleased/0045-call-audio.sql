-- The quality of calls' audio, and compressed recordings.

ALTER TABLE call ADD COLUMN side_without_audio TEXT NOT NULL DEFAULT ''; -- while the call lasts
ALTER TABLE call ADD COLUMN audio_quality TEXT NOT NULL DEFAULT '[]'; -- of the customer and of each agent
ALTER TABLE call ADD COLUMN recording_asked_by TEXT NOT NULL DEFAULT ''; -- the API key that last paused or resumed it
ALTER TABLE leg ADD COLUMN audio_quality TEXT NOT NULL DEFAULT '[]'; -- of the customer and of this leg's agent

ALTER TABLE recording ADD COLUMN saved_bytes BIGINT NOT NULL DEFAULT 0; -- by compression, compared with G.711

-- These roles could read transcripts before that needed a right.
UPDATE custom_role SET rights = REPLACE(rights, ']', ',"recordings.read_transcripts"]')
WHERE rights LIKE '%"conversations.view"%' OR rights LIKE '%"quality.%';
