CREATE INDEX ix_cases_organisation ON cases (organisation);

CREATE INDEX ix_case_events_at ON case_events USING brin (at);
