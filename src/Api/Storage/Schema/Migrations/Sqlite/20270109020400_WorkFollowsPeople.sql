ALTER TABLE "sheet_drafts" ADD "left_by" INTEGER NULL;

ALTER TABLE "drafts" ADD "left_by" INTEGER NULL;

ALTER TABLE "absences" ADD "substitute_posts" TEXT NULL;

CREATE TABLE "moved_work" (
    "person" INTEGER NOT NULL,
    "case_id" BLOB NOT NULL,
    "item" INTEGER NOT NULL,
    "had" INTEGER NOT NULL,
    "entry" INTEGER NOT NULL,
    "moved_at" INTEGER NULL,
    CONSTRAINT "pk_moved_work" PRIMARY KEY ("person", "case_id", "item")
);
