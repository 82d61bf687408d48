CREATE TABLE signed_files (
    paper text COLLATE "C" NOT NULL,
    id text COLLATE "C" NOT NULL,
    case_id uuid NOT NULL,
    report text COLLATE "C",
    content bytea NOT NULL,
    CONSTRAINT pk_signed_files PRIMARY KEY (paper, id)
);

CREATE TABLE signing_issuers (
    organisation integer NOT NULL,
    CONSTRAINT pk_signing_issuers PRIMARY KEY (organisation)
);

CREATE TABLE signing_items (
    case_id uuid NOT NULL,
    item integer NOT NULL,
    request text COLLATE "C" NOT NULL,
    digest text COLLATE "C" NOT NULL,
    CONSTRAINT pk_signing_items PRIMARY KEY (case_id, item)
);

CREATE TABLE signing_requests (
    id text COLLATE "C" NOT NULL,
    case_id uuid NOT NULL,
    item integer NOT NULL,
    issuer integer NOT NULL,
    signer integer NOT NULL,
    state text COLLATE "C" NOT NULL,
    content text COLLATE "C" NOT NULL,
    CONSTRAINT pk_signing_requests PRIMARY KEY (id)
);

CREATE INDEX ix_signing_items_request ON signing_items (request);

CREATE INDEX ix_signing_requests_signer_state ON signing_requests (signer, state);
