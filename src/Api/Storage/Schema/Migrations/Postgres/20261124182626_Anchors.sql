CREATE TABLE anchors (
    until bigint NOT NULL,
    entries integer NOT NULL,
    cases integer NOT NULL,
    hash bytea NOT NULL,
    CONSTRAINT pk_anchors PRIMARY KEY (until)
);
