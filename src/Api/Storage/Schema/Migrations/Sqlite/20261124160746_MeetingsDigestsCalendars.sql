ALTER TABLE "deadlines" ADD "extended_by" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "deadlines" ADD "is_reminder" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "deadlines" ADD "working_days" INTEGER NULL;

ALTER TABLE "calendar_days" ADD "document_date" TEXT NULL;

ALTER TABLE "calendar_days" ADD "document_type" TEXT NULL;

ALTER TABLE "calendar_days" ADD "issuer" TEXT NULL;

ALTER TABLE "calendar_days" ADD "number" TEXT NULL;

ALTER TABLE "calendar_days" ADD "reason" TEXT NULL;

CREATE TABLE "calendar_changes" (
    "id" TEXT NOT NULL CONSTRAINT "pk_calendar_changes" PRIMARY KEY,
    "organisation" INTEGER NOT NULL,
    "day" TEXT NOT NULL,
    "vi" TEXT NOT NULL,
    "en" TEXT NOT NULL,
    "reason" TEXT NOT NULL,
    "person" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "at" INTEGER NOT NULL,
    "total" INTEGER NOT NULL,
    "recounted" INTEGER NOT NULL,
    "state" TEXT NOT NULL
);

CREATE TABLE "digest_lines" (
    "person" INTEGER NOT NULL,
    "case_id" BLOB NOT NULL,
    "deadline" INTEGER NOT NULL,
    "consequence" TEXT NOT NULL,
    "due" TEXT NOT NULL,
    "told_on" TEXT NOT NULL,
    CONSTRAINT "pk_digest_lines" PRIMARY KEY ("person", "case_id", "deadline")
);

CREATE TABLE "digests_off" (
    "person" INTEGER NOT NULL CONSTRAINT "pk_digests_off" PRIMARY KEY
);

CREATE TABLE "meetings" (
    "organisation" INTEGER NOT NULL,
    "body" TEXT NOT NULL,
    "day" TEXT NOT NULL,
    "case_id" BLOB NOT NULL,
    "entry" INTEGER NOT NULL,
    "class" INTEGER NOT NULL,
    "sheet" TEXT NOT NULL,
    CONSTRAINT "pk_meetings" PRIMARY KEY ("organisation", "body", "day", "case_id", "entry")
);

CREATE INDEX "ix_deadlines_due_start" ON "deadlines" ("due", "start") WHERE working_days is not null;

CREATE INDEX "ix_calendar_changes_at" ON "calendar_changes" ("at");

CREATE INDEX "ix_calendar_changes_state" ON "calendar_changes" ("state") WHERE state = 'running';

CREATE INDEX "ix_meetings_case_id" ON "meetings" ("case_id");
