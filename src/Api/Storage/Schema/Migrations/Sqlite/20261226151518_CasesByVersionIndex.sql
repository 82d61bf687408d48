-- The rebuild of the table in PackedCases lost this index.
CREATE INDEX IF NOT EXISTS "ix_cases_definition_version_status_opened_at" ON "cases" ("definition_version", "status", "opened_at");
