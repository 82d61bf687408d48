ALTER TABLE "definitions" ADD "before_merge" TEXT NULL;

ALTER TABLE "definitions" ADD "merged_from" TEXT NULL;

ALTER TABLE "definitions" ADD "origin" TEXT NULL;

ALTER TABLE "deadlines" ADD "excused_until" TEXT NULL;

CREATE TABLE "shipped_versions" (
    "version_id" TEXT NOT NULL CONSTRAINT "pk_shipped_versions" PRIMARY KEY,
    "procedure" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "packed_json" BLOB NOT NULL,
    "arrived_at" INTEGER NOT NULL
);
