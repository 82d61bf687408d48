CREATE TABLE "circle" (
    "case_id" BLOB NOT NULL,
    "number" INTEGER NOT NULL,
    "person" INTEGER NULL,
    "name" TEXT NOT NULL,
    "role" TEXT NOT NULL,
    "organisation" INTEGER NOT NULL,
    "part" TEXT NOT NULL,
    "step" TEXT NULL,
    "since" INTEGER NOT NULL,
    "until" INTEGER NULL,
    "why" TEXT NULL,
    "by" TEXT NOT NULL,
    CONSTRAINT "pk_circle" PRIMARY KEY ("case_id", "number")
);

CREATE TABLE "looks" (
    "case_id" BLOB NOT NULL,
    "hour" INTEGER NOT NULL,
    "person" INTEGER NOT NULL,
    "first_at" INTEGER NOT NULL,
    "last_at" INTEGER NOT NULL,
    "times" INTEGER NOT NULL,
    CONSTRAINT "pk_looks" PRIMARY KEY ("case_id", "hour", "person")
);

CREATE INDEX "ix_circle_organisation" ON "circle" ("organisation") WHERE person is null;

CREATE INDEX "ix_circle_person_until" ON "circle" ("person", "until");
