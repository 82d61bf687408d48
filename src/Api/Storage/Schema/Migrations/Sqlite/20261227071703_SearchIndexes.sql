CREATE INDEX "ix_sub_cases_parent_step_unit_path_row" ON "sub_cases" ("parent", "step", "unit_path", "row") WHERE state = 'done';

CREATE INDEX "ix_persons_cell_state" ON "persons" ("cell", "state");

CREATE INDEX "ix_persons_sorted" ON "persons" ("sorted") WHERE length(name) > length(search);

CREATE INDEX "ix_papers_serial" ON "papers" ("serial");

CREATE INDEX "ix_cases_search_id" ON "cases" ("search", "id") WHERE period is null;

CREATE INDEX "ix_cases_status_opened_at" ON "cases" ("status", "opened_at") WHERE status <> 'running';
