ALTER TABLE cases ADD parent uuid;

ALTER TABLE cases ADD parent_row bigint;

CREATE TABLE campaigns (
    case_id uuid NOT NULL,
    step text COLLATE "C" NOT NULL,
    name text COLLATE "C" NOT NULL,
    definition_version text COLLATE "C" NOT NULL,
    organisation integer NOT NULL,
    class integer NOT NULL,
    state text COLLATE "C" NOT NULL,
    launched_at bigint NOT NULL,
    total integer NOT NULL,
    launch text COLLATE "C" NOT NULL,
    moves integer NOT NULL,
    told integer NOT NULL,
    CONSTRAINT pk_campaigns PRIMARY KEY (case_id, step)
);

CREATE TABLE sub_case_counts (
    parent uuid NOT NULL,
    step text COLLATE "C" NOT NULL,
    organisation integer NOT NULL,
    counted text COLLATE "C" NOT NULL,
    n integer NOT NULL,
    CONSTRAINT pk_sub_case_counts PRIMARY KEY (parent, step, organisation, counted)
);

CREATE TABLE sub_cases (
    parent uuid NOT NULL,
    step text COLLATE "C" NOT NULL,
    row bigint NOT NULL,
    case_id uuid,
    organisation integer NOT NULL,
    person integer,
    unit_path text COLLATE "C" NOT NULL,
    grassroots integer NOT NULL,
    state text COLLATE "C" NOT NULL,
    added boolean NOT NULL,
    reason text COLLATE "C",
    result text COLLATE "C",
    done_on date,
    late boolean NOT NULL,
    next_due date,
    due_1 date,
    due_2 date,
    due_3 date,
    due_4 date,
    due_5 date,
    due_6 date,
    due_7 date,
    due_8 date,
    reached_1 date,
    reached_2 date,
    reached_3 date,
    reached_4 date,
    reached_5 date,
    reached_6 date,
    reached_7 date,
    reached_8 date,
    CONSTRAINT pk_sub_cases PRIMARY KEY (parent, step, row)
);

CREATE INDEX ix_cases_parent ON cases (parent) WHERE parent is not null;

CREATE INDEX ix_campaigns_launched_at_case_id ON campaigns (launched_at, case_id);

CREATE UNIQUE INDEX ix_sub_cases_case_id ON sub_cases (case_id);

CREATE INDEX ix_sub_cases_parent_next_due ON sub_cases (parent, next_due) WHERE next_due is not null;

CREATE INDEX ix_sub_cases_parent_unit_path_row ON sub_cases (parent, unit_path, row);
