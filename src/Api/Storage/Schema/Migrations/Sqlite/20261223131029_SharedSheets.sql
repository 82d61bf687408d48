ALTER TABLE "work_items" ADD "sheet_group" TEXT NULL;

CREATE TABLE "sheet_drafts" (
    "person" INTEGER NOT NULL,
    "sheet_group" TEXT NOT NULL,
    "data" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "at" INTEGER NOT NULL,
    CONSTRAINT "pk_sheet_drafts" PRIMARY KEY ("person", "sheet_group")
);

CREATE INDEX "ix_work_items_sheet_group" ON "work_items" ("sheet_group") WHERE sheet_group is not null and state = 'open';
