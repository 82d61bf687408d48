ALTER TABLE sessions ADD passkey text COLLATE "C";

ALTER TABLE sessions ADD second_factor boolean NOT NULL DEFAULT FALSE;

ALTER TABLE passkeys ADD lost boolean NOT NULL DEFAULT FALSE;

ALTER TABLE passkeys ADD user_handle text COLLATE "C";

-- A passkey (kind 3) is a second factor. So is the code that a password needed, if the account has an authenticator app.
UPDATE sessions SET second_factor = TRUE
WHERE kind = 3 OR (kind IN (0, 2) AND user_name IN (SELECT user_name FROM accounts WHERE totp_secret IS NOT NULL));

-- A session of the identity provider (kind 1) cannot be prolonged.
DELETE FROM sessions WHERE kind = 1 AND own_device;

-- Quartz has new columns, and its jobs have new class names. It creates its tables again, and the host schedules the jobs.
DO $$ DECLARE name text; BEGIN
    FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = current_schema() AND starts_with(tablename, 'qrtz_') LOOP
        EXECUTE format('DROP TABLE IF EXISTS %I CASCADE', name);
    END LOOP;
END $$;

-- For seven days, the password alone adds a first factor that needs no confirmation (Account.FirstFactorUntil).
UPDATE accounts SET one_time_until = (CAST(extract(epoch FROM now()) AS bigint) + 7 * 86400) * 1000 WHERE NOT one_time;

-- asks for the step UnsentNotices
INSERT INTO settings (name, value) SELECT 'unsent-notices', ''
WHERE EXISTS (SELECT 1 FROM outbox WHERE state = 'queued' AND kind IN ('morning', 'brief'));
