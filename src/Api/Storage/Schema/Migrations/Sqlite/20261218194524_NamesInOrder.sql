ALTER TABLE "persons" ADD "sorted" TEXT NOT NULL DEFAULT '';

ALTER TABLE "open_subjects" ADD "another" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "import_rows" ADD "sorted" TEXT NULL;

CREATE INDEX "ix_persons_sorted_id" ON "persons" ("sorted", "id");

CREATE TABLE "ef_temp_open_subjects" (
    "procedure" TEXT NOT NULL,
    "subject_key" BLOB NOT NULL,
    "another" INTEGER NOT NULL DEFAULT 0,
    "case_id" BLOB NOT NULL,
    CONSTRAINT "pk_open_subjects" PRIMARY KEY ("procedure", "subject_key", "another")
);

INSERT INTO "ef_temp_open_subjects" ("procedure", "subject_key", "another", "case_id")
SELECT "procedure", "subject_key", "another", "case_id"
FROM "open_subjects";

DROP TABLE "open_subjects";

ALTER TABLE "ef_temp_open_subjects" RENAME TO "open_subjects";

CREATE INDEX "ix_open_subjects_case_id" ON "open_subjects" ("case_id");
