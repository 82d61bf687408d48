ALTER TABLE "cases" ADD "parent" BLOB NULL;

ALTER TABLE "cases" ADD "parent_row" INTEGER NULL;

CREATE TABLE "campaigns" (
    "case_id" BLOB NOT NULL,
    "step" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "definition_version" TEXT NOT NULL,
    "organisation" INTEGER NOT NULL,
    "class" INTEGER NOT NULL,
    "state" TEXT NOT NULL,
    "launched_at" INTEGER NOT NULL,
    "total" INTEGER NOT NULL,
    "launch" TEXT NOT NULL,
    "moves" INTEGER NOT NULL,
    "told" INTEGER NOT NULL,
    CONSTRAINT "pk_campaigns" PRIMARY KEY ("case_id", "step")
);

CREATE TABLE "sub_case_counts" (
    "parent" BLOB NOT NULL,
    "step" TEXT NOT NULL,
    "organisation" INTEGER NOT NULL,
    "counted" TEXT NOT NULL,
    "n" INTEGER NOT NULL,
    CONSTRAINT "pk_sub_case_counts" PRIMARY KEY ("parent", "step", "organisation", "counted")
);

CREATE TABLE "sub_cases" (
    "parent" BLOB NOT NULL,
    "step" TEXT NOT NULL,
    "row" INTEGER NOT NULL,
    "case_id" BLOB NULL,
    "organisation" INTEGER NOT NULL,
    "person" INTEGER NULL,
    "unit_path" TEXT NOT NULL,
    "grassroots" INTEGER NOT NULL,
    "state" TEXT NOT NULL,
    "added" INTEGER NOT NULL,
    "reason" TEXT NULL,
    "result" TEXT NULL,
    "done_on" TEXT NULL,
    "late" INTEGER NOT NULL,
    "next_due" TEXT NULL,
    "due_1" TEXT NULL,
    "due_2" TEXT NULL,
    "due_3" TEXT NULL,
    "due_4" TEXT NULL,
    "due_5" TEXT NULL,
    "due_6" TEXT NULL,
    "due_7" TEXT NULL,
    "due_8" TEXT NULL,
    "reached_1" TEXT NULL,
    "reached_2" TEXT NULL,
    "reached_3" TEXT NULL,
    "reached_4" TEXT NULL,
    "reached_5" TEXT NULL,
    "reached_6" TEXT NULL,
    "reached_7" TEXT NULL,
    "reached_8" TEXT NULL,
    CONSTRAINT "pk_sub_cases" PRIMARY KEY ("parent", "step", "row")
);

CREATE INDEX "ix_cases_parent" ON "cases" ("parent") WHERE parent is not null;

CREATE INDEX "ix_campaigns_launched_at_case_id" ON "campaigns" ("launched_at", "case_id");

CREATE UNIQUE INDEX "ix_sub_cases_case_id" ON "sub_cases" ("case_id");

CREATE INDEX "ix_sub_cases_parent_next_due" ON "sub_cases" ("parent", "next_due") WHERE next_due is not null;

CREATE INDEX "ix_sub_cases_parent_unit_path_row" ON "sub_cases" ("parent", "unit_path", "row");
