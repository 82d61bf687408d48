ALTER TABLE "definitions" ADD "author" INTEGER NULL;

ALTER TABLE "definitions" ADD "author_name" TEXT NOT NULL DEFAULT '';

ALTER TABLE "definitions" ADD "name" TEXT NOT NULL DEFAULT '';

ALTER TABLE "definitions" ADD "published_at" INTEGER NULL;

ALTER TABLE "definitions" ADD "reason" TEXT NULL;

ALTER TABLE "definitions" ADD "revision" INTEGER NOT NULL DEFAULT 1;

ALTER TABLE "definitions" ADD "saved_at" INTEGER NOT NULL DEFAULT 0;

-- Versions from before the designer were all published. The last of each procedure is in force.
update definitions set published_at = created_at, saved_at = created_at, name = coalesce(json_extract(json, '$.name'), procedure);

update definitions set published = 0 where exists (select 1 from definitions d where d.procedure = definitions.procedure and d.version > definitions.version);

CREATE TABLE "definition_locks" (
    "procedure" TEXT NOT NULL CONSTRAINT "pk_definition_locks" PRIMARY KEY,
    "person" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "until" INTEGER NOT NULL
);

CREATE TABLE "publications" (
    "version_id" TEXT NOT NULL CONSTRAINT "pk_publications" PRIMARY KEY,
    "procedure" TEXT NOT NULL,
    "previous" TEXT NULL,
    "at" INTEGER NOT NULL,
    "person" INTEGER NOT NULL,
    "asked" TEXT NOT NULL,
    "moved" INTEGER NOT NULL,
    "failed" TEXT NOT NULL,
    "undone_at" INTEGER NULL
);

CREATE INDEX "ix_cases_definition_version_status_opened_at" ON "cases" ("definition_version", "status", "opened_at");

CREATE INDEX "ix_publications_procedure_at" ON "publications" ("procedure", "at");
