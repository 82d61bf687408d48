ALTER TABLE sessions ADD own_device boolean NOT NULL DEFAULT FALSE;

CREATE TABLE passkeys (
    id text COLLATE "C" NOT NULL,
    user_name text COLLATE "C" NOT NULL,
    stamp text COLLATE "C" NOT NULL,
    public_key text COLLATE "C" NOT NULL,
    sign_count bigint NOT NULL,
    device text COLLATE "C" NOT NULL,
    added_at bigint NOT NULL,
    challenged_at bigint NOT NULL,
    CONSTRAINT pk_passkeys PRIMARY KEY (id)
);

CREATE INDEX ix_passkeys_user_name ON passkeys (user_name);
