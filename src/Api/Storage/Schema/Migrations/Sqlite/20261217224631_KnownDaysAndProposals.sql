ALTER TABLE "persons" ADD "birth_known" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "persons" ADD "join_known" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "organisations" ADD "kind" TEXT NULL;

ALTER TABLE "organisations" ADD "place" TEXT NULL;

ALTER TABLE "organisations" ADD "provisional_code" INTEGER NOT NULL DEFAULT 0;

ALTER TABLE "organisations" ADD "successor" INTEGER NULL;

ALTER TABLE "organisations" ADD "symbol" TEXT NULL;

ALTER TABLE "organisations" ADD "term_from" TEXT NULL;

ALTER TABLE "organisations" ADD "term_name" TEXT NULL;

ALTER TABLE "administration_acts" ADD "detail" TEXT NULL;

CREATE TABLE "organisation_names" (
    "organisation" INTEGER NOT NULL,
    "until" INTEGER NOT NULL,
    "name" TEXT NOT NULL,
    "name_en" TEXT NOT NULL,
    "place" TEXT NULL,
    CONSTRAINT "pk_organisation_names" PRIMARY KEY ("organisation", "until")
);

CREATE TABLE "proposals" (
    "id" INTEGER NOT NULL CONSTRAINT "pk_proposals" PRIMARY KEY AUTOINCREMENT,
    "at" INTEGER NOT NULL,
    "proposed_by" INTEGER NOT NULL,
    "proposed_by_name" TEXT NOT NULL,
    "person" INTEGER NULL,
    "organisation" INTEGER NOT NULL,
    "act" TEXT NOT NULL,
    "words" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "answered_at" INTEGER NULL,
    "answered_by" INTEGER NULL,
    "answered_by_name" TEXT NULL,
    "answer" TEXT NULL
);

CREATE INDEX "ix_administration_acts_organisation_number" ON "administration_acts" ("organisation", "number") WHERE person = 0;

CREATE INDEX "ix_proposals_organisation" ON "proposals" ("organisation") WHERE state = 'open';

CREATE INDEX "ix_proposals_proposed_by_at" ON "proposals" ("proposed_by", "at");
