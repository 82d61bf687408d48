ALTER TABLE "looks" ADD "number" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "looks" ADD "hash" BLOB NULL;

ALTER TABLE "anchors" ADD "access_log_end" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "anchors" ADD "audit_log_end" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "administration_acts" ADD "hash" BLOB NULL;

CREATE TABLE "access_requests" (
    "number" INTEGER NOT NULL CONSTRAINT "pk_access_requests" PRIMARY KEY,
    "at" INTEGER NOT NULL,
    "asked_by" INTEGER NOT NULL,
    "asked_by_name" TEXT NOT NULL,
    "act" TEXT NOT NULL,
    "summary" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "answered_at" INTEGER NULL,
    "answered_by_name" TEXT NULL,
    "reason" TEXT NULL
);

CREATE INDEX "ix_looks_case_id_hour" ON "looks" ("case_id", "hour");

CREATE INDEX "ix_access_requests_answered_at" ON "access_requests" ("answered_at");

CREATE TABLE "ef_temp_looks" (
    "number" INTEGER NOT NULL CONSTRAINT "pk_looks" PRIMARY KEY,
    "case_id" BLOB NOT NULL,
    "first_at" INTEGER NOT NULL,
    "hash" BLOB NULL,
    "hour" INTEGER NOT NULL,
    "last_at" INTEGER NOT NULL,
    "person" INTEGER NOT NULL,
    "times" INTEGER NOT NULL
);

INSERT INTO "ef_temp_looks" ("number", "case_id", "first_at", "hash", "hour", "last_at", "person", "times")
SELECT row_number() OVER (ORDER BY "first_at", "case_id", "person"), "case_id", "first_at", "hash", "hour", "last_at", "person", "times"
FROM "looks";

DROP TABLE "looks";

ALTER TABLE "ef_temp_looks" RENAME TO "looks";

CREATE INDEX "ix_looks_case_id_hour" ON "looks" ("case_id", "hour");

INSERT INTO case_numbers (prefix, year, last) SELECT 'access-log', 0, number FROM looks ORDER BY number DESC LIMIT 1;

-- The program finds these settings, gives the existing rows their hashes, and removes the settings.
INSERT INTO settings (name, value) SELECT 'unchained.looks', '' FROM looks LIMIT 1;

INSERT INTO settings (name, value) SELECT 'unchained.administration_acts', '' FROM administration_acts LIMIT 1;
