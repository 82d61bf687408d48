ALTER TABLE "accounts" ADD "one_time" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "accounts" ADD "stamp" TEXT NOT NULL DEFAULT '';

CREATE TABLE "administration_acts" (
    "number" INTEGER NOT NULL CONSTRAINT "pk_administration_acts" PRIMARY KEY,
    "at" INTEGER NOT NULL,
    "acted_by" INTEGER NULL,
    "acted_by_name" TEXT NOT NULL,
    "act" TEXT NOT NULL,
    "person" INTEGER NOT NULL,
    "person_name" TEXT NOT NULL,
    "user_name" TEXT NULL,
    "role" TEXT NULL,
    "organisation" INTEGER NULL,
    "first_day" TEXT NULL,
    "last_day" TEXT NULL,
    "other_name" TEXT NULL,
    "reason" TEXT NULL,
    "route" TEXT NULL,
    "key" TEXT NULL,
    "body_hash" TEXT NULL
);

CREATE TABLE "reroutings" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_reroutings" PRIMARY KEY AUTOINCREMENT,
    "kind" TEXT NOT NULL,
    "organisation" INTEGER NULL,
    "people" TEXT NOT NULL,
    "reason" TEXT NOT NULL
);

CREATE UNIQUE INDEX "ix_administration_acts_acted_by_route_key" ON "administration_acts" ("acted_by", "route", "key") WHERE key is not null;

CREATE INDEX "ix_administration_acts_person_number" ON "administration_acts" ("person", "number");
