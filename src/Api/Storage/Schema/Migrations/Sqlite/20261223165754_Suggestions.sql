ALTER TABLE "records" ADD "grade" AS (coalesce(json_extract(data, '$.grade'), json_extract(data, '$.notRated')));

ALTER TABLE "records" ADD "number" AS ((json_extract(data, '$.number')));

ALTER TABLE "records" ADD "object" AS ((json_extract(data, '$.object')));

ALTER TABLE "records" ADD "year" AS (json_extract(data, '$.year'));

CREATE TABLE "suggestions" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_suggestions" PRIMARY KEY AUTOINCREMENT,
    "procedure" TEXT NOT NULL,
    "subject_key" BLOB NOT NULL,
    "person" INTEGER NULL,
    "place" INTEGER NOT NULL,
    "organisation" INTEGER NOT NULL,
    "role" TEXT NOT NULL,
    "vi" TEXT NOT NULL,
    "en" TEXT NULL,
    "occasion" TEXT NOT NULL,
    "data" TEXT NOT NULL,
    "since" TEXT NOT NULL,
    "seen" TEXT NOT NULL,
    "dismissed_at" INTEGER NULL,
    "dismissed_by" INTEGER NULL,
    "why" TEXT NULL
);

CREATE INDEX "ix_records_kind_number" ON "records" ("kind", "number") WHERE number is not null;

CREATE INDEX "ix_records_kind_year_unit_path" ON "records" ("kind", "year", "unit_path") WHERE year is not null;

CREATE INDEX "ix_records_replaces" ON "records" ("replaces") WHERE replaces is not null;

CREATE INDEX "ix_suggestions_organisation_role_id" ON "suggestions" ("organisation", "role", "id") WHERE dismissed_at is null;

CREATE UNIQUE INDEX "ix_suggestions_procedure_subject_key" ON "suggestions" ("procedure", "subject_key");
