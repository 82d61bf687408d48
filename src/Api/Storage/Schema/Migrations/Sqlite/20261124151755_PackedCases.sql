-- The new keys cannot find the old answers. Versions of work items and open subjects still keep a step from being done twice.
delete from idempotency;

DROP INDEX "ix_idempotency_at";

ALTER TABLE "idempotency" RENAME COLUMN "entry_to" TO "entry";

ALTER TABLE "outbox" ADD "entry" INTEGER NULL;

ALTER TABLE "idempotency" ADD "request" BLOB NOT NULL DEFAULT X'';

ALTER TABLE "idempotency" ADD "body" BLOB NOT NULL DEFAULT X'';

ALTER TABLE "cases" ADD "state_digest" BLOB NULL;

CREATE TABLE "ef_temp_idempotency" (
    "request" BLOB NOT NULL CONSTRAINT "pk_idempotency" PRIMARY KEY,
    "answer" TEXT NOT NULL,
    "at" INTEGER NOT NULL,
    "body" BLOB NOT NULL,
    "case_id" BLOB NOT NULL,
    "entry" INTEGER NOT NULL
);

INSERT INTO "ef_temp_idempotency" ("request", "answer", "at", "body", "case_id", "entry")
SELECT "request", "answer", "at", "body", "case_id", "entry"
FROM "idempotency";

CREATE TABLE "ef_temp_outbox" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_outbox" PRIMARY KEY AUTOINCREMENT,
    "address" TEXT NULL,
    "attempts" INTEGER NOT NULL,
    "case_id" BLOB NULL,
    "class" INTEGER NOT NULL,
    "due_at" INTEGER NOT NULL,
    "entry" INTEGER NULL,
    "key" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "last_answer" TEXT NULL,
    "message_id" TEXT NULL,
    "model" TEXT NULL,
    "name" TEXT NOT NULL,
    "person" INTEGER NOT NULL,
    "queued_at" INTEGER NOT NULL,
    "sent_at" INTEGER NULL,
    "state" TEXT NOT NULL
);

INSERT INTO "ef_temp_outbox" ("id", "address", "attempts", "case_id", "class", "due_at", "entry", "key", "kind", "last_answer", "message_id", "model", "name", "person", "queued_at", "sent_at", "state")
SELECT "id", "address", "attempts", "case_id", "class", "due_at", "entry", "key", "kind", "last_answer", "message_id", "model", "name", "person", "queued_at", "sent_at", "state"
FROM "outbox";

CREATE TABLE "ef_temp_cases" (
    "id" BLOB NOT NULL CONSTRAINT "pk_cases" PRIMARY KEY,
    "class" INTEGER NOT NULL,
    "closed_at" INTEGER NULL,
    "definition_version" TEXT NOT NULL,
    "faults" INTEGER NOT NULL,
    "head" BLOB NOT NULL,
    "number" TEXT NOT NULL,
    "opened_at" INTEGER NOT NULL,
    "organisation" INTEGER NOT NULL,
    "outcome" TEXT NULL,
    "procedure" TEXT NOT NULL,
    "search" TEXT NOT NULL,
    "state" BLOB NULL,
    "state_digest" BLOB NULL,
    "status" TEXT NOT NULL,
    "subject_kind" TEXT NOT NULL,
    "subject_name" TEXT NOT NULL,
    "subject_person" INTEGER NULL,
    "unit_path" TEXT NOT NULL,
    "version" INTEGER NOT NULL
);

INSERT INTO "ef_temp_cases" ("id", "class", "closed_at", "definition_version", "faults", "head", "number", "opened_at", "organisation", "outcome", "procedure", "search", "state", "state_digest", "status", "subject_kind", "subject_name", "subject_person", "unit_path", "version")
SELECT "id", "class", "closed_at", "definition_version", "faults", "head", "number", "opened_at", "organisation", "outcome", "procedure", "search", "state", "state_digest", "status", "subject_kind", "subject_name", "subject_person", "unit_path", "version"
FROM "cases";

CREATE TABLE "ef_temp_case_events" (
    "case_id" BLOB NOT NULL,
    "number" INTEGER NOT NULL,
    "at" INTEGER NOT NULL,
    "digest" BLOB NOT NULL,
    "event_date" TEXT NOT NULL,
    "format" INTEGER NOT NULL,
    "hash" BLOB NOT NULL,
    "organisation" INTEGER NULL,
    "payload" BLOB NULL,
    "person" INTEGER NULL,
    "person_name" TEXT NOT NULL,
    "role" TEXT NULL,
    CONSTRAINT "pk_case_events" PRIMARY KEY ("case_id", "number")
);

INSERT INTO "ef_temp_case_events" ("case_id", "number", "at", "digest", "event_date", "format", "hash", "organisation", "payload", "person", "person_name", "role")
SELECT "case_id", "number", "at", "digest", "event_date", "format", "hash", "organisation", "payload", "person", "person_name", "role"
FROM "case_events";

DROP TABLE "idempotency";

ALTER TABLE "ef_temp_idempotency" RENAME TO "idempotency";

DROP TABLE "outbox";

ALTER TABLE "ef_temp_outbox" RENAME TO "outbox";

DROP TABLE "cases";

ALTER TABLE "ef_temp_cases" RENAME TO "cases";

DROP TABLE "case_events";

ALTER TABLE "ef_temp_case_events" RENAME TO "case_events";

CREATE INDEX "ix_outbox_case_id" ON "outbox" ("case_id");

CREATE INDEX "ix_outbox_due_at" ON "outbox" ("due_at") WHERE state = 'queued';

CREATE UNIQUE INDEX "ix_outbox_key" ON "outbox" ("key");

CREATE INDEX "ix_cases_faults" ON "cases" ("faults") WHERE faults > 0;

CREATE UNIQUE INDEX "ix_cases_number" ON "cases" ("number");

CREATE INDEX "ix_cases_opened_at_number" ON "cases" ("opened_at", "number");

CREATE INDEX "ix_cases_procedure_status_opened_at_number" ON "cases" ("procedure", "status", "opened_at", "number");

CREATE INDEX "ix_cases_subject_person" ON "cases" ("subject_person");

CREATE INDEX "ix_cases_unit_path_opened_at_number" ON "cases" ("unit_path", "opened_at", "number");
