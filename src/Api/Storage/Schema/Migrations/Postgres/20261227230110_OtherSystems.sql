CREATE TABLE service_accounts (
    id text COLLATE "C" NOT NULL,
    name text COLLATE "C" NOT NULL,
    organisation integer NOT NULL,
    rights text COLLATE "C" NOT NULL,
    last_day date NOT NULL,
    token_hash text COLLATE "C",
    CONSTRAINT pk_service_accounts PRIMARY KEY (id)
);

CREATE TABLE webhook_outbox (
    case_id uuid NOT NULL,
    number integer NOT NULL,
    entry integer NOT NULL,
    connection text COLLATE "C" NOT NULL,
    state text COLLATE "C" NOT NULL,
    attempts integer NOT NULL,
    last_answer text COLLATE "C",
    queued_at bigint NOT NULL,
    due_at bigint NOT NULL,
    CONSTRAINT pk_webhook_outbox PRIMARY KEY (case_id, number)
);

CREATE UNIQUE INDEX ix_service_accounts_token_hash ON service_accounts (token_hash);

CREATE INDEX ix_webhook_outbox_state_connection_due_at ON webhook_outbox (state, connection, due_at);
