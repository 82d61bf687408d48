CREATE TABLE circle (
    case_id uuid NOT NULL,
    number integer NOT NULL,
    person integer,
    name text COLLATE "C" NOT NULL,
    role text COLLATE "C" NOT NULL,
    organisation integer NOT NULL,
    part text COLLATE "C" NOT NULL,
    step text COLLATE "C",
    since bigint NOT NULL,
    until bigint,
    why text COLLATE "C",
    by text COLLATE "C" NOT NULL,
    CONSTRAINT pk_circle PRIMARY KEY (case_id, number)
);

CREATE TABLE looks (
    case_id uuid NOT NULL,
    hour bigint NOT NULL,
    person integer NOT NULL,
    first_at bigint NOT NULL,
    last_at bigint NOT NULL,
    times integer NOT NULL,
    CONSTRAINT pk_looks PRIMARY KEY (case_id, hour, person)
);

CREATE INDEX ix_circle_organisation ON circle (organisation) WHERE person is null;

CREATE INDEX ix_circle_person_until ON circle (person, until);
