DROP INDEX ix_cases_procedure_status_opened_at_number;

CREATE INDEX ix_cases_procedure_status_opened_at_number_class ON cases (procedure, status, opened_at, number, class);
