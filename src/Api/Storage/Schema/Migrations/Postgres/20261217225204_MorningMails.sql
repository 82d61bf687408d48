CREATE TABLE told_work (
    person integer NOT NULL,
    case_id uuid NOT NULL,
    item integer NOT NULL,
    told_on date NOT NULL,
    mail text COLLATE "C" NOT NULL,
    CONSTRAINT pk_told_work PRIMARY KEY (person, case_id, item)
);

CREATE INDEX ix_outbox_person ON outbox (person) WHERE state = 'gathering';
