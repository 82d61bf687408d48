CREATE TABLE own_entries (
    number integer NOT NULL,
    kind text COLLATE "C" NOT NULL,
    key text COLLATE "C" NOT NULL,
    valid_from date NOT NULL,
    valid_to date,
    content text COLLATE "C",
    basis text COLLATE "C",
    state text COLLATE "C" NOT NULL,
    reason text COLLATE "C" NOT NULL,
    over_shipped text COLLATE "C",
    entered_by integer NOT NULL,
    entered_by_name text COLLATE "C" NOT NULL,
    at bigint NOT NULL,
    CONSTRAINT pk_own_entries PRIMARY KEY (number)
);
