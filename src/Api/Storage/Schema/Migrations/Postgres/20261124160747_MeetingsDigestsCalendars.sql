ALTER TABLE deadlines ADD extended_by integer NOT NULL DEFAULT 0;

ALTER TABLE deadlines ADD is_reminder boolean NOT NULL DEFAULT FALSE;

ALTER TABLE deadlines ADD working_days integer;

ALTER TABLE calendar_days ADD document_date date;

ALTER TABLE calendar_days ADD document_type text COLLATE "C";

ALTER TABLE calendar_days ADD issuer text COLLATE "C";

ALTER TABLE calendar_days ADD number text COLLATE "C";

ALTER TABLE calendar_days ADD reason text COLLATE "C";

CREATE TABLE calendar_changes (
    id text COLLATE "C" NOT NULL,
    organisation integer NOT NULL,
    day date NOT NULL,
    vi text COLLATE "C" NOT NULL,
    en text COLLATE "C" NOT NULL,
    reason text COLLATE "C" NOT NULL,
    person integer NOT NULL,
    name text COLLATE "C" NOT NULL,
    at bigint NOT NULL,
    total integer NOT NULL,
    recounted integer NOT NULL,
    state text COLLATE "C" NOT NULL,
    CONSTRAINT pk_calendar_changes PRIMARY KEY (id)
);

CREATE TABLE digest_lines (
    person integer NOT NULL,
    case_id uuid NOT NULL,
    deadline integer NOT NULL,
    consequence text COLLATE "C" NOT NULL,
    due date NOT NULL,
    told_on date NOT NULL,
    CONSTRAINT pk_digest_lines PRIMARY KEY (person, case_id, deadline)
);

CREATE TABLE digests_off (
    person integer NOT NULL,
    CONSTRAINT pk_digests_off PRIMARY KEY (person)
);

CREATE TABLE meetings (
    organisation integer NOT NULL,
    body text COLLATE "C" NOT NULL,
    day date NOT NULL,
    case_id uuid NOT NULL,
    entry integer NOT NULL,
    class integer NOT NULL,
    sheet text COLLATE "C" NOT NULL,
    CONSTRAINT pk_meetings PRIMARY KEY (organisation, body, day, case_id, entry)
);

CREATE INDEX ix_deadlines_due_start ON deadlines (due, start) WHERE working_days is not null;

CREATE INDEX ix_calendar_changes_at ON calendar_changes (at);

CREATE INDEX ix_calendar_changes_state ON calendar_changes (state) WHERE state = 'running';

CREATE INDEX ix_meetings_case_id ON meetings (case_id);
