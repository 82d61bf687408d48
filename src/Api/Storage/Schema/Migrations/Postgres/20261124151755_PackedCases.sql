-- The new keys cannot find the old answers. Versions of work items and open subjects still keep a step from being done twice.
delete from idempotency;

ALTER TABLE idempotency DROP CONSTRAINT pk_idempotency;

DROP INDEX ix_idempotency_at;

ALTER TABLE idempotency DROP COLUMN person;

ALTER TABLE idempotency DROP COLUMN route;

ALTER TABLE idempotency DROP COLUMN key;

ALTER TABLE idempotency DROP COLUMN body_hash;

ALTER TABLE idempotency DROP COLUMN entry_from;

ALTER TABLE idempotency RENAME COLUMN entry_to TO entry;

ALTER TABLE outbox ALTER COLUMN model DROP NOT NULL;

ALTER TABLE outbox ADD entry integer;

ALTER TABLE idempotency ADD request bytea NOT NULL DEFAULT BYTEA E'\\x';

ALTER TABLE idempotency ADD body bytea NOT NULL DEFAULT BYTEA E'\\x';

-- The plain texts stay as they are, as bytes.
alter table cases alter column state type bytea using convert_to(state, 'UTF8');

alter table cases alter column state drop not null;

ALTER TABLE cases ADD state_digest bytea;

alter table case_events alter column payload type bytea using convert_to(payload, 'UTF8');

ALTER TABLE idempotency ADD CONSTRAINT pk_idempotency PRIMARY KEY (request);
