ALTER TABLE "cases" ADD "period" TEXT NULL;

CREATE TABLE "openings" (
    "procedure" TEXT NOT NULL,
    "subject_key" BLOB NOT NULL,
    "case_id" BLOB NOT NULL,
    "period" TEXT NULL,
    CONSTRAINT "pk_openings" PRIMARY KEY ("procedure", "subject_key")
);

CREATE INDEX "ix_cases_procedure_period_unit_path" ON "cases" ("procedure", "period", "unit_path") WHERE period is not null;

CREATE INDEX "ix_openings_case_id" ON "openings" ("case_id");

-- Cases about organisations had no name.
update cases set subject_name = (select o.name from organisations o where o.id = cases.organisation) where subject_kind = 'organisation' and subject_name = '' and organisation in (select id from organisations);
