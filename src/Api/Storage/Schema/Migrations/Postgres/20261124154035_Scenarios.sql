CREATE TABLE scenarios (
    procedure text COLLATE "C" NOT NULL,
    name text COLLATE "C" NOT NULL,
    json text COLLATE "C" NOT NULL,
    author text COLLATE "C" NOT NULL,
    at bigint NOT NULL,
    CONSTRAINT pk_scenarios PRIMARY KEY (procedure, name)
);
