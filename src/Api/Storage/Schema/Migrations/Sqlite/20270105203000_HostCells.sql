ALTER TABLE "member_rows" ADD "host" INTEGER NULL;

CREATE INDEX "ix_member_rows_host" ON "member_rows" ("host") WHERE host is not null;
