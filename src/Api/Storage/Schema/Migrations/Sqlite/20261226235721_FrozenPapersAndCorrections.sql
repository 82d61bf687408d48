CREATE TABLE "frozen_papers" (
    "case_id" BLOB NOT NULL,
    "paper" TEXT NOT NULL,
    "listed" INTEGER NOT NULL,
    "at" INTEGER NOT NULL,
    "is_open" INTEGER NOT NULL,
    "content" BLOB NOT NULL,
    "seal" BLOB NOT NULL,
    CONSTRAINT "pk_frozen_papers" PRIMARY KEY ("case_id", "paper", "listed")
);

CREATE TABLE "papers_to_freeze" (
    "case_id" BLOB NOT NULL,
    "entry" INTEGER NOT NULL,
    CONSTRAINT "pk_papers_to_freeze" PRIMARY KEY ("case_id", "entry")
);

CREATE TABLE "term_names" (
    "organisation" INTEGER NOT NULL,
    "first_day" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    CONSTRAINT "pk_term_names" PRIMARY KEY ("organisation", "first_day")
);

CREATE TABLE "waiting_corrections" (
    "case_id" BLOB NOT NULL,
    "step" TEXT NOT NULL,
    "person" INTEGER NOT NULL,
    CONSTRAINT "pk_waiting_corrections" PRIMARY KEY ("case_id", "step", "person")
);

CREATE INDEX "ix_frozen_papers_at" ON "frozen_papers" ("at");

CREATE INDEX "ix_waiting_corrections_person" ON "waiting_corrections" ("person");

-- A job freezes the papers of earlier releases after the start.
INSERT INTO papers_to_freeze (case_id, entry) SELECT DISTINCT case_id, 0 FROM papers WHERE case_id IS NOT NULL;
