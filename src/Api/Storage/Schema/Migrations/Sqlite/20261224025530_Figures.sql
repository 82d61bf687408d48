DROP INDEX "ix_cases_procedure_period_unit_path";

ALTER TABLE "papers" ADD "about" TEXT NULL;

ALTER TABLE "papers" ADD "entry" INTEGER NULL;

ALTER TABLE "papers" ADD "file" TEXT NULL;

ALTER TABLE "papers" ADD "held_until" TEXT NULL;

ALTER TABLE "papers" ADD "kept_at" TEXT NULL;

ALTER TABLE "papers" ADD "kind" TEXT NULL;

ALTER TABLE "papers" ADD "paper" TEXT NULL;

ALTER TABLE "papers" ADD "recipients" TEXT NULL;

ALTER TABLE "papers" ADD "remark" TEXT NULL;

ALTER TABLE "papers" ADD "revoked_by" TEXT NULL;

ALTER TABLE "papers" ADD "revokes" TEXT NULL;

ALTER TABLE "papers" ADD "search" TEXT NULL;

ALTER TABLE "papers" ADD "signer" TEXT NULL;

ALTER TABLE "papers" ADD "state" TEXT NULL;

ALTER TABLE "paper_books" ADD "closed_at" INTEGER NULL;

ALTER TABLE "paper_books" ADD "closed_by" TEXT NULL;

ALTER TABLE "administration_acts" ADD "people" INTEGER NULL;

CREATE TABLE "figure_entries" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_figure_entries" PRIMARY KEY AUTOINCREMENT,
    "organisation" INTEGER NOT NULL,
    "kind" TEXT NOT NULL,
    "figure" TEXT NOT NULL,
    "first_day" TEXT NOT NULL,
    "last_day" TEXT NOT NULL,
    "number" INTEGER NULL,
    "source" TEXT NOT NULL,
    "at" INTEGER NOT NULL,
    "by" INTEGER NOT NULL
);

CREATE TABLE "figure_locks" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_figure_locks" PRIMARY KEY AUTOINCREMENT,
    "organisation" INTEGER NOT NULL,
    "first_day" TEXT NOT NULL,
    "last_day" TEXT NOT NULL,
    "at" INTEGER NOT NULL,
    "by" INTEGER NOT NULL,
    "figures" TEXT NOT NULL,
    "undone_at" INTEGER NULL,
    "undone_by" INTEGER NULL
);

CREATE INDEX "ix_papers_file" ON "papers" ("file") WHERE file is not null;

CREATE INDEX "ix_papers_issuer_series_book_serial" ON "papers" ("issuer", "series", "book", "serial");

CREATE INDEX "ix_cases_procedure_period_unit_path_outcome_class" ON "cases" ("procedure", "period", "unit_path", "outcome", "class") WHERE period is not null;

CREATE INDEX "ix_administration_acts_act_number" ON "administration_acts" ("act", "number");

CREATE INDEX "ix_administration_acts_at" ON "administration_acts" ("at") WHERE people is not null;

CREATE INDEX "ix_figure_entries_organisation_figure_first_day" ON "figure_entries" ("organisation", "figure", "first_day");

CREATE INDEX "ix_figure_locks_first_day_last_day_organisation" ON "figure_locks" ("first_day", "last_day", "organisation");

CREATE TABLE "ef_temp_papers" (
    "issuer" INTEGER NOT NULL,
    "series" TEXT NOT NULL,
    "book" INTEGER NOT NULL,
    "number" TEXT NOT NULL,
    "about" TEXT NULL,
    "case_id" BLOB NULL,
    "code" TEXT NOT NULL,
    "entry" INTEGER NULL,
    "file" TEXT NULL,
    "held_until" TEXT NULL,
    "kept_at" TEXT NULL,
    "kind" TEXT NULL,
    "lapsed" INTEGER NOT NULL,
    "paper" TEXT NULL,
    "paper_date" TEXT NOT NULL,
    "recipients" TEXT NULL,
    "remark" TEXT NULL,
    "revoked_by" TEXT NULL,
    "revokes" TEXT NULL,
    "search" TEXT NULL,
    "serial" INTEGER NOT NULL,
    "signer" TEXT NULL,
    "state" TEXT NULL,
    "step" TEXT NOT NULL,
    CONSTRAINT "pk_papers" PRIMARY KEY ("issuer", "series", "book", "number")
);

INSERT INTO "ef_temp_papers" ("issuer", "series", "book", "number", "about", "case_id", "code", "entry", "file", "held_until", "kept_at", "kind", "lapsed", "paper", "paper_date", "recipients", "remark", "revoked_by", "revokes", "search", "serial", "signer", "state", "step")
SELECT "issuer", "series", "book", "number", "about", "case_id", "code", "entry", "file", "held_until", "kept_at", "kind", "lapsed", "paper", "paper_date", "recipients", "remark", "revoked_by", "revokes", "search", "serial", "signer", "state", "step"
FROM "papers";

DROP TABLE "papers";

ALTER TABLE "ef_temp_papers" RENAME TO "papers";

CREATE INDEX "ix_papers_case_id" ON "papers" ("case_id");

CREATE INDEX "ix_papers_file" ON "papers" ("file") WHERE file is not null;

CREATE INDEX "ix_papers_issuer_series_book_serial" ON "papers" ("issuer", "series", "book", "serial");
