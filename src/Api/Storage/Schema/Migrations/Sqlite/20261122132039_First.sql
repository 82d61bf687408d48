CREATE TABLE "absences" (
    "person" INTEGER NOT NULL,
    "first_day" TEXT NOT NULL,
    "last_day" TEXT NOT NULL,
    "substitute" INTEGER NULL,
    CONSTRAINT "pk_absences" PRIMARY KEY ("person", "first_day")
);

CREATE TABLE "accounts" (
    "user_name" TEXT NOT NULL CONSTRAINT "pk_accounts" PRIMARY KEY,
    "password_hash" TEXT NULL,
    "person" INTEGER NOT NULL,
    "enabled" INTEGER NOT NULL,
    "issuer" TEXT NULL,
    "sub" TEXT NULL,
    "place" INTEGER NOT NULL
);

CREATE TABLE "body_members" (
    "organisation" INTEGER NOT NULL,
    "body" TEXT NOT NULL,
    "person" INTEGER NOT NULL,
    "valid_from" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "valid_to" TEXT NULL,
    CONSTRAINT "pk_body_members" PRIMARY KEY ("organisation", "body", "person", "valid_from")
);

CREATE TABLE "calendar_days" (
    "organisation" INTEGER NOT NULL,
    "day" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "vi" TEXT NOT NULL,
    "en" TEXT NOT NULL,
    "source" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "provisional" INTEGER NOT NULL,
    CONSTRAINT "pk_calendar_days" PRIMARY KEY ("organisation", "day")
);

CREATE TABLE "case_events" (
    "case_id" BLOB NOT NULL,
    "number" INTEGER NOT NULL,
    "at" INTEGER NOT NULL,
    "person" INTEGER NULL,
    "person_name" TEXT NOT NULL,
    "role" TEXT NULL,
    "organisation" INTEGER NULL,
    "event_date" TEXT NOT NULL,
    "format" INTEGER NOT NULL,
    "digest" BLOB NOT NULL,
    "hash" BLOB NOT NULL,
    "payload" TEXT NULL,
    CONSTRAINT "pk_case_events" PRIMARY KEY ("case_id", "number")
);

CREATE TABLE "case_numbers" (
    "prefix" TEXT NOT NULL,
    "year" INTEGER NOT NULL,
    "last" INTEGER NOT NULL,
    CONSTRAINT "pk_case_numbers" PRIMARY KEY ("prefix", "year")
);

CREATE TABLE "cases" (
    "id" BLOB NOT NULL CONSTRAINT "pk_cases" PRIMARY KEY,
    "number" TEXT NOT NULL,
    "procedure" TEXT NOT NULL,
    "definition_version" TEXT NOT NULL,
    "organisation" INTEGER NOT NULL,
    "unit_path" TEXT NOT NULL,
    "subject_kind" TEXT NOT NULL,
    "subject_person" INTEGER NULL,
    "subject_name" TEXT NOT NULL,
    "search" TEXT NOT NULL,
    "class" INTEGER NOT NULL,
    "status" TEXT NOT NULL,
    "outcome" TEXT NULL,
    "opened_at" INTEGER NOT NULL,
    "closed_at" INTEGER NULL,
    "version" INTEGER NOT NULL,
    "faults" INTEGER NOT NULL,
    "head" BLOB NOT NULL,
    "state" TEXT NOT NULL
);

CREATE TABLE "data_protection_keys" (
    "name" TEXT NOT NULL CONSTRAINT "pk_data_protection_keys" PRIMARY KEY,
    "xml" TEXT NOT NULL
);

CREATE TABLE "deadlines" (
    "case_id" BLOB NOT NULL,
    "deadline" INTEGER NOT NULL,
    "of" TEXT NOT NULL,
    "class" INTEGER NOT NULL,
    "is_span" INTEGER NOT NULL,
    "is_wait" INTEGER NOT NULL,
    "work_item" INTEGER NULL,
    "statutory" INTEGER NOT NULL,
    "start" TEXT NOT NULL,
    "due" TEXT NOT NULL,
    "passed" INTEGER NOT NULL,
    "resting" INTEGER NOT NULL,
    "next_at" INTEGER NULL,
    "claimed_until" INTEGER NULL,
    "unit_path" TEXT NOT NULL,
    CONSTRAINT "pk_deadlines" PRIMARY KEY ("case_id", "deadline")
);

CREATE TABLE "definitions" (
    "version_id" TEXT NOT NULL CONSTRAINT "pk_definitions" PRIMARY KEY,
    "procedure" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "published" INTEGER NOT NULL,
    "json" TEXT NOT NULL,
    "created_at" INTEGER NOT NULL
);

CREATE TABLE "drafts" (
    "case_id" BLOB NOT NULL,
    "item" INTEGER NOT NULL,
    "person" INTEGER NOT NULL,
    "data" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "at" INTEGER NOT NULL,
    CONSTRAINT "pk_drafts" PRIMARY KEY ("case_id", "item", "person")
);

