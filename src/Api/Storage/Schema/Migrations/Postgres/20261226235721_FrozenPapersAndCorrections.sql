CREATE TABLE frozen_papers (
    case_id uuid NOT NULL,
    paper text COLLATE "C" NOT NULL,
    listed integer NOT NULL,
    at bigint NOT NULL,
    is_open boolean NOT NULL,
    content bytea NOT NULL,
    seal bytea NOT NULL,
    CONSTRAINT pk_frozen_papers PRIMARY KEY (case_id, paper, listed)
);

CREATE TABLE papers_to_freeze (
    case_id uuid NOT NULL,
    entry integer NOT NULL,
    CONSTRAINT pk_papers_to_freeze PRIMARY KEY (case_id, entry)
);

CREATE TABLE term_names (
    organisation integer NOT NULL,
    first_day date NOT NULL,
    name text COLLATE "C" NOT NULL,
    CONSTRAINT pk_term_names PRIMARY KEY (organisation, first_day)
);

CREATE TABLE waiting_corrections (
    case_id uuid NOT NULL,
    step text COLLATE "C" NOT NULL,
    person integer NOT NULL,
    CONSTRAINT pk_waiting_corrections PRIMARY KEY (case_id, step, person)
);

CREATE INDEX ix_frozen_papers_at ON frozen_papers (at);

CREATE INDEX ix_waiting_corrections_person ON waiting_corrections (person);

-- A job freezes the papers of earlier releases after the start.
INSERT INTO papers_to_freeze (case_id, entry) SELECT DISTINCT case_id, 0 FROM papers WHERE case_id IS NOT NULL;
