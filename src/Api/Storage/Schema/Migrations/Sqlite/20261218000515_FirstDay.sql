ALTER TABLE "positions" ADD "on_paper" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "accounts" ADD "one_time_until" INTEGER NULL;

CREATE TABLE "first_days" (
    "procedure" TEXT NOT NULL CONSTRAINT "pk_first_days" PRIMARY KEY,
    "first_day" TEXT NOT NULL
);

CREATE TABLE "import_rows" (
    "import" INTEGER NOT NULL,
    "number" INTEGER NOT NULL,
    "sheet" TEXT NOT NULL,
    "row" INTEGER NOT NULL,
    "state" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "organisation" INTEGER NULL,
    "person" INTEGER NULL,
    "seen" INTEGER NULL,
    "line" TEXT NULL,
    "told" TEXT NULL,
    "post" TEXT NULL,
    "post_at" INTEGER NULL,
    "post_words" TEXT NULL,
    "kept" INTEGER NOT NULL,
    "search" TEXT NULL,
    "birth_date" TEXT NULL,
    "birth_known" INTEGER NULL,
    "member_state" TEXT NULL,
    "unit_path" TEXT NULL,
    "join_date" TEXT NULL,
    "join_known" INTEGER NULL,
    "probation_end" TEXT NULL,
    "voting_from" TEXT NULL,
    "valid_from" TEXT NULL,
    "email" TEXT NULL,
    "record" TEXT NULL,
    "card" TEXT NULL,
    "personal_key" INTEGER NULL,
    "card_key" INTEGER NULL,
    CONSTRAINT "pk_import_rows" PRIMARY KEY ("import", "number")
);

CREATE TABLE "imports" (
    "number" INTEGER NOT NULL CONSTRAINT "pk_imports" PRIMARY KEY,
    "kind" TEXT NOT NULL,
    "file_name" TEXT NOT NULL,
    "sha256" TEXT NOT NULL,
    "file" TEXT NULL,
    "imported_by" INTEGER NOT NULL,
    "imported_by_name" TEXT NOT NULL,
    "at" INTEGER NOT NULL,
    "state" TEXT NOT NULL,
    "reach" INTEGER NOT NULL,
    "scope" INTEGER NOT NULL,
    "as_of" TEXT NOT NULL,
    "answers" TEXT NOT NULL,
    "counts" TEXT NOT NULL,
    "head" TEXT NULL,
    "progress" INTEGER NOT NULL,
    "version" INTEGER NOT NULL,
    "seen" INTEGER NOT NULL,
    "read_by" TEXT NULL,
    "read_until" INTEGER NULL,
    "confirmed_act" INTEGER NULL,
    "undone_act" INTEGER NULL,
    "outcome" TEXT NULL
);

CREATE TABLE "records" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_records" PRIMARY KEY AUTOINCREMENT,
    "kind" TEXT NOT NULL,
    "person" INTEGER NULL,
    "organisation" INTEGER NULL,
    "unit_path" TEXT NOT NULL,
    "valid_from" TEXT NOT NULL,
    "valid_to" TEXT NULL,
    "recorded_at" INTEGER NOT NULL,
    "cause" TEXT NOT NULL,
    "state" TEXT NULL,
    "replaces" INTEGER NULL,
    "data" TEXT NOT NULL,
    "personal_key" INTEGER NULL,
    "card_key" INTEGER NULL
);

CREATE INDEX "ix_import_rows_import_state_number" ON "import_rows" ("import", "state", "number");

CREATE INDEX "ix_import_rows_post_at" ON "import_rows" ("post_at") WHERE post is not null;

CREATE INDEX "ix_imports_file" ON "imports" ("file") WHERE file is not null;

CREATE INDEX "ix_imports_state" ON "imports" ("state") WHERE state in ('reading', 'read');

CREATE INDEX "ix_records_card_key" ON "records" ("card_key") WHERE card_key is not null;

CREATE INDEX "ix_records_kind_valid_from_unit_path" ON "records" ("kind", "valid_from", "unit_path") WHERE kind <> 'card';

CREATE INDEX "ix_records_organisation_kind" ON "records" ("organisation", "kind") WHERE organisation is not null;

CREATE INDEX "ix_records_person_kind" ON "records" ("person", "kind");

CREATE INDEX "ix_records_personal_key" ON "records" ("personal_key") WHERE personal_key is not null;

-- A published procedure applies since its publication, so that what opened by itself goes on.
insert into first_days (procedure, first_day)
select procedure, date((min(min(published_at), coalesce((select next_due - 86400000 from schedules where name = 'daily-openings'), min(published_at))) + 25200000) / 1000, 'unixepoch')
from definitions where published_at is not null group by procedure;