CREATE TABLE "file_parts" (
    "file_id" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "content" BLOB NOT NULL,
    CONSTRAINT "pk_file_parts" PRIMARY KEY ("file_id", "number")
);

CREATE TABLE "files" (
    "id" TEXT NOT NULL CONSTRAINT "pk_files" PRIMARY KEY,
    "name" TEXT NOT NULL,
    "type" TEXT NOT NULL,
    "size" INTEGER NOT NULL,
    "sha256" TEXT NOT NULL,
    "uploaded_by" INTEGER NOT NULL,
    "uploaded_at" INTEGER NOT NULL,
    "case_id" BLOB NULL,
    "step" TEXT NULL,
    "class" INTEGER NOT NULL
);

CREATE TABLE "idempotency" (
    "person" INTEGER NOT NULL,
    "route" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "body_hash" TEXT NOT NULL,
    "case_id" BLOB NOT NULL,
    "entry_from" INTEGER NOT NULL,
    "entry_to" INTEGER NOT NULL,
    "answer" TEXT NOT NULL,
    "at" INTEGER NOT NULL,
    CONSTRAINT "pk_idempotency" PRIMARY KEY ("person", "route", "key")
);

CREATE TABLE "member_rows" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_member_rows" PRIMARY KEY AUTOINCREMENT,
    "person" INTEGER NOT NULL,
    "organisation" INTEGER NOT NULL,
    "valid_from" TEXT NOT NULL,
    "valid_to" TEXT NULL,
    "recorded_at" INTEGER NOT NULL,
    "cause" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "voting_from" TEXT NULL,
    "record" TEXT NOT NULL
);

CREATE TABLE "open_subjects" (
    "procedure" TEXT NOT NULL,
    "subject_key" BLOB NOT NULL,
    "case_id" BLOB NOT NULL,
    CONSTRAINT "pk_open_subjects" PRIMARY KEY ("procedure", "subject_key")
);

CREATE TABLE "organisation_flags" (
    "organisation" INTEGER NOT NULL,
    "flag" TEXT NOT NULL,
    "valid_from" TEXT NOT NULL,
    "valid_to" TEXT NULL,
    CONSTRAINT "pk_organisation_flags" PRIMARY KEY ("organisation", "flag", "valid_from")
);

CREATE TABLE "organisation_parents" (
    "organisation" INTEGER NOT NULL,
    "valid_from" TEXT NOT NULL,
    "valid_to" TEXT NULL,
    "parent" INTEGER NULL,
    CONSTRAINT "pk_organisation_parents" PRIMARY KEY ("organisation", "valid_from")
);

CREATE TABLE "organisation_types" (
    "organisation" INTEGER NOT NULL,
    "valid_from" TEXT NOT NULL,
    "valid_to" TEXT NULL,
    "type" TEXT NOT NULL,
    CONSTRAINT "pk_organisation_types" PRIMARY KEY ("organisation", "valid_from")
);

CREATE TABLE "organisations" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_organisations" PRIMARY KEY,
    "code" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "name_en" TEXT NOT NULL,
    "search" TEXT NOT NULL,
    "area" TEXT NULL,
    "founded" TEXT NOT NULL,
    "dissolved" TEXT NULL
);

CREATE TABLE "outbox" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_outbox" PRIMARY KEY AUTOINCREMENT,
    "key" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "case_id" BLOB NULL,
    "class" INTEGER NOT NULL,
    "person" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "address" TEXT NULL,
    "model" TEXT NOT NULL,
    "queued_at" INTEGER NOT NULL,
    "due_at" INTEGER NOT NULL,
    "attempts" INTEGER NOT NULL,
    "state" TEXT NOT NULL,
    "last_answer" TEXT NULL,
    "message_id" TEXT NULL,
    "sent_at" INTEGER NULL
);

CREATE TABLE "papers" (
    "issuer" INTEGER NOT NULL,
    "series" TEXT NOT NULL,
    "year" INTEGER NOT NULL,
    "number" TEXT NOT NULL,
    "serial" INTEGER NOT NULL,
    "case_id" BLOB NOT NULL,
    "code" TEXT NOT NULL,
    "step" TEXT NOT NULL,
    "paper_date" TEXT NOT NULL,
    "lapsed" INTEGER NOT NULL,
    CONSTRAINT "pk_papers" PRIMARY KEY ("issuer", "series", "year", "number")
);

CREATE TABLE "persons" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_persons" PRIMARY KEY,
    "name" TEXT NOT NULL,
    "search" TEXT NOT NULL,
    "birth_date" TEXT NULL,
    "email" TEXT NULL,
    "private_id" TEXT NULL,
    "state" TEXT NOT NULL,
    "cell" INTEGER NOT NULL,
    "unit_path" TEXT NOT NULL,
    "join_date" TEXT NULL,
    "probation_end" TEXT NULL
);

