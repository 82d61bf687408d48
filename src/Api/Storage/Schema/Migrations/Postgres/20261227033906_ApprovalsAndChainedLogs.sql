ALTER TABLE looks DROP CONSTRAINT pk_looks;

ALTER TABLE looks ADD number integer NOT NULL DEFAULT 0;

ALTER TABLE looks ADD hash bytea;

ALTER TABLE anchors ADD access_log_end integer NOT NULL DEFAULT 0;

ALTER TABLE anchors ADD audit_log_end integer NOT NULL DEFAULT 0;

ALTER TABLE administration_acts ADD hash bytea;

UPDATE looks SET number = numbered.number
FROM (SELECT case_id, hour, person, row_number() OVER (ORDER BY first_at, case_id, person) AS number FROM looks) numbered
WHERE (looks.case_id, looks.hour, looks.person) = (numbered.case_id, numbered.hour, numbered.person);

ALTER TABLE looks ADD CONSTRAINT pk_looks PRIMARY KEY (number);

CREATE TABLE access_requests (
    number integer NOT NULL,
    at bigint NOT NULL,
    asked_by integer NOT NULL,
    asked_by_name text COLLATE "C" NOT NULL,
    act text COLLATE "C" NOT NULL,
    summary text COLLATE "C" NOT NULL,
    state text COLLATE "C" NOT NULL,
    answered_at bigint,
    answered_by_name text COLLATE "C",
    reason text COLLATE "C",
    CONSTRAINT pk_access_requests PRIMARY KEY (number)
);

CREATE INDEX ix_looks_case_id_hour ON looks (case_id, hour);

CREATE INDEX ix_access_requests_answered_at ON access_requests (answered_at);

INSERT INTO case_numbers (prefix, year, last) SELECT 'access-log', 0, number FROM looks ORDER BY number DESC LIMIT 1;

-- The program finds these settings, gives the existing rows their hashes, and removes the settings.
INSERT INTO settings (name, value) SELECT 'unchained.looks', '' FROM looks LIMIT 1;

INSERT INTO settings (name, value) SELECT 'unchained.administration_acts', '' FROM administration_acts LIMIT 1;
