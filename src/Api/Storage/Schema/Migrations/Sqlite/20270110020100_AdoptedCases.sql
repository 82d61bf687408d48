DROP INDEX "ix_sub_cases_case_id";

CREATE INDEX "ix_sub_cases_case_id" ON "sub_cases" ("case_id");
