ALTER TABLE accounts ADD recovery_hashes text COLLATE "C";

ALTER TABLE accounts ADD totp_secret text COLLATE "C";

ALTER TABLE accounts ADD totp_step bigint;

CREATE TABLE sessions (
    id text COLLATE "C" NOT NULL,
    user_name text COLLATE "C" NOT NULL,
    stamp text COLLATE "C" NOT NULL,
    kind integer NOT NULL,
    began_at bigint NOT NULL,
    seen_at bigint NOT NULL,
    ends_at bigint NOT NULL,
    device text COLLATE "C" NOT NULL,
    address text COLLATE "C" NOT NULL,
    audit_entry integer NOT NULL,
    id_token text COLLATE "C",
    CONSTRAINT pk_sessions PRIMARY KEY (id)
);

CREATE INDEX ix_sessions_ends_at ON sessions (ends_at);

CREATE INDEX ix_sessions_user_name ON sessions (user_name);