CREATE TABLE "positions" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_positions" PRIMARY KEY,
    "person" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "organisation" INTEGER NOT NULL,
    "role" TEXT NOT NULL,
    "valid_from" TEXT NOT NULL,
    "valid_to" TEXT NULL
);

CREATE TABLE "register_version" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_register_version" PRIMARY KEY,
    "version" INTEGER NOT NULL
);

CREATE TABLE "schedules" (
    "name" TEXT NOT NULL CONSTRAINT "pk_schedules" PRIMARY KEY,
    "next_due" INTEGER NOT NULL
);

CREATE TABLE "settings" (
    "name" TEXT NOT NULL CONSTRAINT "pk_settings" PRIMARY KEY,
    "value" TEXT NOT NULL
);

CREATE TABLE "work_item_assignees" (
    "case_id" BLOB NOT NULL,
    "item" INTEGER NOT NULL,
    "person" INTEGER NOT NULL,
    "role" TEXT NOT NULL,
    "organisation" INTEGER NOT NULL,
    "how" TEXT NOT NULL,
    "box" TEXT NOT NULL,
    "returned" INTEGER NOT NULL,
    CONSTRAINT "pk_work_item_assignees" PRIMARY KEY ("case_id", "item", "person")
);

CREATE TABLE "work_items" (
    "case_id" BLOB NOT NULL,
    "item" INTEGER NOT NULL,
    "step" TEXT NOT NULL,
    "class" INTEGER NOT NULL,
    "state" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "claimed_by" INTEGER NULL,
    "returned" INTEGER NOT NULL,
    "opened_at" INTEGER NOT NULL,
    "done_at" INTEGER NULL,
    "done_by" INTEGER NULL,
    "outcome" TEXT NULL,
    "due" TEXT NULL,
    "statutory" INTEGER NOT NULL,
    "unit_path" TEXT NOT NULL,
    CONSTRAINT "pk_work_items" PRIMARY KEY ("case_id", "item")
);

INSERT INTO "register_version" ("id", "version")
VALUES (1, 1);
SELECT changes();

CREATE UNIQUE INDEX "ix_accounts_issuer_sub" ON "accounts" ("issuer", "sub");

CREATE INDEX "ix_accounts_person" ON "accounts" ("person");

CREATE INDEX "ix_cases_faults" ON "cases" ("faults") WHERE faults > 0;

CREATE UNIQUE INDEX "ix_cases_number" ON "cases" ("number");

CREATE INDEX "ix_cases_opened_at_number" ON "cases" ("opened_at", "number");

CREATE INDEX "ix_cases_procedure_status_opened_at_number" ON "cases" ("procedure", "status", "opened_at", "number");

CREATE INDEX "ix_cases_subject_person" ON "cases" ("subject_person");

CREATE INDEX "ix_cases_unit_path_opened_at_number" ON "cases" ("unit_path", "opened_at", "number");

CREATE INDEX "ix_deadlines_due_case_id" ON "deadlines" ("due", "case_id");

CREATE INDEX "ix_deadlines_next_at" ON "deadlines" ("next_at") WHERE next_at is not null;

CREATE UNIQUE INDEX "ix_definitions_procedure_version" ON "definitions" ("procedure", "version");

CREATE INDEX "ix_files_case_id" ON "files" ("case_id");

CREATE INDEX "ix_files_uploaded_at" ON "files" ("uploaded_at") WHERE case_id is null;

CREATE INDEX "ix_idempotency_at" ON "idempotency" ("at");

CREATE INDEX "ix_member_rows_cause" ON "member_rows" ("cause") WHERE cause <> 'import';

CREATE INDEX "ix_member_rows_organisation_valid_from" ON "member_rows" ("organisation", "valid_from");

CREATE INDEX "ix_member_rows_person" ON "member_rows" ("person");

CREATE INDEX "ix_open_subjects_case_id" ON "open_subjects" ("case_id");

CREATE UNIQUE INDEX "ix_organisations_code" ON "organisations" ("code");

CREATE INDEX "ix_outbox_case_id" ON "outbox" ("case_id");

CREATE INDEX "ix_outbox_due_at" ON "outbox" ("due_at") WHERE state = 'queued';

CREATE UNIQUE INDEX "ix_outbox_key" ON "outbox" ("key");

CREATE INDEX "ix_papers_case_id" ON "papers" ("case_id");

CREATE INDEX "ix_persons_search_birth_date" ON "persons" ("search", "birth_date");

CREATE INDEX "ix_persons_state_probation_end" ON "persons" ("state", "probation_end");

CREATE INDEX "ix_persons_unit_path_search" ON "persons" ("unit_path", "search");

CREATE INDEX "ix_positions_person" ON "positions" ("person");

CREATE INDEX "ix_work_item_assignees_person_box" ON "work_item_assignees" ("person", "box");

CREATE INDEX "ix_work_items_done_by_done_at" ON "work_items" ("done_by", "done_at") WHERE done_by is not null;
