ALTER TABLE "urgings" ADD "figures" TEXT NULL;

ALTER TABLE "outbox" ADD "included_in" TEXT NULL;

ALTER TABLE "outbox" ADD "reason" TEXT NULL;

CREATE INDEX "ix_outbox_included_in" ON "outbox" ("included_in") WHERE included_in is not null;
