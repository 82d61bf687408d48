CREATE TABLE "told_work" (
    "person" INTEGER NOT NULL,
    "case_id" BLOB NOT NULL,
    "item" INTEGER NOT NULL,
    "told_on" TEXT NOT NULL,
    "mail" TEXT NOT NULL,
    CONSTRAINT "pk_told_work" PRIMARY KEY ("person", "case_id", "item")
);

CREATE INDEX "ix_outbox_person" ON "outbox" ("person") WHERE state = 'gathering';
