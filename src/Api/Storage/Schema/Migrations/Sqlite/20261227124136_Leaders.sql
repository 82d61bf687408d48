CREATE TABLE "calendar_feeds" (
    "person" INTEGER NOT NULL CONSTRAINT "pk_calendar_feeds" PRIMARY KEY,
    "token_hash" TEXT NOT NULL,
    "stamp" TEXT NOT NULL
);

CREATE TABLE "mail_choices" (
    "person" INTEGER NOT NULL CONSTRAINT "pk_mail_choices" PRIMARY KEY,
    "rhythm" TEXT NOT NULL,
    "phone" TEXT NULL
);

CREATE TABLE "urged_work" (
    "person" INTEGER NOT NULL,
    "day" TEXT NOT NULL,
    "case_id" BLOB NOT NULL,
    "deadline" INTEGER NOT NULL,
    CONSTRAINT "pk_urged_work" PRIMARY KEY ("person", "day", "case_id", "deadline")
);

CREATE TABLE "urgings" (
    "person" INTEGER NOT NULL,
    "day" TEXT NOT NULL,
    "leader_name" TEXT NOT NULL,
    "asks" TEXT NOT NULL,
    "message" TEXT NOT NULL,
    "answer" TEXT NULL,
    "promised_day" TEXT NULL,
    CONSTRAINT "pk_urgings" PRIMARY KEY ("person", "day")
);

CREATE TABLE "week_figures" (
    "organisation" INTEGER NOT NULL,
    "day" TEXT NOT NULL,
    "numbers" TEXT NOT NULL,
    CONSTRAINT "pk_week_figures" PRIMARY KEY ("organisation", "day")
);

CREATE INDEX "ix_outbox_person_queued_at" ON "outbox" ("person", "queued_at") WHERE kind = 'invitation';

CREATE INDEX "ix_accounts_place" ON "accounts" ("place") WHERE place > 0;

CREATE UNIQUE INDEX "ix_calendar_feeds_token_hash" ON "calendar_feeds" ("token_hash");

CREATE INDEX "ix_urged_work_case_id" ON "urged_work" ("case_id");
